// The built-in objects available to a template besides `.Values`: `.Chart`, `.Files` and
// `.Capabilities`.
import {
  dictOf,
  fromJson,
  func,
  Struct,
  withMethods,
  type Dict,
  type Value,
} from '#lang/template/values.ts';
import { baseName, globMatcher, toBase64, type Files } from '../files.ts';
import { toYaml } from '../functions/formats.ts';
import { parseVersion } from '../semver.ts';
import type { Chart } from './chart.ts';

export const helmVersion = 'v4.2.0';

export interface Capabilities {
  readonly kubeVersion: string;
  /** `apps/v1`, and from a real server also `apps/v1/Deployment`. */
  readonly apiVersions: readonly string[];
}

export function capabilitiesObject({ kubeVersion, apiVersions }: Capabilities): Struct {
  const [Major, Minor] = parseVersion(kubeVersion)?.numbers.map(String) ?? [];
  const build = `{${helmVersion}  clean }`;
  // Some charts distinguish Helm 3 and later from Helm 2 by the format of this text.
  return new Struct(
    '*common.Capabilities',
    `{${kubeVersion} [${apiVersions.join(' ')}] ${build}}`,
    {
      KubeVersion: new Struct('common.KubeVersion', kubeVersion, {
        Version: kubeVersion,
        GitVersion: kubeVersion,
        Major,
        Minor,
      }),
      APIVersions: withMethods([...apiVersions], {
        Has: func(['string'], (name) => apiVersions.includes(name)),
      }),
      HelmVersion: new Struct('version.BuildInfo', build, { Version: helmVersion }),
    },
  );
}

export function chartObject({ metadata }: Chart, isRoot: boolean): Dict {
  const {
    name,
    version,
    apiVersion,
    appVersion = '',
    description = '',
    home = '',
    icon = '',
    kubeVersion = '',
    type = '',
  } = metadata;

  return dictOf({
    Name: name,
    Version: version,
    APIVersion: apiVersion,
    AppVersion: appVersion,
    Description: description,
    Home: home,
    Icon: icon,
    KubeVersion: kubeVersion,
    Type: type,
    IsRoot: isRoot,
    Deprecated: metadata.deprecated === true,
    Keywords: metadata.keywords ?? [],
    Sources: metadata.sources ?? [],
    Annotations: fromJson(metadata.annotations ?? {}, 'float64'),
    Maintainers: (metadata.maintainers ?? []).map((each) =>
      dictOf({ Name: each.name ?? '', Email: each.email ?? '', URL: each.url ?? '' }),
    ),
    Dependencies: (metadata.dependencies ?? []).map((each) =>
      dictOf({
        Name: each.alias ?? each.name,
        Version: each.version ?? '',
        Repository: each.repository,
      }),
    ),
  });
}

/** The files that have no special meaning to Helm. */
export const plainFiles = ({ files }: Chart): Files =>
  new Map(
    [...files].filter(
      ([path]) =>
        !/^(templates\/|charts\/|(Chart\.(yaml|lock)|values\.(yaml|schema\.json))$)/.test(path),
    ),
  );

export function filesObject(files: Files): Dict {
  const get = func(['string'], (path) => files.get(path) ?? '');
  const asData = (encode: (text: string) => string) =>
    func([], () =>
      toYaml(new Map([...files].map(([path, text]) => [baseName(path), encode(text)]))),
    );

  return withMethods(new Map<string, Value>(files), {
    Get: get,
    GetBytes: get,
    Lines: func(['string'], (path) => files.get(path)?.replace(/\n$/, '').split('\n') ?? []),
    Glob: func(['string'], (glob) => {
      const matches = globMatcher(glob);
      return filesObject(new Map([...files].filter(([path]) => matches(path))));
    }),
    AsConfig: asData((text) => text),
    AsSecrets: asData(toBase64),
  });
}
