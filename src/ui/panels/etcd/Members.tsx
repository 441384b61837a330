// Shows the members, how many more can fail, and their election.
import { useState } from 'react';
import type { ProcessRecord } from '#scene/record/records.ts';
import { useSay } from '../../i18n/say.ts';
import { useProcessView } from '../../store/hooks/use-answer.ts';
import { rankQuorum, type Quorum } from './quorum.ts';
import { LiveCloseUp } from '../../pictures/PageCloseUp.tsx';
import { useScene, useRun } from '../../store/hooks/use-page.ts';
import { etcdLabels } from '../../labels/etcd.ts';
import panels from '../panels.module.css';
import css from './etcd.module.css';

export function Members() {
  const say = useSay();
  const { processes, machines, faults } = useScene((scene) => scene);
  const isOn = (machine: string): boolean => machines.get(machine)?.on === true;
  const membership = useMembership(
    [...processes.values()].find(
      (process) =>
        process.program === 'etcd' && process.state === 'running' && isOn(process.machine),
    ),
  );
  const quorum = rankQuorum(processes.values(), isOn, membership, faults.values());
  if (quorum.members.length === 0) return <p className={panels.soft}>{say(etcdLabels.none())}</p>;
  return (
    <>
      <div className={css.election}>
        <LiveCloseUp subject={{ name: 'election' }} />
      </div>
      <MajorityMeter quorum={quorum} />
    </>
  );
}

interface Membership {
  readonly members?: readonly {
    readonly name: string;
    readonly id: string;
    readonly isLearner: boolean;
  }[];
}

/**
 * The membership from a running member, or the last known membership if none is running. It isn't
 * available for past moments.
 */
function useMembership(
  process: ProcessRecord | undefined,
): readonly { readonly name: string; readonly isLearner: boolean }[] | undefined {
  const view = useProcessView<Membership>(
    process === undefined
      ? undefined
      : { query: 'view', machine: process.machine, process: process.name, view: 'raft' },
  );
  const isPast = useRun((run) => run.past);
  const [last, setLast] = useState<Membership['members']>();
  const now =
    view?.members?.every((each) => each.name !== '') === true && view.members.length > 0
      ? view.members
      : undefined;
  // Derived state, set during rendering as React recommends.
  if (now !== undefined && now !== last) setLast(now);
  return isPast ? undefined : (now ?? last);
}

function MajorityMeter({ quorum }: { readonly quorum: Quorum }) {
  const say = useSay();
  const { members, needed, inTouch, voters, spare, leader, term } = quorum;
  const holds = spare === 0 ? 'last' : 'safe';
  const majority = spare < 0 ? 'lost' : holds;
  const text = say(etcdLabels[`meter.${majority}`]({ count: inTouch, voters, needed, spare }));
  return (
    <section
      className={css.meter}
      data-majority={majority}
      aria-label={say(etcdLabels['meter.label']())}
    >
      <div className={css.pips} aria-hidden="true">
        {members
          .filter((each) => each.isVoter)
          .map((each, at) => (
            <i key={each.machine} data-on={each.inTouch} data-quorum={at + 1 === needed} />
          ))}
      </div>
      <p>
        <strong>
          {leader === ''
            ? say(etcdLabels['meter.noLeader']({ term }))
            : say(etcdLabels['meter.leader']({ leader, term }))}
        </strong>{' '}
        {text}
      </p>
    </section>
  );
}
