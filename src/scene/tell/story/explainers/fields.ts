// What the fields of a manifest mean. Many take effect later or inside a container, so no event
// shows them.
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { findKindDefinition } from '#api/meta/structure.ts';
import { templateFields } from '../../../model/relations.ts';
import { diffFields } from '../../../model/closeups/change.ts';
import { ofType } from '../../../model/snapshot.ts';
import { isHelmRecord, userWrites, type Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, isInFocus, type Draft, type StoryContext } from '../explainer.ts';
import { shortList, spokenName } from '../../../record/names.ts';
import { namesField } from '../../../record/request.ts';
import { paginate, sectionsOf, type Section } from '../reference/sections.ts';
import { withoutUsual } from '../../../model/closeups/usual-values.ts';

const texts = defineTexts('explain.fields', {
  sets: '{{kind}} {{name}} sets {{fields, and}}.',
  mutated: '{{plugin}} admission has set {{fields, and}}.',
  aboutMutated:
    'Because of **mutating admission**, the stored object differs from the one you sent.',
  schema: 'The stored object differs from yours in {{fields, and}}.',
  aboutSchema: "A CRD's **schema** fills in defaults and prunes undeclared fields.",
});

/** Labels and annotations that act like fields. */
export const wellKnown = defineTexts('explain.well-known', {
  'pod-security.kubernetes.io/warn':
    'With `warn` as a namespace label, Pod Security admission warns about pods that violate that level.',
  'pod-security.kubernetes.io/audit':
    'With `audit` as a namespace label, Pod Security admission marks violations for the audit log.',
  'storageclass.kubernetes.io/is-default-class':
    'Claims that specify no StorageClass get one whose `is-default-class` annotation is `true`.',
  'kubernetes.io/change-cause':
    '`kubectl rollout history` shows the `change-cause` annotation of each revision.',
});

/** Other steps show these. */
const shownElsewhere = [
  'metadata',
  'data',
  'stringData',
  'taints',
  'unschedulable',
  'roleRef',
  'subjects',
];
/** Nearly every workload has these, so they aren't worth their own step. */
const basics = [
  'image',
  'replicas',
  'selector',
  'ports',
  'restartPolicy',
  'imagePullPolicy',
  'stdin',
  'stdinOnce',
  'tty',
  'terminationMessagePath',
  'terminationMessagePolicy',
];

/** A short setting's label includes its value. */
function nameOfSection({ field, lines }: Section): string {
  const [only, ...others] = lines.filter(({ sign }) => sign !== '-');
  const isShort = only !== undefined && others.length === 0 && /^[^,]{1,34}[^:,]$/.test(only.text);
  return `\`${isShort ? only.text : field}\``;
}

const fieldsIn = (sections: readonly Section[]) => shortList(sections.map(nameOfSection));

/** `` `hard`: The API server rejects requests that… `` */
function withField(field: string, description: Sentence): Sentence {
  const parts = [verbatim(`\`${field}\``), description];
  const text = { parts, separator: ': ', end: '', isPlain: true };
  return { key: description.key, params: { field }, text };
}

/** Steps that show some sections of an object. `words` receives the names of each step's fields. */
export function sectionSteps(
  { kind, metadata }: ApiObject,
  sections: readonly Section[],
  words?: (fields: string) => Pick<Draft, 'sentence' | 'about'>,
): readonly Draft[] {
  const title = { kind, name: spokenName(kind, metadata.name) };
  return paginate(sections).map(({ sections: shown, lines, more }): Draft => {
    const closeUp = { name: 'annotated', title, lines, more } as const;
    const step = { closeUp, arrows: [] };
    if (words !== undefined) return { ...step, ...words(fieldsIn(shown)) };

    const [{ field, description }, ...others] = shown;
    if (description === undefined || others.length > 0)
      return { ...step, sentence: texts.sets({ ...title, fields: fieldsIn(shown) }) };

    // The name of a single field says nothing, so its note becomes the heading.
    const rest = lines.map((line) =>
      line.note?.key === description.key ? { ...line, note: undefined, isMarked: true } : line,
    );

    return {
      ...step,
      closeUp: { ...closeUp, lines: rest },
      sentence: withField(field, description),
    };
  });
}

function settingsOf(before: ApiObject | undefined, after: ApiObject): readonly Section[] {
  const sections = sectionsOf(before, after).filter(
    ({ field, path, description }) =>
      description !== undefined && path[0] !== 'status' && !shownElsewhere.includes(field),
  );
  if (!Object.hasOwn(templateFields, after.kind)) return sections;

  const isBasic = ({ field, lines }: Section) =>
    basics.includes(field) &&
    !lines.some(({ text }) => /hostPort|FallbackToLogs|Path: (?!\/dev)/.test(text));

  return sections.filter((section) => !isBasic(section));
}

/** What the API server changed in a new object, beyond the usual defaults. */
function* serverChanges(
  effect: Effect<'write'>,
  sent: ApiObject,
  story: StoryContext,
): Iterable<Draft> {
  const { object, arrival } = effect.data;
  const changes = (before: unknown, after: unknown) =>
    sectionsOf(
      withoutUsual(before as ApiObject),
      withoutUsual({ ...(after as ApiObject), kind: object.kind, apiVersion: object.apiVersion }),
    );

  for (const { data } of ofType(
    story.at(effect).request(arrival)?.events ?? [],
    'apiserver.mutated',
  )) {
    if (!/^[A-Z]/.test(data.plugin)) continue;

    const sections = changes(data.before, data.after).filter(({ field }) => field !== 'metadata');
    const words = (fields: string) => ({
      sentence: texts.mutated({ plugin: data.plugin, fields }),
      about: texts.aboutMutated(),
    });
    yield* sectionSteps(object, sections, words).slice(0, 1);
  }

  if (findKindDefinition(object.apiVersion, object.kind) !== undefined) return;

  const words = (fields: string) => ({
    sentence: texts.schema({ fields }),
    about: texts.aboutSchema(),
  });
  yield* sectionSteps(object, changes(sent, object), words).slice(0, 1);
}

export const notableFields = defineExplainer({
  name: 'notable-fields',
  on: ['write'],
  beat: 'config',
  matches: (effect, story) =>
    effect.actor === 'user' &&
    ['create', 'update'].includes(effect.data.action) &&
    effect.data.subresource !== 'eviction' &&
    !isHelmRecord(effect) &&
    isInFocus(effect, story),
  key: ({ data }) => data.object.kind,
  *explain([effect], story) {
    const { before, object, arrival } = effect.data;
    const request = story.at(effect).request(arrival)?.request;
    const body = request?.body;
    const sent = body?.kind === object.kind ? (body as ApiObject) : object;
    const isAlone = userWrites(story.effects).every((each) => each.object === effect.object);
    const maxSteps = isAlone || story.followed.workload !== undefined ? 3 : 1;
    const steps =
      before === undefined
        ? [
            ...sectionSteps(object, settingsOf(undefined, withoutUsual(sent))).slice(0, maxSteps),
            ...serverChanges(effect, sent, story),
          ]
        : sectionSteps(
            object,
            settingsOf(before, object).filter(
              ({ field, lines }) =>
                lines.some(({ sign }) => sign === '+') &&
                lines.some(({ note }) => note) &&
                (request === undefined || namesField(request, field)),
            ),
          ).slice(0, maxSteps);
    for (const step of steps) yield { ...step, at: effect };
    const added = diffFields(before?.metadata, object.metadata).filter(({ sign }) => sign === '+');
    for (const [key, text] of Object.entries(wellKnown))
      if (added.some(({ path }) => path[1] === key))
        yield { at: effect, sentence: text(), closeUp: 'change', arrows: [] };
  },
});
