// The schema of inputs in links and saved runs. It is checked both before recording and when
// reading, so every recorded command can be read back.
import * as v from 'valibot';
import { actionSchemas } from '#actions/actions.ts';
import { ms, name, text } from '#actions/fields.ts';
import { isHomeName } from '#actions/home.ts';
import type { Command, ExternalData, ExternalRequestHead } from '#actions/command.ts';
import type { RecordedInput } from '#actions/run.ts';

/**
 * Makes the compiler reject a schema that lacks a protocol field, which would be recorded but never
 * read back.
 */
type Fields<T> = Readonly<Record<keyof T, v.GenericSchema>>;

const header = v.pipe(v.string(), v.maxLength(100_000));
const headSchema = v.strictObject({
  method: v.picklist(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS']),
  path: header,
  query: v.pipe(v.array(v.tuple([header, header])), v.maxLength(10_000)),
  headers: v.record(v.string(), header),
  body: v.optional(text),
  bytes: v.optional(text),
  unread: v.optional(
    v.strictObject({ problem: text, apiVersion: v.optional(text), kind: v.optional(text) }),
  ),
  certificate: v.optional(text),
} satisfies Fields<ExternalRequestHead>);
const size = v.pipe(v.number(), v.finite());
const requestId = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const dataSchema = v.strictObject({
  stdin: v.optional(text),
  eof: v.optional(v.literal(true)),
  resize: v.optional(v.strictObject({ width: size, height: size })),
  http: v.optional(headSchema),
  stream: v.optional(requestId),
  tls: v.optional(
    v.union([v.strictObject({ serverName: name }), v.strictObject({ certificate: text })]),
  ),
  text: v.optional(text),
} satisfies Fields<ExternalData>);

const place = {
  machine: name,
  terminal: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(99))),
};
const fileSchema = v.strictObject({
  name: v.pipe(name, v.check(isHomeName, 'is not a path below the home folder')),
  text,
});

const commandSchema = v.variant('do', [
  v.strictObject({
    do: v.literal('run'),
    ...place,
    line: text,
    stdin: v.optional(text),
    file: v.optional(fileSchema),
    mayFetch: v.optional(v.literal(true)),
    copyOf: place.terminal,
    downloads: v.optional(v.pipe(v.array(v.strictObject({ url: header, text })), v.maxLength(100))),
  } satisfies Fields<Command & { readonly do: 'run' }>),
  v.strictObject({ do: v.literal('download'), ...place, url: header, text: v.optional(text) }),
  v.strictObject({ do: v.literal('input'), ...place, text }),
  v.strictObject({ do: v.literal('interrupt'), ...place, isForced: v.optional(v.literal(true)) }),
  v.strictObject({
    do: v.literal('edit'),
    machine: name,
    editor: v.pipe(v.number(), v.integer(), v.minValue(1)),
    text: v.optional(text),
    staysOpen: v.optional(v.literal(true)),
    other: v.optional(
      v.strictObject({ verb: v.picklist(['read', 'write', 'overwrite']), name: header }),
    ),
  }),
  v.strictObject({
    do: v.literal('save'),
    machine: name,
    files: v.pipe(v.array(fileSchema), v.maxLength(10_000)),
    isUpload: v.exactOptional(v.literal(true)),
    removes: v.exactOptional(v.pipe(v.array(fileSchema.entries.name), v.maxLength(10_000))),
  }),
  ...actionSchemas,
  v.strictObject({ do: v.literal('request'), id: requestId, request: headSchema }),
  v.strictObject({ do: v.literal('request-data'), id: requestId, data: dataSchema }),
  v.strictObject({ do: v.literal('request-end'), id: requestId }),
  v.strictObject({
    do: v.literal('webhook-answer'),
    id: requestId,
    answer: v.union([
      v.strictObject({ status: size, body: text }),
      v.strictObject({ error: text }),
    ]),
  }),
]);

export const inputSchema = v.strictObject({ atMs: ms, command: commandSchema });

function firstProblem(issues: readonly [v.BaseIssue<unknown>, ...v.BaseIssue<unknown>[]]): string {
  return `${v.getDotPath(issues[0]) ?? 'it'}: ${issues[0].message.slice(0, 200)}`;
}

/** The reason this command couldn't be read back, or undefined if it can. */
export function unreadablePart(command: Command): string | undefined {
  const parsed = v.safeParse(commandSchema, command);
  return parsed.success ? undefined : firstProblem(parsed.issues);
}

/**
 * Only narrows the type: the schema's type allows `undefined` fields, which JSON never contains.
 */
export function asRecordedInput({
  atMs,
  command,
}: v.InferOutput<typeof inputSchema>): RecordedInput {
  return { atMs, command: command as Command };
}

/** Parses one input from a file. Returns either the input or a description of the problem. */
export function readInput(value: unknown): {
  readonly input?: RecordedInput;
  readonly problem?: string;
} {
  const parsed = v.safeParse(inputSchema, value);
  return parsed.success
    ? { input: asRecordedInput(parsed.output) }
    : { problem: firstProblem(parsed.issues) };
}
