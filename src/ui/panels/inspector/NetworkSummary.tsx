// The first lines on the card of a Service or a NetworkPolicy, which summarize what it does.
import type { Service } from '#api/generated/core-v1.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import type { ObjectRecord } from '#scene/record/records.ts';
import { useSay } from '../../i18n/say.ts';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import { describePolicy, describeService } from './network-texts.ts';
import { useScene } from '../../store/hooks/use-page.ts';
import css from './inspector.module.css';

export function NetworkSummary({
  object: { apiVersion, kind, resource, namespace, name },
}: {
  readonly object: ObjectRecord;
}) {
  const say = useSay();
  const stored = useAnswer({ query: 'object', apiVersion, resource, namespace, name });
  // The summary of an EndpointSlice begins with its number of ready endpoints.
  const ready = useScene(({ objects }) =>
    [...objects.values()]
      .filter(
        (each) =>
          each.kind === 'EndpointSlice' &&
          each.namespace === namespace &&
          each.labels['kubernetes.io/service-name'] === name,
      )
      .reduce((sum, { summary }) => sum + Number.parseInt(summary), 0),
  );
  if (!stored) return null;

  const sentences =
    kind === 'Service'
      ? describeService(say, stored as Service, ready)
      : describePolicy(say, stored as NetworkPolicy);

  return <p className={css.summary}>{sentences.join(' ')}</p>;
}
