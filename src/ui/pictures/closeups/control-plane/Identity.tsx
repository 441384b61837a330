// Draws a request's certificate or token beside the API server's checks.
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';
import { humanDuration } from '#lib/time.ts';
import type { IdentityModel } from '#scene/model/closeups/control-plane/identity.ts';
import { minutesAndSeconds } from '../../../i18n/format.ts';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, Breakable, Mark, percent, Place } from '../parts.tsx';
import css from './identity.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('identity', {
  certificate: 'Certificate',
  token: 'Token',
  group: 'group',
  issuer: 'issued by',
  left: 'expires in {{span}}',
  expired: 'expired {{span}} ago',
  early: 'not valid yet',
  forever: 'no expiry date',
  key: 'Its private key is never sent',
  bearer: 'Anyone who has the token can use it',
  server: 'API server',
  sent: '{{server}}, at {{time}}',
  authentication: 'Authentication: who is this?',
  dates: 'Not expired',
  datesFailed: 'Outside its validity period: 401',
  signer: 'Signed by an issuer that it trusts',
  signerFailed: 'No trusted signature: 401',
  authorization: 'Authorization: can {{user}} {{action}}?',
  allowed: 'Allowed',
  allowedBy: 'Allowed by the role {{role}}',
  denied: 'Nothing allows it: 403',
});

const shortName = 10;

function Check({ hasPassed, text }: { readonly hasPassed: boolean; readonly text: Sentence }) {
  const say = useSay();
  return (
    <p className={css.check}>
      <Mark state={hasPassed ? 'passed' : 'refused'} />
      <b className={hasPassed ? undefined : parts.bad}>{say(text)}</b>
    </p>
  );
}

function describeValidity({ credential: { validity }, wallMs }: IdentityModel): Sentence {
  if (validity === undefined) return texts.forever();
  if (wallMs < validity.fromMs) return texts.early();

  const span = humanDuration(Math.abs(validity.untilMs - wallMs));
  return wallMs > validity.untilMs ? texts.expired({ span }) : texts.left({ span });
}

export function Identity({ model }: { readonly model: IdentityModel }) {
  const say = useSay();
  const { client, server, wallMs, checks, otherProblem, authorization } = model;
  const { kind, user, groups, issuer, validity } = model.credential;
  const allowed = authorization?.role
    ? texts.allowedBy({ role: authorization.role })
    : texts.allowed();
  const hasExpired = validity !== undefined && wallMs > validity.untilMs;

  return (
    <div className={css.identity}>
      <Place title={client}>
        <div
          className={`${parts.item} ${css.credential}`}
          data-tone={hasExpired ? 'bad' : 'accent'}
        >
          {say(texts[kind]())}
          <b className={css.user} data-short={user.length <= shortName}>
            <Breakable text={user} />
          </b>
          {groups.length > 0 && (
            <p>
              {say(texts.group())} <b>{groups.join(', ')}</b>
            </p>
          )}
          <p>
            {say(texts.issuer())}{' '}
            <b>
              <Breakable text={issuer} />
            </b>
          </p>
          {validity && (
            <span className={css.bar}>
              <i
                style={{
                  width: percent(wallMs - validity.fromMs, validity.untilMs - validity.fromMs),
                }}
              />
            </span>
          )}
          <b>{say(describeValidity(model))}</b>
        </div>
        <p className={parts.faint}>{say(kind === 'token' ? texts.bearer() : texts.key())}</p>
      </Place>
      <Arrow to="right" turnsTo="down" />
      <Place
        title={say(texts.server())}
        note={say(texts.sent({ server, time: minutesAndSeconds(model.sentMs) }))}
      >
        <p className={parts.faint}>{say(texts.authentication())}</p>
        {checks.map(({ check, hasPassed }) => (
          <Check
            key={check}
            hasPassed={hasPassed}
            text={hasPassed ? texts[check]() : texts[`${check}Failed`]()}
          />
        ))}
        {otherProblem !== undefined && (
          <Check hasPassed={false} text={verbatim(`${otherProblem}: 401`)} />
        )}
        {authorization && (
          <>
            <p className={parts.faint}>{say(texts.authorization(authorization))}</p>
            <Check
              hasPassed={authorization.isAllowed}
              text={authorization.isAllowed ? allowed : texts.denied()}
            />
          </>
        )}
      </Place>
    </div>
  );
}
