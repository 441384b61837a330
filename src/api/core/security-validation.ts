// Validates security contexts: user ids, seccomp and AppArmor profiles, privilege escalation.
import type {
  AppArmorProfile,
  SeccompProfile,
  SecurityContext,
  PodSpec,
} from '../generated/core-v1.ts';
import { checkOneOf, invalid, required, type FieldErrors } from '../validation/field-error.ts';
import { goStruct } from './go-dump.ts';
import { checkRelativePath } from './mount-validation.ts';
import { checkWindowsOptions } from './windows-validation.ts';

export function checkId(errors: FieldErrors, id: number | undefined, field: string): void {
  if (id !== undefined && (id < 0 || id > 2_147_483_647))
    errors.push(invalid(field, id, 'must be between 0 and 2147483647, inclusive'));
}

/** Validates the seccomp and AppArmor profiles of a pod or container. */
export function checkProfiles(
  errors: FieldErrors,
  {
    seccompProfile,
    appArmorProfile,
  }: { readonly seccompProfile?: SeccompProfile; readonly appArmorProfile?: AppArmorProfile },
  field: string,
): void {
  for (const [name, sort, profile] of [
    ['seccompProfile', 'seccomp', seccompProfile],
    ['appArmorProfile', 'AppArmor', appArmorProfile],
  ] as const) {
    if (
      profile !== undefined &&
      (profile.type !== 'RuntimeDefault' || profile.localhostProfile !== undefined)
    )
      checkProfile(errors, name, sort, profile, `${field}.${name}`);
  }
}

function checkProfile(
  errors: FieldErrors,
  name: string,
  sort: string,
  profile: SeccompProfile | AppArmorProfile,
  at: string,
): void {
  const profileTypes = ['Localhost', 'RuntimeDefault', 'Unconfined'];
  const { type, localhostProfile: path } = profile;
  if (!type) errors.push(required(`${at}.type`, `type is required when ${name} is set`));
  else checkOneOf(errors, type, `${at}.type`, profileTypes);
  if (type === 'Localhost') {
    if (path === undefined || (path === '' && sort === 'AppArmor'))
      errors.push(required(`${at}.localhostProfile`, `must be set when ${sort} type is Localhost`));
    else if (sort === 'seccomp') checkRelativePath(errors, path, `${at}.localhostProfile`);
    else if (path !== path.trim())
      errors.push(invalid(`${at}.localhostProfile`, path, 'must not be padded with whitespace'));
  } else if (path !== undefined && (sort === 'seccomp' || profileTypes.includes(type))) {
    errors.push({
      ...invalid(`${at}.localhostProfile`, path, `can only be set when ${sort} type is Localhost`),
      ...(sort === 'seccomp' ? { valueText: goStruct('Profile', profile) } : {}),
    });
  }
}

export function validateSecurityContext(
  errors: FieldErrors,
  context: SecurityContext,
  field: string,
  { hostUsers }: PodSpec,
): void {
  checkId(errors, context.runAsUser, `${field}.runAsUser`);
  checkId(errors, context.runAsGroup, `${field}.runAsGroup`);
  checkOneOf(errors, context.procMount, `${field}.procMount`, ['Default', 'Unmasked']);
  if (context.procMount === 'Unmasked' && hostUsers !== false)
    errors.push(
      invalid(`${field}.procMount`, 'Unmasked', '`hostUsers` must be false to use `Unmasked`'),
    );
  checkProfiles(errors, context, field);
  checkWindowsOptions(errors, context.windowsOptions, field);

  const addsAdmin = context.capabilities?.add?.includes('CAP_SYS_ADMIN') === true;
  if (context.allowPrivilegeEscalation === false && (context.privileged === true || addsAdmin))
    reportEscalation(errors, context, field, addsAdmin);
}

function reportEscalation(
  errors: FieldErrors,
  context: SecurityContext,
  field: string,
  addsAdmin: boolean,
): void {
  const refuse = (detail: string): void =>
    void errors.push({
      ...invalid(field, null, `cannot set \`allowPrivilegeEscalation\` to false and ${detail}`),
      valueText: goStruct('SecurityContext', context),
    });
  if (context.privileged === true) refuse('`privileged` to true');
  if (addsAdmin) refuse('`capabilities.Add` CAP_SYS_ADMIN');
}
