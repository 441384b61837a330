// The Close-up tab: what still works, or the mechanism of the latest fault, at the moment that the map shows.
import { use, useEffect, useState, type ReactNode } from 'react';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { CloseUp } from '#scene/model/closeups/close-up.ts';
import type { MechanismCloseUps } from '#scene/tell/outcomes/mechanism-close-ups.ts';
import { useSay } from '../../i18n/say.ts';
import { abilitiesTitle } from '../../labels/abilities.ts';
import { PageCloseUp } from '../../pictures/PageCloseUp.tsx';
import { hasLostAbility, hasLostControl } from '../../store/mirror/abilities.ts';
import { isStepping } from '../../store/mirror/story-store.ts';
import { useShownAbilities } from '../../store/hooks/shown-problems.ts';
import { TabShownContext } from '../../store/hooks/use-answer.ts';
import { useActivity, usePage, useStory, useView } from '../../store/hooks/use-page.ts';
import type { EventId } from '../../store/base/types.ts';
import type { CloseUpTab } from '../../store/workspace/workspace.ts';
import { useFit } from '../story/use-fit.ts';
import { toldLease } from './told-lease.ts';
import css from './closeup.module.css';

const titles = defineTexts('closeup-tab', {
  election: 'etcd needs a majority of its members',
  lease: 'Only the {{program, part}} that holds the Lease is active',
  clocks: 'How long Kubernetes waits for {{node}}',
});

/** The keys are the names of the mechanisms' close-ups. */
const links = defineTexts('closeup-link', {
  election: 'Show etcd’s members',
  lease: 'Show the Lease',
  clocks: 'Show the wait',
});

/** An election is over in milliseconds, so its result stays for this long, in real time. */
const resultMs = 3000;

function titleOf(model: MechanismCloseUps['first']): Sentence {
  if (model.name === 'lease') return titles.lease({ program: model.program });
  return model.name === 'clocks' ? titles.clocks({ node: model.node }) : titles.election();
}

export function CloseUpPanel() {
  // Step through covers this tab with a close-up of its own.
  const isCovered = useStory(isStepping);
  const isShown = use(TabShownContext) && !isCovered;
  const closeUp = useActivity(({ outcome }) => outcome.closeUp);
  const rows = useShownAbilities();
  const chosen = useView(({ closeUpTab }) => closeUpTab);
  if (!isShown) return null;

  const isLost = closeUp?.first.name === 'clocks' ? hasLostAbility(rows) : hasLostControl(rows);
  const showsTable = chosen === undefined ? isLost : chosen === 'abilities';
  if (closeUp !== undefined && !showsTable)
    return (
      <Mechanism key={closeUp.root} {...closeUp}>
        {rows.length > 0 && <Switch to="abilities" label={abilitiesTitle()} />}
      </Mechanism>
    );

  return (
    <Panel title={abilitiesTitle()} model={{ name: 'abilities', rows }}>
      {closeUp && <Switch to="mechanism" label={links[(closeUp.next ?? closeUp.first).name]()} />}
    </Panel>
  );
}

function Switch({ to, label }: { readonly to: CloseUpTab; readonly label: Sentence }) {
  const page = usePage();
  const say = useSay();
  const choose = () => page.view.report({ type: 'closeUpTabChosen', tab: to });

  return (
    <button type="button" className={css.link} onClick={choose} data-switch-close-up={to}>
      {say(label)}
    </button>
  );
}

interface PanelProps {
  readonly title: Sentence;
  readonly model: CloseUp;
  /** The link to the tab's other close-up. */
  readonly children: ReactNode;
}

function Panel({ title, model, children }: PanelProps) {
  const say = useSay();
  const ref = useFit<HTMLElement>(model.name === 'abilities' ? model.rows : undefined);
  return (
    <section ref={ref} className={css.panel} aria-label={say(title)} tabIndex={0}>
      <header>
        <h2>{say(title)}</h2>
        {children}
      </header>
      <PageCloseUp model={model} isCompact />
    </section>
  );
}

type MechanismProps = MechanismCloseUps & Pick<PanelProps, 'children'> & { readonly root: EventId };

function Mechanism({ first, next, leases, root, children }: MechanismProps) {
  const told = useStory(({ motion }) =>
    motion?.root === root ? toldLease(leases, motion) : undefined,
  );
  const [hasWaited, setWaited] = useState(false);
  const hasNext = next !== undefined;
  useEffect(() => {
    const timer = hasNext ? setTimeout(() => setWaited(true), resultMs) : undefined;
    return () => clearTimeout(timer);
  }, [hasNext]);

  const model = told ?? (hasWaited && hasNext ? next : first);
  return (
    <Panel title={titleOf(model)} model={model}>
      {children}
    </Panel>
  );
}
