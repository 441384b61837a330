// Draws a ConfigMap or Secret beside the values that one pod's containers see.
import { Fragment } from 'react';
import { defineTexts } from '#text/text.ts';
import type { ConfigModel } from '#scene/model/closeups/configuration/config.ts';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, ObjectName, usePodColor } from '../parts.tsx';
import css from './config.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('config', {
  env: 'Environment variable',
  file: 'Mounted file',
  subPath: 'File mounted with subPath',
  syncs: 'kubelet syncs it',
  once: 'read once, at start',
  current: 'Up to date',
  untilSync: "Stale until the kubelet's next sync",
  untilRestart: 'Stale until the container restarts',
  unset: 'not set',
  unused: 'No pod gets it as a file or variable',
});

const shortValue = 12;

export function Config({ model }: { readonly model: ConfigModel }) {
  const say = useSay();
  const { kind, source, entries, pod, podCount, uses } = model;
  const color = usePodColor(pod);
  return (
    <div className={css.config}>
      <div className={`${parts.card} ${css.source}`} data-state="followed">
        <ObjectName kind={kind} name={source} />
        {entries.shown.map(({ key, value, previous, isChanged }) => (
          <Fragment key={key}>
            {isChanged && previous !== undefined && (
              <code className={parts.faint}>{`- ${key}: ${previous}`}</code>
            )}
            {value !== undefined && (
              <code data-focus={isChanged}>{`${isChanged ? '+ ' : ''}${key}: ${value}`}</code>
            )}
          </Fragment>
        ))}
        {entries.more > 0 && (
          <p className={parts.faint}>{say(commonTexts.more({ count: entries.more }))}</p>
        )}
      </div>
      <div className={css.arrows}>
        {uses.shown.map(({ how }, at) => (
          <Arrow
            key={at}
            to="right"
            turnsTo="down"
            tone={how === 'file' ? 'accent' : 'quiet'}
            label={say(how === 'file' ? texts.syncs() : texts.once())}
          />
        ))}
      </div>
      {pod === undefined ? (
        <p className={parts.card} data-state="gone">
          {say(texts.unused())}
        </p>
      ) : (
        <div className={css.pod} style={color}>
          <div className={parts.cardHead}>
            <ObjectName kind="Pod" name={pod.name} />
            {podCount > 1 && say(commonTexts.more({ count: podCount - 1 }))}
          </div>
          {uses.shown.map(({ how, target, value, isStale }, at) => (
            <div key={at} className={`${parts.card} ${css.use}`}>
              <b>{say(texts[how]())}</b>
              <code className={parts.faint}>
                <Breakable text={target} />
              </code>
              <b
                className={css.value}
                data-stale={isStale}
                data-short={(value?.length ?? 0) <= shortValue}
              >
                {value ?? say(texts.unset())}
              </b>
              {isStale && <b>{say(how === 'file' ? texts.untilSync() : texts.untilRestart())}</b>}
              {!isStale && value !== undefined && (
                <span className={parts.faint}>{say(texts.current())}</span>
              )}
            </div>
          ))}
          {uses.more > 0 && <p>{say(commonTexts.more({ count: uses.more }))}</p>}
        </div>
      )}
    </div>
  );
}
