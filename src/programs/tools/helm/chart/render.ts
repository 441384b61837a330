// Renders the templates of a chart and its subcharts.
import { ascending } from '#lib/order.ts';
import { ParseError } from '#lang/template/lexer.ts';
import { ExecError, Templates } from '#lang/template/template.ts';
import {
  CallError,
  dictOf,
  fromJson,
  func,
  isDict,
  isNil,
  withMethods,
  type Dict,
  type Funcs,
} from '#lang/template/values.ts';
import type { Host } from '#kernel/host.ts';
import { HelmError } from '../errors.ts';
import { baseName, type Files } from '../files.ts';
import { libraryFunctions } from '../functions/library.ts';
import type { Chart } from './chart.ts';
import {
  capabilitiesObject,
  chartObject,
  filesObject,
  plainFiles,
  type Capabilities,
} from './objects.ts';

export type LookupArguments = readonly [
  apiVersion: string,
  kind: string,
  namespace: string,
  name: string,
];

export interface RenderOptions {
  readonly release: {
    readonly name: string;
    readonly namespace: string;
    readonly revision: number;
    readonly isUpgrade: boolean;
  };
  readonly capabilities: Capabilities;
  /** Implements `lookup`. Without it, nothing is found. */
  readonly lookup?: (...args: LookupArguments) => unknown;
  /** For `helm lint`, a failed `required` or `fail` is reported here, and rendering continues. */
  readonly onRefusal?: (message: string) => void;
}

/** The chart's own message, from `required` or `fail`. */
class ChartRefusal extends CallError {}

interface TemplateFile {
  /** `shop/charts/db/templates/service.yaml` */
  readonly path: string;
  readonly text: string;
  readonly scope: Dict;
  readonly basePath: string;
}

/**
 * Returns each template's output by path. `values` are the computed values, and templates may
 * mutate them.
 */
export function render(host: Host, chart: Chart, values: Dict, options: RenderOptions): Files {
  const templates: Templates = new Templates(
    { ...libraryFunctions(host), ...helmFunctions(() => templates, options) },
    'zero',
  );
  const files: TemplateFile[] = [];
  const { name, namespace, revision, isUpgrade } = options.release;
  const shared = {
    Release: dictOf({
      Name: name,
      Namespace: namespace,
      Revision: BigInt(revision),
      IsUpgrade: isUpgrade,
      IsInstall: !isUpgrade,
      Service: 'Helm',
    }),
    Capabilities: capabilitiesObject(options.capabilities),
  };

  function collect(each: Chart, own: Dict, folder: string): Dict {
    const subcharts = each.subcharts.map((subchart) => {
      const inner = own.get(subchart.metadata.name);
      return [
        subchart.metadata.name,
        collect(
          subchart,
          isDict(inner) ? inner : new Map(),
          `${folder}/charts/${subchart.metadata.name}`,
        ),
      ] as const;
    });
    const scope = dictOf({
      ...shared,
      Values: withMethods(own, { AsMap: func([], () => own) }),
      Chart: chartObject(each, each === chart),
      Files: filesObject(plainFiles(each)),
      Subcharts: new Map(subcharts),
    });
    for (const [path, text] of each.files)
      if (path.startsWith('templates/') && (each.metadata.type !== 'library' || isPartial(path)))
        files.push({ path: `${folder}/${path}`, text, scope, basePath: `${folder}/templates` });
    return scope;
  }

  collect(chart, values, chart.metadata.name);
  // The deepest files come first, so that a parent's definitions replace those of its subcharts.
  files.sort(
    (a, b) => b.path.split('/').length - a.path.split('/').length || ascending(b.path, a.path),
  );

  try {
    for (const { path, text } of files) templates.add(path, text);
    const rendered = new Map<string, string>();
    for (const { path, scope, basePath } of files.filter((file) => !isPartial(file.path))) {
      scope.set('Template', dictOf({ Name: path, BasePath: basePath }));
      rendered.set(path, withoutNoValue(templates.execute(path, scope)));
    }

    return rendered;
  } catch (error) {
    if (error instanceof ParseError)
      throw new HelmError(`parse error at (${error.place}): ${error.problem}`);
    throw error instanceof ExecError ? new HelmError(explain(error)) : error;
  }
}

const isPartial = (path: string): boolean => baseName(path).startsWith('_');
const withoutNoValue = (text: string): string => text.replaceAll('<no value>', '');

function helmFunctions(templates: () => Templates, { lookup, onRefusal }: RenderOptions): Funcs {
  const refuse = (message: string): string => {
    if (onRefusal === undefined) throw new ChartRefusal(message);
    onRefusal(message);
    return '';
  };

  return {
    include: func(['string', 'any'], (name, data) => {
      if (!templates().has(name))
        throw new CallError(`template: no template "${name}" associated with template "gotpl"`);
      return templates().execute(name, data);
    }),
    tpl: func(['string', 'any'], (text, data) => {
      try {
        return withoutNoValue(templates().executeText('gotpl', text, data));
      } catch (error) {
        if (error instanceof ParseError)
          throw new CallError(`cannot parse template ${JSON.stringify(text)}: ${error.message}`);
        if (!(error instanceof ExecError)) throw error;
        throw new CallError(
          `error during tpl function execution for ${JSON.stringify(text)}: ${error.message}`,
          { cause: error },
        );
      }
    }),
    required: func(['string', 'any'], (message, value) =>
      isNil(value) || value === '' ? refuse(message) : value,
    ),
    fail: func(['string'], refuse),
    lookup: func(['string', 'string', 'string', 'string'], (...args) =>
      fromJson(lookup?.(...args) ?? {}, 'int64'),
    ),
  };
}

/**
 * Helm prints separate lines for each `include` that led to an error. Errors from other functions
 * keep Go's wording.
 */
function explain(error: ExecError): string {
  const chain: Error[] = [];
  for (let each: unknown = error; each instanceof Error; each = each.cause) chain.push(each);
  const last = chain.at(-1);
  if (last instanceof ChartRefusal) return `execution error at (${error.place}): ${last.message}`;
  if (
    chain.some(
      (each) => each instanceof ExecError && /^error calling (?!include)/.test(each.problem),
    )
  )
    return error.message;

  const steps = chain.map((each) =>
    each instanceof ExecError
      ? `${each.place}\n  ${each.doing}:\n    ${each.problem}`
      : each.message,
  );

  return steps.join(':\n');
}
