// Says that an app's calls aren't in its manifests, and offers to add one.
import { defineTexts } from '#text/text.ts';
import { parseRef } from '#scene/model/catalog.ts';
import { shortList } from '#scene/record/names.ts';
import { MenuButton } from '../../design/MenuButton.tsx';
import { useSay } from '../../i18n/say.ts';
import { useApps, useLesson, usePage } from '../../store/hooks/use-page.ts';
import { callsMenu } from './calls.ts';
import css from './unknown-calls.module.css';

const texts = defineTexts('unknown-calls', {
  note: 'Terrarium simulates only the calls to {{names, and}} that the manifests name.',
  add: 'Add a call',
  from: 'From {{name}}',
});

/** Without `namespace`, it covers all of the user's. */
export function UnknownCalls({ namespace }: { readonly namespace?: string }) {
  const page = usePage();
  const say = useSay();
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const questions = useApps((apps) => apps.questions).filter(
    ({ kind, workload }) =>
      kind === 'calls' && (namespace === undefined || parseRef(workload).namespace === namespace),
  );
  if (questions.length === 0 || isInLesson) return null;

  const names = questions.flatMap(({ services }) => services.map((ref) => parseRef(ref).name));
  const items = () =>
    questions.map(({ workload }) => {
      const menu = callsMenu(page, workload);
      return menu && { ...menu, label: say(texts.from(parseRef(workload))) };
    });

  return (
    <div className={css.note} data-unknown-calls>
      <p>{say(texts.note({ names: shortList([...new Set(names)]) }))}</p>
      <MenuButton label={say(texts.add())} items={items}>
        {say(texts.add())}
      </MenuButton>
    </div>
  );
}
