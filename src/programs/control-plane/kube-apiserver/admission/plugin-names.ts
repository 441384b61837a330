// The names of the v1.36 admission plugins, and which ones the flags enable.
import type { Flags } from '#client/flags.ts';
import { wordsOf } from '#client/settings/known.ts';
import { PlainError } from '#kernel/plain-error.ts';

export const pluginNames = {
  on: wordsOf(`
    NamespaceLifecycle LimitRanger ServiceAccount TaintNodesByCondition PodSecurity Priority DefaultTolerationSeconds DefaultStorageClass
    StorageObjectInUseProtection PodGroupProtection PersistentVolumeClaimResize RuntimeClass CertificateApproval CertificateSigning
    ClusterTrustBundleAttest CertificateSubjectRestriction DefaultIngressClass PodTopologyLabels PodGroupWorkloadExists
    NodeDeclaredFeatureValidator JobValidation PodResizeValidator MutatingAdmissionPolicy MutatingAdmissionWebhook
    ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota`),
  off: wordsOf(
    'AlwaysAdmit AlwaysPullImages DenyServiceExternalIPs NamespaceAutoProvision NodeRestriction PodNodeSelector',
  ),
  /** These are off by default too. */
  notSimulated: wordsOf(`
    AlwaysDeny EventRateLimit ExtendedResourceToleration ImagePolicyWebhook LimitPodHardAntiAffinityTopology NamespaceExists
    OwnerReferencesPermissionEnforcement PodTolerationRestriction`),
};

/** The reason each plugin cannot start without --admission-control-config-file. */
const needsFile = new Map([
  ['ImagePolicyWebhook', 'no config specified'],
  ['EventRateLimit', 'limits: Invalid value: null: must not be empty'],
]);

/** Throws the real server's errors. Adds the plugins that are not simulated to `gaps`. */
export function choosePlugins(flags: Flags, gaps: string[]): ReadonlySet<string> {
  const read = (flag: string): readonly string[] => {
    const unknown = flags
      .list(flag)
      .find((name) => !Object.values(pluginNames).flat().includes(name));
    if (unknown !== undefined) throw new PlainError(`${flag} plugin "${unknown}" is unknown`);
    return flags.list(flag);
  };

  const [enabled, disabled] = [read('enable-admission-plugins'), read('disable-admission-plugins')];
  const both = enabled.filter((name) => disabled.includes(name));
  if (both.length > 0)
    throw new PlainError(
      `[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`,
    );
  for (const name of enabled) {
    const problem =
      flags.get('admission-control-config-file') === undefined ? needsFile.get(name) : undefined;
    if (problem !== undefined)
      throw new PlainError(
        `failed to apply admission: couldn't init admission plugin "${name}": ${problem}`,
      );
    if (pluginNames.notSimulated.includes(name)) gaps.push(`the admission plugin ${name}`);
  }

  return new Set([...pluginNames.on.filter((name) => !disabled.includes(name)), ...enabled]);
}
