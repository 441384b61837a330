// The members: a meter of the majority, and each one's role, term and log. Logs stand under each
// other by index, so that a gap is a gap.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Flag } from 'lucide-react';
import type { ProcessRecord, RaftRecord } from '#scene/records.ts';
import { useProcessView } from '../../store/use-answer.ts';
import { rankQuorum, type MemberState, type Quorum } from './quorum.ts';
import { processLook } from '../../pictures/machines/looks.ts';
import { useScene, useRun, usePage } from '../../store/use-page.ts';
import panels from '../panels.module.css';
import css from './etcd.module.css';

const shownCells = 8;
const noRaft: RaftRecord = { role: 'follower', term: 0, leader: '', lastIndex: 0, commitIndex: 0 };

export function Members() {
  const { t } = useTranslation('etcd');
  const { processes, machines, faults } = useScene((scene) => scene);
  const isOn = (machine: string): boolean => machines.get(machine)?.on === true;
  const membership = useMembership(
    [...processes.values()].find(
      (process) =>
        process.program === 'etcd' && process.state === 'running' && isOn(process.machine),
    ),
  );
  const quorum = rankQuorum(processes.values(), isOn, membership, faults.values());
  if (quorum.members.length === 0) return <p className={panels.soft}>{t('none')}</p>;
  const last = Math.max(...quorum.members.map((each) => each.process?.raft?.lastIndex ?? 0));
  return (
    <>
      <MajorityMeter quorum={quorum} />
      <ul className={css.members}>
        {quorum.members.map((member) => (
          <Member
            key={member.machine}
            member={member}
            leads={member.machine === quorum.leader}
            last={last}
          />
        ))}
      </ul>
      <p className={panels.soft}>{t('cells')}</p>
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
 * The membership from a running member, or the last known one if none runs. It is not known for the
 * past.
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
  const { t } = useTranslation('etcd');
  const { members, needed, inTouch, voters, spare, leader, term } = quorum;
  const holds = spare === 0 ? 'last' : 'safe';
  const majority = spare < 0 ? 'lost' : holds;
  const text = t(`meter.${majority}`, { count: inTouch, voters, needed, spare });
  return (
    <section className={css.meter} data-majority={majority} aria-label={t('meter.label')}>
      <div className={css.pips} aria-hidden="true">
        {members
          .filter((each) => each.isVoter)
          .map((each, at) => (
            <i key={each.machine} data-on={each.inTouch} data-quorum={at + 1 === needed} />
          ))}
      </div>
      <p>
        <strong>
          {leader === '' ? t('meter.noLeader', { term }) : t('meter.leader', { leader, term })}
        </strong>{' '}
        {text}
      </p>
    </section>
  );
}

interface RaftView {
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly log?: readonly {
    readonly index: number;
    readonly term: number;
    readonly type: string;
    readonly key?: string;
    readonly committed: boolean;
  }[];
}

function Member({
  member,
  leads,
  last,
}: {
  readonly member: MemberState;
  readonly leads: boolean;
  readonly last: number;
}) {
  const page = usePage();
  const { t } = useTranslation('etcd');
  const { t: ui } = useTranslation();
  const { process, running, on, machine } = member;
  const past = useRun((run) => run.past);
  // Views show only the present. For the past, only traced data is available.
  const view = useProcessView<RaftView>(
    running && process !== undefined && !past
      ? { query: 'view', machine: process.machine, process: process.name, view: 'raft' }
      : undefined,
  );
  const raft = process?.raft ?? noRaft;
  // The member itself knows of a commit before the first event tells of it.
  const commitIndex = Math.max(raft.commitIndex, view?.commitIndex ?? 0);
  const state = running
    ? ui(`raft.${raft.role}`)
    : ui(`state.${processLook(process, on)}`, { code: process?.exitCode ?? 0 });
  const cells = new Map((view?.log ?? []).map((cell) => [cell.index, cell]));
  const first = Math.max(1, last - shownCells + 1);
  return (
    <li
      className={css.member}
      data-leads={leads}
      data-member={machine}
      data-role={running ? raft.role : 'away'}
    >
      <button type="button" onClick={() => page.view.select(process?.id ?? `machine:${machine}`)}>
        <strong>{machine}</strong>
        <span data-leads={leads}>
          {leads && <Flag size={11} aria-hidden="true" />}
          {state}
        </span>
        {running && (
          <small>
            {t('term', { term: raft.term })} · {t('commit', { commit: commitIndex })} ·{' '}
            {t('applied', { applied: view?.appliedIndex ?? '–' })}
          </small>
        )}
      </button>
      <div
        className={css.cells}
        role="img"
        aria-label={t('log', { last: raft.lastIndex, commit: commitIndex })}
      >
        {Array.from({ length: last - first + 1 }, (_, at) => {
          const index = first + at;
          const cell = cells.get(index);
          const has = index <= raft.lastIndex;
          const stored = index <= commitIndex ? 'committed' : 'written';
          return (
            <i
              key={index}
              data-state={!has || !running ? 'none' : stored}
              title={
                cell === undefined
                  ? String(index)
                  : `${index}, ${ui('raft.term', { term: cell.term })}: ${cell.key ?? cell.type}`
              }
            >
              {has && running ? index : ''}
            </i>
          );
        })}
      </div>
    </li>
  );
}
