// Draws pods with their labels as chips, and which of them a selector matches.
import { use } from 'react';
import { defineTexts } from '#text/text.ts';
import type { LabelledPod, LabelsModel } from '#scene/model/closeups/network/labels.ts';
import { useSay } from '../../../i18n/say.ts';
import { HostContext } from '../context.ts';
import { commonTexts, Mark, Pressable, usePodColor } from '../parts.tsx';
import css from './labels.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('labels', {
  select: 'The selector',
  empty: '(empty)',
  finds: 'matches {{found}} of {{total}} pods.',
  all: 'Pods and their labels',
});

function Card({
  pod,
  labels,
  isFound,
  isSelecting,
}: LabelledPod & { readonly isSelecting: boolean }) {
  const { pressLabel } = use(HostContext);
  return (
    <li className={css.card} style={usePodColor(pod)} data-found={isFound}>
      <p>
        <b translate="no">{pod.name}</b>
        {isFound && isSelecting && <Mark state="passed" />}
      </p>
      {labels.map(({ text, isAskedFor }) => (
        <Pressable
          key={text}
          className={css.label}
          data-label={text}
          data-on={isAskedFor}
          onPress={pressLabel && (() => pressLabel(text))}
        >
          <code>{text}</code>
        </Pressable>
      ))}
    </li>
  );
}

export function Labels({ model }: { readonly model: LabelsModel }) {
  const say = useSay();
  const { selector, pods } = model;
  // Unless the reader can empty it, an empty selector means that nobody has given one.
  const isSelecting = use(HostContext).pressLabel !== undefined || selector !== '';

  return (
    <div className={css.labels}>
      {isSelecting ? (
        <p className={css.selector}>
          {say(texts.select())}
          {selector === '' ? (
            ` ${say(texts.empty())}`
          ) : (
            <code className={css.label} data-on="true">
              {selector}
            </code>
          )}
          <b>{say(texts.finds(model))}</b>
        </p>
      ) : (
        <p className={css.selector}>{say(texts.all())}</p>
      )}
      <ul>
        {pods.shown.map((each) => (
          <Card key={each.pod.key} {...each} isSelecting={isSelecting} />
        ))}
      </ul>
      {pods.more > 0 && (
        <p className={parts.faint}>{say(commonTexts.more({ count: pods.more }))}</p>
      )}
    </div>
  );
}
