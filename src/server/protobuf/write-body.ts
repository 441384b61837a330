// Encodes API objects as protobuf, for the rare client that accepts nothing else. The inverse of
// read-body.ts.
import { definitionOf, findKindDefinition } from '#api/meta/structure.ts';
import type { Definition, Shape } from '#api/meta/definition.ts';
import { fieldsOfMessage, type MessageFields } from './message-fields.ts';

export const protobufType = 'application/vnd.kubernetes.protobuf';

type Fields = Readonly<Record<string, unknown>>;

const listFields: MessageFields = new Map(
  ['metadata', 'items'].map((name, at) => [at + 1, { name, embedded: false }]),
);

function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return Buffer.from([...bytes, Number(rest)]);
}

const whole = (number: number, value: number): Buffer =>
  Buffer.concat([varint(number << 3), varint(value)]);

function nested(number: number, ...parts: readonly (Buffer | string)[]): Buffer {
  const content = Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : part)),
  );

  return Buffer.concat([varint((number << 3) | 2), varint(content.length), content]);
}

/** For an embedded message, `definition` is the enclosing type. */
function writeStruct(
  message: string,
  value: Fields,
  definition: Definition = definitionOf(message),
): Buffer {
  const parts = [...(fieldsOfMessage(message) ?? listFields)].flatMap(
    ([number, { name, embedded }]) => {
      if (embedded) return [nested(number, writeStruct(name, value, definition))];

      const shape = definition.fields.get(name)?.shape;
      return shape === undefined || value[name] === undefined || value[name] === null
        ? []
        : [writeField(number, shape, value[name])];
    },
  );

  return Buffer.concat(parts);
}

function writeField(number: number, shape: Shape, value: unknown): Buffer {
  // A list nested in a list or map is encoded as a message with the list as its first field.
  const item = (at: number, inner: Shape, each: unknown): Buffer =>
    inner.kind === 'list' ? nested(at, writeField(1, inner, each)) : writeField(at, inner, each);

  switch (shape.kind) {
    case 'string':
      return nested(number, String(value));
    case 'boolean':
    case 'int32':
    case 'int64':
      return whole(number, Number(value));
    case 'bytes':
      return nested(number, Buffer.from(String(value), 'base64'));
    case 'struct':
      return nested(number, writeStruct(shape.definition, value as Fields));
    case 'list':
      return Buffer.concat((value as unknown[]).map((each) => item(number, shape.items, each)));
    case 'map':
      return Buffer.concat(
        Object.entries(value as Fields).map(([key, each]) =>
          nested(number, nested(1, key), item(2, shape.values, each)),
        ),
      );
    case 'time':
    case 'micro-time': {
      const nanoseconds = Number((/\.(\d+)/.exec(String(value))?.[1] ?? '').padEnd(9, '0'));
      return nested(
        number,
        whole(1, Math.floor(Date.parse(String(value)) / 1000)),
        whole(2, nanoseconds),
      );
    }
    case 'quantity':
      return nested(number, nested(1, String(value)));
    case 'int-or-string':
      return typeof value === 'string'
        ? nested(number, whole(1, 1), nested(3, value))
        : nested(number, whole(2, Number(value)));
    default:
      return nested(number, nested(1, JSON.stringify(value)));
  }
}

/**
 * Undefined unless `body` is a well-formed built-in object, list or Status. The schemas of
 * CustomResourceDefinitions are not supported.
 */
export function writeProtobuf(body: unknown): Buffer | undefined {
  const { apiVersion, kind } = (body ?? {}) as Fields;
  if (
    typeof apiVersion !== 'string' ||
    typeof kind !== 'string' ||
    apiVersion.startsWith('apiextensions.')
  )
    return undefined;

  const message = kind === 'Status' ? 'meta.v1.Status' : findKindDefinition(apiVersion, kind)?.name;
  if (message === undefined) return undefined;
  try {
    const typeMeta = nested(1, nested(1, apiVersion), nested(2, kind));
    return Buffer.concat([
      Buffer.from('k8s\0'),
      typeMeta,
      nested(2, writeStruct(message, body as Fields)),
    ]);
  } catch {
    // A proxied pod may return something that only looks like an object.
    return undefined;
  }
}

/**
 * Encodes one watch event with a four-byte length prefix. Returns undefined whenever
 * `writeProtobuf` does.
 */
export function writeWatchFrame(frame: unknown): Buffer | undefined {
  const { type, object } = frame as Fields;
  const raw = writeProtobuf(object);
  if (raw === undefined) return undefined;

  const bytes = Buffer.concat([
    Buffer.alloc(4),
    nested(1, String(type)),
    nested(2, nested(1, raw)),
  ]);
  bytes.writeUInt32BE(bytes.length - 4);
  return bytes;
}
