// Finds files that define one object differently, such as `dev/api.yaml` and `prod/api.yaml`.
import { sameJson } from '#lib/equality.ts';
import { objectsIn } from '#scene/draw/apps/manifest-lines.ts';
import { isInside, type Files } from '../../store/files/project.ts';

export interface Conflict {
  readonly kind: string;
  readonly name: string;
  /** The folders or files to choose from, each with what is left to apply if it's chosen. */
  readonly sides: readonly { readonly path: string; readonly files: Files }[];
}

/** The path of `name` up to its first part that `other` doesn't share. */
function sideOf(name: string, other: string): string {
  const [parts, others] = [name.split('/'), other.split('/')];
  return parts.slice(0, parts.findIndex((part, at) => part !== others[at]) + 1).join('/');
}

const isOn = (name: string, side: string): boolean => name === side || isInside(name, side);

/** Every pair of files that disagree about an object, in both orders. */
function disagreements(files: Files) {
  const written = Object.entries(files).flatMap(([file, text]) =>
    objectsIn(text).map((object) => ({ ...object, file })),
  );
  const byObject = Map.groupBy(written, ({ value, kind, namespace = 'default', name }) =>
    [String(value.apiVersion).replace(/[^/]*$/, ''), kind, namespace, name].join(' '),
  );

  return [...byObject.values()].flatMap((same) =>
    same.flatMap((own) =>
      same
        .filter(({ file, value }) => file !== own.file && !sameJson(value, own.value))
        .map(({ file }) => ({ own, side: sideOf(own.file, file), rival: sideOf(file, own.file) })),
    ),
  );
}

/** The conflict between the outermost folders, because that choice may settle the others. */
export function findConflict(files: Files): Conflict | undefined {
  const pairs = disagreements(files);
  const depthOf = (path: string) => path.split('/').length;
  const [first] = pairs.toSorted((a, b) => depthOf(a.side) - depthOf(b.side));
  if (first === undefined) return undefined;

  const { kind, name } = first.own;
  const rivalsOf = (path: string, among: typeof pairs) => [
    ...new Set(among.filter(({ side }) => side === path).map(({ rival }) => rival)),
  ];
  const ofObject = pairs.filter(({ own }) => own.kind === kind && own.name === name);

  const sides = [first.side, ...rivalsOf(first.side, ofObject)].toSorted().map((path) => {
    const rivals = rivalsOf(path, pairs);
    const left = Object.entries(files).filter(([file]) => !rivals.some((each) => isOn(file, each)));
    return { path, files: Object.fromEntries(left) };
  });

  return { kind, name, sides };
}
