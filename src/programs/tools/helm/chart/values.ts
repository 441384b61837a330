// Determines which subcharts are enabled, and merges the user's values into each chart's defaults.
import { deepCopy, isDict, isNil, type Dict, type Value } from '#lang/template/values.ts';
import { HelmError } from '../errors.ts';
import type { Chart, Dependency } from './chart.ts';
import { overlay } from './values-file.ts';

const dictAt = (values: Dict, key: string): Dict => {
  const found = values.get(key);
  return isDict(found) ? found : new Map();
};

/** An explicit null removes the default. A null default is ignored. */
function withDefaults(given: Dict, defaults: Dict): Dict {
  const result = deepCopy(given);
  for (const [key, fallback] of defaults) {
    const value = given.get(key);
    if (value === null && fallback !== null) result.delete(key);
    else if (isDict(fallback) && (value === undefined || isDict(value)))
      result.set(key, withDefaults(dictAt(given, key), fallback));
    else if (value === undefined && fallback !== null) result.set(key, deepCopy(fallback));
  }

  return result;
}

/**
 * The values that the templates see. A subchart's values are under its name, and include its
 * parents' globals.
 */
export function computeValues(chart: Chart, given: Dict): Dict {
  const values = withDefaults(given, chart.values);
  for (const subchart of chart.subcharts) {
    const { name } = subchart.metadata;
    if (!isNil(values.get(name)) && !isDict(values.get(name)))
      throw new HelmError(`type mismatch on ${name}`);

    // In Helm 4.2 a parent's null reaches the subchart only if the user gives that subchart some
    // value.
    const own = given.has(name)
      ? overlay(dictAt(chart.values, name), dictAt(given, name))
      : dictAt(values, name);
    own.set('global', overlay(dictAt(own, 'global'), dictAt(values, 'global')));
    values.set(name, computeValues(subchart, own));
  }

  return values;
}

const valueAt = (values: Dict, path: string): Value =>
  path
    .split('.')
    .reduce<Value>((value, key) => (isDict(value) ? value.get(key) : undefined), values);

/**
 * The first condition that is set wins. Otherwise, a true tag enables the subchart, and a false tag
 * disables it.
 */
function isEnabled(
  { condition = '', tags = [] }: Dependency,
  values: Dict,
  allTags: Dict,
): boolean {
  const decision = condition
    .split(',')
    .map((path) => valueAt(values, path.trim()))
    .find((value) => typeof value === 'boolean');
  const marks = tags.map((tag) => allTags.get(tag));
  return decision ?? (marks.includes(true) || !marks.includes(false));
}

/** Applies each subchart's alias. A subchart that is listed twice appears twice. */
function withAliases(chart: Chart): Chart {
  const listed = chart.metadata.dependencies ?? [];
  const subcharts = chart.subcharts.map(withAliases).flatMap((subchart) => {
    const uses = listed.filter(({ name }) => name === subchart.metadata.name);
    return uses.length === 0
      ? subchart
      : uses.map(({ name, alias = name }) => ({
          ...subchart,
          metadata: { ...subchart.metadata, name: alias },
        }));
  });

  return { ...chart, subcharts };
}

function withoutDisabled(chart: Chart, values: Dict, tags: Dict): Chart {
  const subcharts = chart.subcharts.flatMap((subchart) => {
    const dependency = chart.metadata.dependencies?.find(
      ({ name, alias = name }) => alias === subchart.metadata.name,
    );
    if (dependency !== undefined && !isEnabled(dependency, values, tags)) return [];
    return withoutDisabled(subchart, dictAt(values, subchart.metadata.name), tags);
  });

  return withImports({ ...chart, subcharts });
}

/** `import-values` copies a subchart's values to the parent, whose own values take precedence. */
function withImports(chart: Chart): Chart {
  let { values } = chart;
  for (const { name, alias = name, 'import-values': imports = [] } of chart.metadata.dependencies ??
    []) {
    for (const each of imports) {
      const { child, parent } =
        typeof each === 'string' ? { child: `exports.${each}`, parent: '.' } : each;
      const found = valueAt(
        overlay(computeValues(chart, new Map()), chart.values),
        `${alias}.${child}`,
      );
      const keys = parent.split('.').filter((key) => key !== '');
      if (isDict(found))
        values = overlay(
          keys.reduceRight<Dict>((inner, key) => new Map([[key, inner]]), found),
          values,
        );
    }
  }

  return { ...chart, values };
}

/** The chart as it is installed with these values. */
export function resolveSubcharts(chart: Chart, given: Dict): Chart {
  const missing =
    chart.metadata.dependencies?.filter(
      ({ name }) => !chart.subcharts.some((each) => each.metadata.name === name),
    ) ?? [];
  if (missing.length > 0)
    throw new HelmError(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.map(({ name }) => name).join(', ')}`,
    );

  const aliased = withAliases(chart);
  const values = computeValues(aliased, given);
  return withoutDisabled(aliased, values, dictAt(values, 'tags'));
}
