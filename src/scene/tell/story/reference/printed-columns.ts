// What the columns mean in tables that kubectl builds itself, keyed by `command COLUMN`.
import { defineTexts } from '#text/text.ts';
import type { AnnotatedLine } from '../../../model/closeups/annotated.ts';

const texts = defineTexts('printed-column', {
  'api-resources NAME': 'The plural name, used in commands and in RBAC rules.',
  'api-resources SHORTNAMES': 'Abbreviations that kubectl accepts, such as `po` for pods.',
  'api-resources APIVERSION': "The group and version for a manifest's `apiVersion`.",
  'api-resources NAMESPACED': 'Whether its objects belong to a namespace or to the whole cluster.',
  'api-resources KIND': "The value for a manifest's `kind`.",
  'config CURRENT': '`*` marks the context that commands use by default.',
  'config AUTHINFO': 'The kubeconfig user whose credentials are sent.',
  'config NAMESPACE': 'The namespace for commands without `-n`. Empty means `default`.',
  'rollout REVISION': 'One version of the pod template. The highest was rolled out last.',
  'rollout CHANGE-CAUSE': 'The `kubernetes.io/change-cause` annotation, if someone set it.',
  'top CPU(cores)': 'Recent CPU usage. `1000m` is one core.',
  'top MEMORY(bytes)': "The working set: memory that's in use and can't easily be freed.",
});

/** A line for each known column whose heading is among the first lines of a command's output. */
export function describePrintedColumns(command: string, output: string): readonly AnnotatedLine[] {
  const headings = output.split('\n', 2).flatMap((line) => line.split(/\s+/));
  return Object.entries(texts).flatMap(([key, note]) => {
    const [owner, text = ''] = key.split(' ');
    return command.split(' ')[0] === owner && headings.includes(text) ? { text, note: note() } : [];
  });
}
