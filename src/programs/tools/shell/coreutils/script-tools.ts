// mktemp and envsubst, which the start scripts of containers use.
import { readOptions } from '#client/options.ts';
import type { Program } from '#kernel/host.ts';
import { absolutePath, folderMarker } from '../files.ts';
import { applet, readAll, simple } from './applet.ts';

const mktemp = simple('mktemp', (host, args) => {
  const { flags, operands } = readOptions(args, 'd|directory');
  const name = (operands[0] ?? '/tmp/tmp.XXXXXX').replace(/X{3,}/, ({ length }) =>
    host.random.hex(length),
  );
  host.disk.write(absolutePath(host, flags.has('d') ? `${name}/${folderMarker}` : name), '');
  host.output.write(`${name}\n`);
  return 0;
});

/** With an argument, it replaces only the variables that the argument names. */
const envsubst = applet('envsubst', function* (host, args) {
  const [only] = readOptions(args, '').operands;
  const values = new Map(Object.entries(host.env));
  const replaced = (yield* readAll(host)).replace(
    /\$([A-Za-z_]\w*|\{[A-Za-z_]\w*\})/g,
    (reference) => {
      const name = reference.replace(/\W/g, '');
      return only === undefined || only.split(/\W+/).includes(name)
        ? (values.get(name) ?? '')
        : reference;
    },
  );
  host.output.write(replaced);
  return 0;
});

export const scriptTools: readonly Program[] = [mktemp, envsubst];
