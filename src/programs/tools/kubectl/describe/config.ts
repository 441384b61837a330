// kubectl describe configmap | secret | serviceaccount
import type { ConfigMap, Secret, ServiceAccount } from '#api/generated/core-v1.ts';
import type { Task } from '#kernel/task.ts';
import { decodeBase64Bytes, decodeUtf8 } from '#lib/base64.ts';
import type { Subject } from './subject.ts';
import { DescribeWriter, eventsSection, namedLines, orNone } from './writer.ts';

export function* describeConfigMap({ k, object, events }: Subject<ConfigMap>): Task<string> {
  const w = new DescribeWriter();
  namedLines(w, object.metadata);
  w.line('\nData\n====');
  for (const key of Object.keys(object.data ?? {}).sort())
    w.line(`${key}:\n----\n${object.data?.[key]}\n`);
  w.line('\nBinaryData\n====');
  for (const key of Object.keys(object.binaryData ?? {}).sort())
    w.line(`${key}: ${decodeBase64Bytes(object.binaryData?.[key] ?? '')?.length ?? 0} bytes`);
  w.line('');
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeSecret({ object }: Subject<Secret>): Task<string> {
  const w = new DescribeWriter();
  namedLines(w, object.metadata);
  w.line(`\nType:\t${object.type ?? ''}`);
  w.line('\nData\n====');
  for (const key of Object.keys(object.data ?? {}).sort()) {
    const bytes = decodeBase64Bytes(object.data?.[key] ?? '') ?? [];
    if (object.type === 'kubernetes.io/service-account-token' && key === 'token')
      w.line(`${key}:\t${decodeUtf8(bytes)}`);
    else w.line(`${key}:\t${bytes.length} bytes`);
  }

  return w.text();
}

export function* describeServiceAccount({
  k,
  object,
  events,
}: Subject<ServiceAccount>): Task<string> {
  const w = new DescribeWriter();
  namedLines(w, object.metadata);

  const names = (object.imagePullSecrets ?? []).map((each) => each.name ?? '');
  w.line(`Image pull secrets:\t${orNone(names.join('\n                   \t'))}`);
  eventsSection(w, events, k.nowMs());
  return w.text();
}
