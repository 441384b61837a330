// id and whoami.
import type { Host, Program } from '../../../kernel/host.ts';
import { parseAccounts } from '../../images/accounts.ts';
import { simple } from './applet.ts';

function nameOf({ disk }: Host, file: 'passwd' | 'group', id: number): string | undefined {
  return id === 0 ? 'root' : parseAccounts(disk.readText(`/etc/${file}`)).find((each) => each.id === id)?.name;
}

const whoami = simple('whoami', (host) => {
  const name = nameOf(host, 'passwd', host.user.uid);
  if (name === undefined) host.output.error(`whoami: unknown uid ${host.user.uid}\n`);
  else host.output.write(`${name}\n`);
  return name === undefined ? 1 : 0;
});

const id = simple('id', (host, args) => {
  const { uid, gid, groups } = host.user;
  const named = (file: 'passwd' | 'group', number: number): string => `${number}(${nameOf(host, file, number) ?? ''})`.replace('()', '');
  const all = [...new Set([gid, ...groups])];
  let text = `uid=${named('passwd', uid)} gid=${named('group', gid)} groups=${all.map((each) => named('group', each)).join()}`;
  if (args.includes('-u')) text = String(uid);
  else if (args.includes('-g')) text = String(gid);
  else if (args.includes('-G')) text = all.join(' ');
  host.output.write(`${text}\n`);
  return 0;
});

export const userTools: readonly Program[] = [id, whoami];
