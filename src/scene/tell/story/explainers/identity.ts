// Who the API server takes a client to be, and why it rejects a certificate or a token.
import { defineTexts } from '#text/text.ts';
import { identityModel } from '../../../model/closeups/control-plane/identity.ts';
import { defineExplainer } from '../explainer.ts';
import { terms } from './kinds.ts';

const texts = defineTexts('explain.identity', {
  certificate: 'The API server reads the name {{user}} from the client certificate.',
  token: 'The API server reads the name {{user}} from the token.',
  dates: "By the API server's clock, {{user}}'s credential is expired or not yet valid.",
  signer: "The API server doesn't trust the signature on {{user}}'s credential.",
  other: "The API server doesn't accept {{user}}'s credential.",
});

export const whoAmI = defineExplainer({
  name: 'who-am-i',
  on: ['answer'],
  beat: 'access',
  isSupplementary: true,
  isToldAtEnd: true,
  matches: ({ data }) => data.request.resource === 'selfsubjectreviews',
  *explain([effect], story) {
    const closeUp = { name: 'identity', arrival: effect.data.request.id } as const;
    const credential = identityModel(story.at(effect), closeUp)?.credential;
    if (credential === undefined) return;

    const sentence = texts[credential.kind]({ user: credential.user });
    yield { at: effect, sentence, about: terms.authentication(), closeUp };
  },
});

export const rejectedIdentity = defineExplainer({
  name: 'rejected-identity',
  on: ['rejection'],
  beat: 'request',
  isSupplementary: true,
  matches: ({ data }) => data.code === 401,
  *explain([effect], story) {
    const closeUp = { name: 'identity', arrival: effect.data.request.id } as const;
    const model = identityModel(story.at(effect), closeUp);
    if (model === undefined) return;

    const text = texts[model.checks.at(-1)?.check ?? 'other'];
    yield { at: effect, sentence: text({ user: model.credential.user }), closeUp, arrows: [] };
  },
});
