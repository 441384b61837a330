// The health line: what is wrong and what still works, in one sentence. Clicking it shows the
// causes.
import { defineText } from '#actions/text.ts';
import { useSay } from '../i18n/say.ts';
import { useShownHealth, useShownProblems } from '../store/picture/shown-problems.ts';
import { usePage } from '../store/use-page.ts';
import css from './health.module.css';

const label = defineText('healthLine.label', 'Cluster health');

export function HealthLine() {
  const page = usePage();
  const say = useSay();
  const health = useShownHealth();
  const problems = useShownProblems();
  if (health === undefined) return null;

  const text = health.line.map(say).join('. ');
  const words = (
    <>
      <i aria-hidden="true" />
      <span>{text}</span>
    </>
  );

  return (
    <section
      aria-label={say(label())}
      className={css.health}
      data-health={health.state}
      data-answered={health.answered}
      data-worst={problems[0]?.level}
      title={text}
    >
      {problems.length === 0 ? (
        <p>{words}</p>
      ) : (
        <button type="button" onClick={() => page.view.showTab('problems')}>
          {words}
        </button>
      )}
    </section>
  );
}
