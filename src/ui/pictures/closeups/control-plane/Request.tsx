// Draws a request passing through the API server's stages, above the object that it carries.
import { useState } from 'react';
import * as m from 'motion/react-m';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { ManifestLine } from '#scene/model/closeups/control-plane/manifest-lines.ts';
import type { RequestModel } from '#scene/model/closeups/control-plane/request.ts';
import type { Gate } from '#scene/model/closeups/subject.ts';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, Breakable, Mark, ObjectName } from '../parts.tsx';
import parts from '../parts.module.css';
import css from './request.module.css';

const gateTexts = defineTexts('request.gate', {
  authenticate: 'Authentication',
  authorize: 'Authorization',
  mutate: 'Mutating admission',
  validate: 'Validation',
  admit: 'Validating admission',
  store: 'Storage',
  read: 'Read',
});

const texts = defineTexts('request', {
  sends: '{{client}} sends',
  added: { one: '1 field added', other: '{{count}} fields added' },
  nothingAdded: 'nothing added',
  addedBy: 'added by {{plugin}}',
  byDefault: 'a default',
  showAll: 'Show all {{count}} lines',
  showLess: 'Show less',
  certificate: 'The certificate identifies {{user}}',
  token: 'The request comes from {{user}}',
  role: 'The role {{role}} allows: {{verb}} {{resource}}',
  allowed: 'This user can: {{verb}} {{resource}}',
  valid: 'The fields pass validation',
  server: 'API server',
  callFailed: 'call failed',
  webhook: 'Webhook',
});

/** Explanations of common defaults, keyed by the line that they add. */
const meanings = defineTexts('request.default', {
  'strategy: {type: RollingUpdate, …}': 'an update replaces a few pods at a time',
  'restartPolicy: Always': 'a container that exits is restarted',
  'imagePullPolicy: IfNotPresent': "pull only if it isn't cached",
  'imagePullPolicy: Always': 'the tag is latest, so always pull',
  'type: ClusterIP': 'reachable inside the cluster',
});

function noteOf({ text, addedBy }: ManifestLine): Sentence | undefined {
  if (addedBy === undefined) return undefined;
  if (addedBy !== 'defaults') return texts.addedBy({ plugin: addedBy });

  const isKnown = Object.hasOwn(meanings, text);
  return isKnown ? meanings[text as keyof typeof meanings]() : texts.byDefault();
}

/** The result of the request's current stage. */
function findingOf(gate: Gate | undefined, model: RequestModel): Sentence | undefined {
  const { user, role, verb, resource, added } = model;
  if (gate === 'authenticate' && user !== undefined)
    return texts[user.method === 'certificate' ? 'certificate' : 'token']({ user: user.name });
  if (gate === 'authorize')
    return role === undefined
      ? texts.allowed({ verb, resource })
      : texts.role({ role, verb, resource });
  if (gate === 'mutate') return added === 0 ? texts.nothingAdded() : texts.added({ count: added });
  if (gate === 'validate') return texts.valid();
  return gate === undefined ? texts.sends({ client: model.client }) : undefined;
}

const marks = { passed: 'passed', here: 'now', refused: 'refused', ahead: 'ahead' } as const;

export function Request({ model }: { readonly model: RequestModel }) {
  const say = useSay();
  const { gates, refusal, verb, kind, objectName } = model;
  const at = gates.findIndex(({ state }) => state === 'here' || state === 'refused');
  const finding = refusal === undefined ? findingOf(gates[at]?.gate, model) : undefined;
  const isRead = ['get', 'list', 'watch'].includes(verb);
  const reached = `${(100 * (at + 0.5)) / gates.length}%`;
  const share = Math.max(0, at) / (gates.length - 1);
  return (
    <div className={css.request} data-refused={refusal !== undefined}>
      <div className={css.track}>
        <i />
        <m.i initial={false} animate={{ width: at < 0 ? '0%' : reached }} />
        <ol>
          {gates.map(({ gate, state }) => (
            <li key={gate} data-gate={gate} data-state={state}>
              <b>{say(gateTexts[gate === 'store' && isRead ? 'read' : gate]())}</b>
              <Mark state={marks[state]} />
            </li>
          ))}
        </ol>
      </div>
      <div className={css.lane}>
        <m.i initial={false} animate={{ left: at < 0 ? '0.5%' : reached }} />
        <m.p initial={false} animate={{ left: `${share * 100}%`, x: `${share * -100}%` }}>
          <b>
            {model.lines.length === 0 && `${verb} `}
            {kind} {objectName}
          </b>
          {finding !== undefined && <span>{say(finding)}</span>}
          {refusal !== undefined && <span>HTTP {refusal.code}</span>}
        </m.p>
      </div>
      {model.lines.length > 0 && <Manifest lines={model.lines} />}
      {model.failedWebhook !== undefined && <FailedCall webhook={model.failedWebhook} />}
      {isRead && (
        <code className={parts.well}>
          <Breakable text={`GET ${model.url}`} />
        </code>
      )}
      {refusal !== undefined && (
        <p className={parts.failure}>
          <Breakable text={refusal.message} />
        </p>
      )}
    </div>
  );
}

function FailedCall({ webhook }: { readonly webhook: string }) {
  const say = useSay();
  return (
    <div className={css.call}>
      <b className={parts.card}>{say(texts.server())}</b>
      <Arrow to="right" tone="bad" label={say(texts.callFailed())} />
      <div className={parts.card} data-state="gone">
        <ObjectName kind={say(texts.webhook())} name={webhook} />
      </div>
    </div>
  );
}

function Manifest({ lines }: { readonly lines: readonly ManifestLine[] }) {
  const say = useSay();
  const [isUnfolded, setUnfolded] = useState(false);
  const isLong = lines.some(({ isKey }) => !isKey);
  return (
    <div className={css.manifest} data-unfolded={isUnfolded}>
      <ol>
        {lines.map((line) => {
          if (!isUnfolded && !line.isKey) return null;

          const note = noteOf(line);
          return (
            <li
              key={line.path}
              className={note === undefined ? undefined : parts.arrives}
              data-added={note !== undefined}
              data-refused={line.isRefused}
            >
              <b>{line.isRefused ? '✕' : note && '+'}</b>
              <code style={{ paddingLeft: `${line.indent}ch` }}>
                <Breakable text={line.text} />
              </code>
              {note !== undefined && <span>{say(note)}</span>}
            </li>
          );
        })}
      </ol>
      {isLong && (
        <button type="button" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          {say(isUnfolded ? texts.showLess() : texts.showAll({ count: lines.length }))}
        </button>
      )}
    </div>
  );
}
