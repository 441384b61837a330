// The only code that changes a real cluster. A change can be committed only through the result of
// its dry run.
import { structuredPatch } from 'diff';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { hasCode, request } from './api-client.ts';
import { fieldManager, type Change, type Write } from './changes.ts';
import { isNamespaced, objectPath, type ApiObject } from './resources.ts';

export interface DryRun {
  /**
   * For each object, the lines of a unified diff from the live object to the dry run's result. A
   * deletion has none.
   */
  readonly diffs: readonly { readonly title: string; readonly lines: readonly string[] }[];
  /**
   * Sends the writes in order and reports each success. Rejects on the first error; earlier writes
   * aren't rolled back.
   */
  commit(onWritten: (title: string) => void): Promise<void>;
}

const urlOf = (base: string, { target, verb }: Write) =>
  base + objectPath(target) + (verb === 'scale' ? '/scale' : '');
const titleOf = ({ target: { kind, namespace, name } }: Write) =>
  `${kind} ${isNamespaced(kind) ? `${namespace}/${name}` : name}`;

function send(base: string, write: Write, isDryRun: boolean): Promise<string> {
  const query: Record<string, string> = isDryRun ? { dryRun: 'All' } : {};
  if (write.verb === 'delete') {
    // If a DELETE has a body, the API server ignores the options in the query, so the body must
    // request the dry run.
    const body = JSON.stringify({
      preconditions: { uid: write.uid },
      dryRun: isDryRun ? ['All'] : undefined,
    });

    return request(urlOf(base, write), query, {
      method: 'DELETE',
      headers: { 'content-type': 'application/json' },
      body,
    });
  }

  const headers = {
    'content-type':
      write.verb === 'apply' ? 'application/apply-patch+yaml' : 'application/merge-patch+json',
  };

  return request(
    urlOf(base, write),
    { ...query, fieldManager, fieldValidation: 'Strict' },
    { method: 'PATCH', headers, body: JSON.stringify(write.body) },
  );
}

function comparable(json: string): string {
  if (json === '') return '';

  const object = JSON.parse(json) as ApiObject;
  return printYaml({
    ...object,
    metadata: {
      ...object.metadata,
      managedFields: undefined,
      resourceVersion: undefined,
      generation: undefined,
    },
    status: undefined,
  });
}

/**
 * Asks the API server to authorize, admit and validate a change without storing it. Rejects with
 * ApiError if any part fails.
 */
export async function dryRun(base: string, { writes }: Change): Promise<DryRun> {
  const diffs = [];
  for (const write of writes) {
    const before = await request(urlOf(base, write)).catch((error) =>
      hasCode(error, 404) ? '' : Promise.reject(error),
    );
    const after = await send(base, write, true);
    const hunks =
      write.verb === 'delete'
        ? []
        : structuredPatch('', '', comparable(before), comparable(after)).hunks;
    diffs.push({
      title: titleOf(write),
      lines: hunks.flatMap(({ lines }) => ['…', ...lines]).slice(1),
    });
  }

  return {
    diffs,
    async commit(onWritten) {
      for (const write of writes) {
        await send(base, write, false);
        onWritten(titleOf(write));
      }
    },
  };
}
