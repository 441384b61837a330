// What a read returned: the columns of a table, or the fields of an object.
import { defineTexts, verbatim } from '#text/text.ts';
import { isKubernetesGroup } from '#api/meta/well-known.ts';
import type { Event } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { isSystemNamespace } from '../../../model/application.ts';
import { refOf, type Ref } from '../../../model/catalog.ts';
import { fitLines, shorten } from '../../../model/closeups/annotated.ts';
import type { ApiResult } from '../../../judge/effects/api-result.ts';
import { effectsOf, type Effect } from '../../../judge/effects/effect.ts';
import type { Draft, StoryContext } from '../explainer.ts';
import { spokenName } from '../../../record/names.ts';
import { kindTerms } from './kinds.ts';
import { describeColumn } from '../reference/columns.ts';
import { sectionsOf, type Section } from '../reference/sections.ts';
import { stateStep } from '../states/states.ts';
import { elementIdOf } from '../step.ts';
import { otherPrograms } from './client.ts';
import { sectionSteps, wellKnown } from './fields.ts';
import { withoutUsual } from '../../../model/closeups/usual-values.ts';

const texts = defineTexts('explain.read-result', {
  none: 'kubectl finds no {{resource}}.',
  aboutNone:
    'The request covers only **namespace** {{namespace}}. `-n` picks another, and `-A` covers all.',
  found: {
    one: 'kubectl finds {{kind}} {{name}}.',
    other: 'kubectl finds {{count}} {{resource}}.',
  },
  states: { en: 'kubectl finds {{count}} {{resource}}: {{states, and}}.', extraParams: ['kind'] },
  alike: { en: 'kubectl finds {{count}} {{resource}}, all {{state}}.', extraParams: ['kind'] },
  state: '{{kind}} {{name}} shows `{{state}}`.',
  aboutColumns: 'The API server computes the **columns** from the stored object.',
  aboutWide: '`-o wide` adds the **columns** that kubectl normally hides.',
  asked: 'The response for {{name}} includes {{fields, and}}.',
  aboutEncoded:
    "A Secret's values are **base64-encoded**. Anyone who can read it can decode them with `base64 -d`.",
  owner: '{{kind}} {{name}} owns it.',
  matching: 'These Events match the text you filtered for.',
  status: "The object's status reports {{fields, and}}.",
  aboutStatus: 'Controllers and kubelets write the **status**. You write the spec.',
  events: 'kubectl finds {{count, Event|Events}}.',
});

const usualStates = ['Running', 'Ready', 'Bound', 'Active', 'Completed', 'Complete'];
/** These are long, and rarely what a reader is looking for. */
const minorFields =
  /^(metadata|conditions|.*Statuses|.*IPs|ipFamilies|startTime|images|daemonEndpoints|allocatedResources|finalizers|imagePullPolicy|serviceAccount|nodeName)$/;

/** The objects that a result refers to. */
export const refsIn = ({ request, objects }: ApiResult) =>
  objects.map(({ metadata }) => refOf(request.kind, metadata.namespace ?? '', metadata.name));

const statusesIn = ({ columns }: ApiResult) =>
  columns.find(({ name }) => name === 'Status')?.values ?? [];

/** The row that is most worth explaining: an unusual one, or else the user's newest object. */
function exampleRow(result: ApiResult): number {
  const unusual = statusesIn(result).findIndex((status) => !usualStates.includes(status));
  if (unusual >= 0) return unusual;

  const rankOf = ({ metadata }: ApiObject) =>
    isSystemNamespace(metadata.namespace ?? '') ? '' : (metadata.creationTimestamp ?? '');
  const ranks = result.objects.map(rankOf);
  return ranks.indexOf(ranks.toSorted().at(-1) ?? '');
}

/** A table row's cells, keyed by column name, each with the meaning of its column. */
export const cellLines = (
  { group, kind }: ApiResult['request'],
  cells: ReadonlyMap<string, string>,
) =>
  [...cells]
    .filter(([column]) => !['Name', 'Age'].includes(column))
    .map(([column, value]) => ({
      text: `${column.toUpperCase()}: ${shorten(value, 60)}`,
      note: isKubernetesGroup(group) ? describeColumn(kind, column) : undefined,
    }));

function tableStep(result: ApiResult, isWide: boolean): Draft {
  const { request, count, objects, columns } = result;
  const { kind, resource } = request;
  const states = statusesIn(result);
  const row = exampleRow(result);
  const name = shorten(spokenName(kind, objects[row]?.metadata.name ?? ''), 40);
  const shown = columns.filter((column) => isWide || !column.isWide);
  const lines = cellLines(
    request,
    new Map(shown.map((each) => [each.name, each.values[row] ?? ''])),
  );
  const { name: fullName = '', ownerReferences: [owner] = [] } = objects[row]?.metadata ?? {};
  if (owner !== undefined && lines.length > 0)
    lines.unshift({
      text: `NAME: ${fullName}`,
      note: texts.owner({ kind: owner.kind, name: owner.name }),
    });

  const tally = [...new Set(states)].map(
    (state) => `${states.filter((each) => each === state).length} ${state}`,
  );

  let sentence = texts.found({ kind, resource, count, name });
  if (count === 1 && states[0]) sentence = texts.state({ kind, name, state: states[0] });
  else if (states.length === count && tally.length === 1)
    sentence = texts.alike({ kind, resource, count, state: states[0] ?? '' });
  else if (states.length === count)
    sentence = texts.states({ kind, resource, count, states: tally.join(', ') });
  if (lines.length === 0)
    return {
      sentence,
      closeUp: {
        name: 'annotated',
        ...fitLines(objects.map(({ metadata }) => ({ text: metadata.name }))),
      },
    };
  return {
    sentence,
    about: isWide ? texts.aboutWide() : texts.aboutColumns(),
    closeUp: { name: 'annotated', title: { kind, name }, ...fitLines(lines) },
  };
}

/** The fields that `filter` names or matches. It's the command's template, and whatever it pipes into. */
function askedSteps(object: ApiObject, filter: string): readonly Draft[] {
  // `describe` prints `Liveness` for `livenessProbe`.
  const stemOf = (word: string) => word.toLowerCase().replace(/probe$/, '');
  const words: readonly string[] = filter.match(/\w+/g) ?? [];
  const stems = words.map(stemOf);
  const all = sectionsOf(undefined, object).filter(({ field }) => field !== 'metadata');
  const named = all.filter(
    ({ field, path }) =>
      stems.includes(stemOf(field)) && (path[0] !== 'status' || !stems.includes('spec')),
  );
  const hasValue = ({ lines }: Section) =>
    lines.some(({ text }) => words.some((word) => word.length > 3 && text.endsWith(`: ${word}`)));
  const name = spokenName(object.kind, object.metadata.name);
  return sectionSteps(object, named.length > 0 ? named : all.filter(hasValue), (fields) => ({
    sentence: texts.asked({ fields, name }),
    about: object.kind === 'Secret' ? texts.aboutEncoded() : undefined,
  })).slice(0, 1);
}

/** A label or annotation with a meaning of its own, if the filter names it. */
function* metadataSteps({ kind, metadata }: ApiObject, words: readonly string[]): Iterable<Draft> {
  const values = { ...metadata.labels, ...metadata.annotations };
  for (const [key, text] of Object.entries(wellKnown))
    if (key in values && words.some((word) => key.endsWith(`/${word}`))) {
      const lines = [{ text: shorten(`${key}: ${values[key]}`, 120), isMarked: true }];
      const title = { kind, name: spokenName(kind, metadata.name) };
      yield { sentence: text(), closeUp: { name: 'annotated', title, lines } };
    }
}

/** The object's main settings, and its status. */
function* objectSteps(object: ApiObject): Iterable<Draft> {
  const sections = sectionsOf(undefined, withoutUsual(object)).filter(
    ({ field }) => !minorFields.test(field),
  );
  const status = sections.filter(
    ({ path, field }) => path[0] === 'status' && field !== 'resources',
  );
  const isHeadline = ({ field }: Section) =>
    Number(['replicas', 'image', 'type', 'data'].includes(field));
  const spec = sections
    .filter(({ path }) => path[0] !== 'status')
    .sort((a, b) => isHeadline(b) - isHeadline(a));
  yield* sectionSteps(object, spec).slice(0, 1);
  yield* sectionSteps(object, status, (fields) => ({
    sentence: texts.status({ fields }),
    about: texts.aboutStatus(),
  })).slice(0, 1);
}

function eventStep({ count, objects }: ApiResult): Draft {
  const lines = objects.slice(-6).map((event) => {
    const { reason = '', message = '' } = event as Event;
    return { text: reason, note: verbatim(shorten(message, 100)) };
  });

  return {
    sentence: texts.events({ count }),
    about: kindTerms.Event(),
    closeUp: { name: 'annotated', lines },
  };
}

/** An Event's name says nothing, so this shows what some of them report, warnings first. */
function eventTableStep(result: ApiResult): Draft {
  const [types = [], reasons = [], subjects = [], messages = []] = [
    'Type',
    'Reason',
    'Object',
    'Message',
  ].map((title) => result.columns.find(({ name }) => name === title)?.values);
  const isWarning = (row: number) => Number(types[row] === 'Warning');
  const rows = [...new Set(reasons)]
    .map((reason) => reasons.indexOf(reason))
    .sort((a, b) => isWarning(b) - isWarning(a));
  const lines = rows.map((row) => ({
    text: shorten(`${reasons[row]} ${subjects[row] ?? ''}`, 40),
    note: verbatim(shorten(messages[row] ?? '', 84)),
  }));

  return {
    sentence: texts.events({ count: result.count }),
    about: kindTerms.Event(),
    closeUp: { name: 'annotated', lines: fitLines(lines).lines },
  };
}

/** What the object does, which its fields and columns only hint at. */
function* stateSteps(ref: Ref | undefined, read: Effect, story: StoryContext): Iterable<Draft> {
  const state = stateStep(ref ?? '', read, story);
  if (state?.closeUp !== undefined) yield { ...state, highlighted: [elementIdOf(ref ?? '')] };
}

function* stepsOf(read: Effect<'result'>, isMain: boolean, story: StoryContext): Iterable<Draft> {
  const result = read.data;
  const { command: effects } = story;
  const {
    request,
    objects: [first],
    columns,
  } = result;
  const { command, output = '' } = effectsOf(effects, 'kubectl.parsed').at(-1)?.data ?? {};
  if (command === undefined) return;
  if (first === undefined) {
    const about = request.namespace === '' ? undefined : texts.aboutNone(request);
    if (isMain)
      yield {
        sentence: texts.none(request),
        about,
        closeUp: { name: 'request', arrival: request.id },
      };
  } else if (columns.length > 0 && request.kind === 'Event') {
    yield eventTableStep(result);
  } else if (columns.length > 0) {
    yield tableStep(result, output === 'wide');
    // After a pipe, the example row may not be among those that the user sees.
    if (isMain && (result.count === 1 || otherPrograms(effects).length === 0))
      yield* stateSteps(refsIn(result)[exampleRow(result)], read, story);
  } else if (request.kind === 'Event') {
    const filter = otherPrograms(effects).flatMap(([, ...words]) => words);
    if (filter.length === 0 || filter.some((word) => /\bEvents\b/i.test(word)))
      return yield eventStep(result);

    const phrases = filter
      .flatMap((word) => word.split('"'))
      .filter((phrase) => /^[\w -]{5,}$/.test(phrase));
    const objects = result.objects.filter((event) => {
      const { reason, message } = event as Event;
      return phrases.some((phrase) => `${reason} ${message}`.includes(phrase));
    });
    if (objects.length > 0)
      yield { ...eventStep({ ...result, objects }), sentence: texts.matching() };
  } else if (isMain && (command === 'get' || command === 'describe')) {
    const template = output.replace(/^(yaml|json)$/, '');
    const filter = [template, ...otherPrograms(effects).flat()].join(' ').trim();
    const asked = [
      ...metadataSteps(first, filter.match(/[\w-]+/g) ?? []),
      ...askedSteps(first, filter),
    ];
    if (asked.length > 0) return yield* asked;
    if (template === '') yield* stateSteps(refsIn(result)[0], read, story);
    if (filter === '') yield* objectSteps(first);
  }
}

/** One result for all the reads of a kind, because kubectl reads page by page, or name by name. */
export function mergeResults(first: ApiResult, all: readonly ApiResult[]): ApiResult {
  return all.reduce((merged, next) => {
    const isAlike =
      next.request.kind === first.request.kind && next.columns.length === first.columns.length;
    const known = refsIn(merged);
    if (!isAlike || refsIn(next).every((ref) => known.includes(ref))) return merged;

    return {
      ...merged,
      count: merged.count + next.count,
      objects: [...merged.objects, ...next.objects],
      columns: merged.columns.map((column, at) => ({
        ...column,
        values: [...column.values, ...(next.columns[at]?.values ?? [])],
      })),
    };
  }, first);
}

/**
 * The steps that explain what a command's reads returned. The first read is the command's main
 * subject.
 */
export function* resultSteps(
  results: readonly Effect<'result'>[],
  story: StoryContext,
): Iterable<Draft> {
  const distinct = results.filter(
    (each) => results.find(({ data }) => data.request.kind === each.data.request.kind) === each,
  );

  const all = results.map(({ data }) => data);
  for (const result of distinct) {
    const data = mergeResults(result.data, all);
    const highlighted = refsIn(data).slice(0, 12).map(elementIdOf);
    for (const step of stepsOf({ ...result, data }, result === results[0], story))
      yield { highlighted, ...step, beat: 'response', arrows: [] };
  }
}
