// Copies a new pod's deprecated AppArmor annotations into the fields that replaced them.
import type { AppArmorProfile, Container, Pod } from '../generated/core-v1.ts';
import { mapField, mapSame } from '../kind.ts';
import { sameJson } from '#lib/equality.ts';
import { appArmorPrefix } from '../meta/well-known.ts';

export const appArmorAdvice = 'deprecated since v1.30; use the "appArmorProfile" field instead';

function profileOf(annotation = ''): AppArmorProfile | undefined {
  if (annotation === 'runtime/default') return { type: 'RuntimeDefault' };
  if (annotation === 'unconfined') return { type: 'Unconfined' };

  const localhostProfile = /^localhost\/(\S(.*\S)?)$/.exec(annotation)?.[1];
  return localhostProfile === undefined ? undefined : { type: 'Localhost', localhostProfile };
}

export function withAppArmorFields(pod: Pod, warn?: (text: string) => void): Pod {
  const { annotations } = pod.metadata;
  if (annotations === undefined || pod.spec.os?.name === 'windows') return pod;

  const withField = (container: Container): Container => {
    const key = appArmorPrefix + container.name;
    const appArmorProfile = profileOf(annotations[key]);
    if (appArmorProfile === undefined || container.securityContext?.appArmorProfile !== undefined)
      return container;
    if (sameJson(appArmorProfile, pod.spec.securityContext?.appArmorProfile)) return container;
    warn?.(`metadata.annotations[${key}]: ${appArmorAdvice}`);
    return { ...container, securityContext: { ...container.securityContext, appArmorProfile } };
  };

  const withFields = (containers: readonly Container[]): readonly Container[] =>
    mapSame(containers, withField);

  return mapField(pod, 'spec', (spec) =>
    mapField(mapField(spec, 'initContainers', withFields), 'containers', withFields),
  );
}
