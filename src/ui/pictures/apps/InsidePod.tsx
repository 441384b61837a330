// One pod from inside: its containers in their order, their use against request and limit, their
// probes as beats, and their mounts.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseRef } from '#scene/apps/catalog.ts';
import type { ContainerInterior, Mount } from '#scene/apps/pod-interior.ts';
import { shortPod } from '#scene/story/names.ts';
import { Button } from '../../design/Button.tsx';
import { bytes, cpu, span } from '../../i18n/format.ts';
import { KindIcon } from './KindIcon.tsx';
import type { Tone } from './words.ts';
import { useApps, useRun, usePage, useView } from '../../store/use-page.ts';
import shapes from './apps.module.css';
import css from './inside.module.css';

/** The chart and the beats show this much of the past. */
const windowMs = 180_000;

export function InsidePod() {
  const page = usePage();
  const { t } = useTranslation('apps');
  const inside = useApps((state) => state.inside);
  const interior = useApps((state) => state.interior);
  const nowMs = useRun((run) => Math.floor(run.nowMs / 1000) * 1000);
  const { namespace, name } = parseRef(inside ?? '');
  const owner = parseRef(interior?.workload ?? '').name;
  return (
    <>
      <nav className={css.trail} aria-label={t('inside.trail')}>
        <Button onClick={() => page.apps.lookInside(undefined)} data-leave-pod>
          ‹ {t('inside.back')}
        </Button>
        <span>{[namespace, owner !== name && owner].filter(Boolean).join(' › ')} ›</span>{' '}
        <b>{shortPod(name)}</b>
        {interior !== undefined && (
          <Button onClick={() => page.view.select(interior.pod.id)}>{t('inside.inspect')}</Button>
        )}
      </nav>
      {interior === undefined ? (
        <p className={css.pod}>{t('inside.gone')}</p>
      ) : (
        <section
          className={css.pod}
          data-object={inside}
          data-inside
          style={
            {
              '--owner': `var(--${page.scene.workloadColour(namespace, owner)})`,
            } as React.CSSProperties
          }
          tabIndex={0}
        >
          <h2>
            {interior.pod.node === ''
              ? t('inside.nowhere')
              : t('inside.title', { node: interior.pod.node })}{' '}
            <small>
              {interior.pod.ip !== '' &&
                t('inside.address', {
                  ip: interior.pod.ip,
                  count: interior.containers.length,
                })}{' '}
              {interior.ports.length > 0 && t('inside.ports', { ports: interior.ports.join(', ') })}
            </small>
          </h2>
          <ol className={css.containers}>
            {interior.containers.map((container, index, all) => (
              <li key={container.name} data-role={container.role}>
                <small>
                  {Math.min(
                    index,
                    all.findIndex(({ role }) => role === 'main'),
                  ) + 1}{' '}
                  · {t(`inside.role.${container.role}`)}
                </small>
                <ContainerView container={container} nowMs={nowMs} />
              </li>
            ))}
          </ol>
        </section>
      )}
    </>
  );
}

const tones: Readonly<Record<ContainerInterior['state'], Tone>> = {
  waiting: 'quiet',
  running: 'warn',
  ready: 'good',
  done: 'good',
  failed: 'bad',
};

function ContainerView({
  container,
  nowMs,
}: {
  readonly container: ContainerInterior;
  readonly nowMs: number;
}) {
  const page = usePage();
  const { t } = useTranslation('apps');
  const { name, role, image, state, reason, restarts, end, checks, mounts, backoffs, deaths } =
    container;
  const backoff = backoffs.find(({ atMs }) => atMs >= (deaths.at(-1)?.atMs ?? Infinity));
  const waitMs =
    state === 'failed' && backoff !== undefined ? backoff.atMs + backoff.delayMs - nowMs : 0;
  const facts = [
    end !== undefined && t('inside.ended', { code: end.exitCode, span: span(end.ranMs) }),
    t('inside.restarts', { count: restarts }),
    waitMs >= 1000 && t('inside.nextTry', { span: span(Math.round(waitMs / 1000) * 1000) }),
  ];
  return (
    <div className={css.container} data-container={name}>
      <h3>
        {name}
        <span
          className={shapes.tag}
          data-tone={role === 'init' && state === 'running' ? 'good' : tones[state]}
        >
          {state === 'failed' && reason !== ''
            ? reason
            : t(`inside.state.${role === 'init' && state === 'running' ? 'working' : state}`)}
        </span>
      </h3>
      <p>
        <small className={css.image}>{image}</small> {facts.filter(Boolean).join(' · ')}
      </p>
      {checks.map(({ kind, what, periodSeconds }) => (
        <div key={kind} className={css.probe}>
          <b>{t(`inside.probe.${kind}`)}</b>
          <small>{t('inside.every', { what, seconds: periodSeconds })}</small>
          <span>
            {/* The trace has a passing probe only where it changes something. */}
            {page.can.showInternals &&
              !container.probes.some(
                ({ probe, atMs }) => probe === kind && atMs > nowMs - windowMs,
              ) && <small>{t('inside.noFailure')}</small>}
            {container.probes
              .filter(({ probe, atMs }) => probe === kind && atMs > nowMs - windowMs)
              .slice(-14)
              .map(({ atMs, success }) => (
                <i
                  key={atMs}
                  data-success={success}
                  role="img"
                  aria-label={t(success ? 'inside.passed' : 'inside.failed')}
                >
                  {success ? '✓' : '✕'}
                </i>
              ))}
          </span>
        </div>
      ))}
      {mounts.map((mount, index) => (
        <MountView key={index} mount={mount} />
      ))}
      {role !== 'init' && <Usage container={container} nowMs={nowMs} />}
    </div>
  );
}

function MountView({ mount: { ref, id, kind, name, how, isReadOnly } }: { readonly mount: Mount }) {
  const page = usePage();
  const { t } = useTranslation('apps');
  const isChosen = useView(({ selected }) => selected === id);
  return (
    <div className={css.mount}>
      <small>{isReadOnly ? t('inside.readOnly', { path: how }) : how}</small>
      <button
        type="button"
        className={shapes.chip}
        data-object={ref}
        data-chosen={isChosen}
        disabled={id === ''}
        onClick={() => page.view.select(id)}
      >
        <KindIcon kind={kind} />
        <b>{name}</b>
        <small>
          {kind === 'emptyDir'
            ? t('inside.emptyDir')
            : kind.replace('PersistentVolumeClaim', 'PVC')}
        </small>
      </button>
    </div>
  );
}

/**
 * The kubelet samples every ten seconds. A sample holds until the next one, or until the container
 * ends.
 */
function Usage({
  container: { usage, deaths, requests, limits },
  nowMs,
}: {
  readonly container: ContainerInterior;
  readonly nowMs: number;
}) {
  const page = usePage();
  const { t } = useTranslation('apps');
  const [amount, setAmount] = useState<'memoryBytes' | 'cpuMilli'>('memoryBytes');
  const format = amount === 'cpuMilli' ? cpu : bytes;
  const points = [
    ...usage.map((sample) => ({ atMs: sample.atMs, value: sample[amount] })),
    ...deaths.map(({ atMs }) => ({ atMs, value: 0 })),
  ].sort((a, b) => a.atMs - b.atMs);
  const top =
    1.12 * Math.max(1, requests[amount], limits[amount], ...points.map(({ value }) => value));
  const x = (atMs: number) => 100 * Math.min(1, Math.max(0, 1 - (nowMs - atMs) / windowMs));
  const y = (value: number) => 100 * (1 - value / top);
  const lines = [
    ['limit', limits[amount]],
    ['request', requests[amount]],
  ] as const;
  return (
    <figure
      className={css.usage}
      data-bounded={[requests, limits].some((each) => each.memoryBytes + each.cpuMilli > 0)}
    >
      <figcaption>
        {(['memoryBytes', 'cpuMilli'] as const).map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === amount}
            onClick={() => setAmount(name)}
          >
            {t(`inside.${name}`)}
          </button>
        ))}
        <small>
          {usage.length === 0
            ? t(page.can.showInternals ? 'inside.noSample' : 'inside.notRead')
            : t('inside.now', { value: format(points.at(-1)?.value ?? 0) })}
        </small>
      </figcaption>
      <div className={css.chart}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          <path
            d={`M0 100${points.map(({ atMs, value }) => `H${x(atMs)}V${y(value)}`).join('')}H100V100`}
          />
        </svg>
        {lines.map(
          ([name, value]) =>
            value > 0 && (
              <small
                key={name}
                className={css.line}
                data-line={name}
                style={{ top: `${y(value)}%` }}
              >
                {t(`inside.${name}`, { value: format(value) })}
              </small>
            ),
        )}
        {deaths
          .filter(({ atMs }) => atMs > nowMs - windowMs)
          .map(({ atMs, exitCode, reason }, index, all) => (
            <b key={atMs} className={css.death} style={{ left: `${x(atMs)}%` }} title={reason}>
              {x(all[index + 1]?.atMs ?? Infinity) - x(atMs) > 6 || index === all.length - 1
                ? exitCode
                : ''}
            </b>
          ))}
      </div>
    </figure>
  );
}
