// Shows the RBAC rules of a service account, a binding or a role.
import { useSay } from '../../i18n/say.ts';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import { appsLabels } from '../../labels/apps.ts';
import panels from '../panels.module.css';
import css from './inspector.module.css';

export function Access({ of }: { readonly of: string }) {
  const say = useSay();
  const grants = useAnswer({ query: 'access', of });
  if (grants?.length === 0)
    return <p className={panels.soft}>{say(appsLabels['access.none']())}</p>;
  return grants?.map(({ binding, role, subjects, namespace, rules }) => (
    <table key={`${namespace} ${binding}`} className={css.access}>
      <caption>
        {[subjects.join(', '), binding, role].filter(Boolean).join(' → ')} ·{' '}
        {namespace === ''
          ? say(appsLabels['access.everywhere']())
          : say(appsLabels['access.within']({ namespace }))}
      </caption>
      <tbody>
        <tr>
          <th>{say(appsLabels['access.verbs']())}</th>
          <th>{say(appsLabels['access.resources']())}</th>
        </tr>
        {rules.map(({ verbs, resources }, index) => (
          <tr key={index}>
            <td>{verbs.join(', ')}</td>
            <td>{resources.join(', ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  ));
}
