// id, whoami, chown and chgrp.
import { lacksChown } from '#api/core/capabilities.ts';
import { readOptions, refuseUse } from '#client/options.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { Host, Program } from '#kernel/host.ts';
import { idOf, parseAccounts } from '#images/accounts.ts';
import { absolutePath, treeOf } from '../files.ts';
import { simple } from './applet.ts';

function nameOf({ disk }: Host, file: 'passwd' | 'group', id: number): string | undefined {
  return id === 0
    ? 'root'
    : parseAccounts(disk.readText(`/etc/${file}`)).find((each) => each.id === id)?.name;
}

const whoami = simple('whoami', (host, args) => {
  readOptions(args, '');

  const name = nameOf(host, 'passwd', host.user.uid);
  if (name === undefined) host.output.error(`whoami: unknown uid ${host.user.uid}\n`);
  else host.output.write(`${name}\n`);
  return name === undefined ? 1 : 0;
});

const id = simple('id', (host, args) => {
  const { flags, operands } = readOptions(args, 'u|user g|group G|groups n|name');
  if (operands.length > 0) throw refuseUse('id for another user');

  const { uid, gid, groups } = host.user;
  const plain = (file: 'passwd' | 'group', number: number): string =>
    (flags.has('n') && nameOf(host, file, number)) || String(number);
  const named = (file: 'passwd' | 'group', number: number): string =>
    `${number}(${nameOf(host, file, number) ?? ''})`.replace('()', '');
  const all = [...new Set([gid, ...groups])];
  let text = `uid=${named('passwd', uid)} gid=${named('group', gid)} groups=${all.map((each) => named('group', each)).join()}`;
  if (flags.has('u')) text = plain('passwd', uid);
  else if (flags.has('g')) text = plain('group', gid);
  else if (flags.has('G')) text = all.map((each) => plain('group', each)).join(' ');
  host.output.write(`${text}\n`);
  return 0;
});

/** It accepts a path that does not exist, because images list only some of their folders. */
function changeOwner(host: Host, name: 'chown' | 'chgrp', args: readonly string[]): number {
  const { disk, user } = host;
  const { flags, operands } = readOptions(args, 'R|recursive f h');
  const [owner = '', group = ''] = `${name === 'chgrp' ? ':' : ''}${operands[0] ?? ''}`.split(':');
  const uid = owner === '' ? undefined : idOf(owner, disk.readText('/etc/passwd'));
  const gid = group === '' ? undefined : idOf(group, disk.readText('/etc/group'));
  for (const operand of operands.slice(1)) {
    const path = absolutePath(host, operand);
    const mayGiveAway = user.uid === 0 && !lacksChown(user.capabilities);
    if (
      !mayGiveAway &&
      ((disk.attributes(path).uid ?? 0) !== user.uid || (uid ?? user.uid) !== user.uid)
    ) {
      host.output.error(`${name}: ${operand}: Operation not permitted\n`);
      return 1;
    }

    for (const each of flags.has('R') ? treeOf(disk, path) : [path])
      disk.setAttributes(each, definedFields({ uid, gid }));
  }

  return 0;
}

export const userTools: readonly Program[] = [
  id,
  whoami,
  ...(['chown', 'chgrp'] as const).map((name) =>
    simple(name, (host, args) => changeOwner(host, name, args)),
  ),
];
