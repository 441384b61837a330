// Prints Raft's configurations, entries and messages for the expected output of scripts.
import type { ConfChangeEntry } from '../confchange/conf-change.ts';
import type { ConfState, Entry, RaftMessage } from '../message.ts';

export function describeConf(conf: ConfState): string {
  const outgoing = conf.votersOutgoing.length > 0 ? `&&(${conf.votersOutgoing.join(' ')})` : '';
  const learners = conf.learners.length > 0 ? ` learners=(${conf.learners.join(' ')})` : '';
  const next =
    conf.learnersNext.length > 0 ? ` learners_next=(${conf.learnersNext.join(' ')})` : '';

  return `voters=(${conf.voters.join(' ')})${outgoing}${learners}${next}${conf.autoLeave ? ' autoleave' : ''}`;
}

export function describeEntry(entry: Entry): string {
  if (entry.type === 'conf-change') {
    const changes = (entry.data as ConfChangeEntry).changes.map(
      (each) => `${each.kind}:${each.member}`,
    );

    return `${entry.term}/${entry.index} ConfChange ${changes.join(' ') || 'leave-joint'}`;
  }

  return `${entry.term}/${entry.index} "${entry.data === undefined ? '' : String(entry.data)}"`;
}

export function describeMessage(m: RaftMessage): string {
  let text = `${m.from}->${m.to} ${m.type} Term:${m.term}`;
  if (
    m.type === 'MsgApp' ||
    m.type === 'MsgVote' ||
    m.type === 'MsgPreVote' ||
    m.type === 'MsgAppResp'
  )
    text += ` Log:${m.logTerm}/${m.index}`;
  if (m.type === 'MsgReadIndexResp') text += ` Index:${m.index}`;
  if (m.reject) text += m.type === 'MsgAppResp' ? ` Rejected (Hint: ${m.rejectHint})` : ' Rejected';
  if (m.commit > 0) text += ` Commit:${m.commit}`;
  if (m.context !== undefined) text += ` Context:${m.context}`;
  if (m.snapshot !== undefined) text += ` Snapshot:${m.snapshot.term}/${m.snapshot.index}`;
  if (m.entries.length > 0) text += ` Entries:[${m.entries.map(describeEntry).join(', ')}]`;
  return text;
}
