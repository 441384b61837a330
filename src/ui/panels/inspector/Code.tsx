// Shows text from the cluster, such as YAML or a log, exactly as it is there.
import { useInspected } from '../../store/hooks/use-inspected.ts';
import panels from '../panels.module.css';
import css from './inspector.module.css';

export function Code({
  text,
  isUnwrapped,
}: {
  readonly text: string;
  readonly isUnwrapped?: true;
}) {
  useInspected(text);
  return (
    <pre className={isUnwrapped ? `${panels.code} ${css.unwrapped}` : panels.code} tabIndex={0}>
      {text}
    </pre>
  );
}
