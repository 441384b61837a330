// Validates the Windows options of security contexts: user names, credential specs, and HostProcess
// containers.
import type { PodSpec, WindowsSecurityContextOptions } from '../generated/core-v1.ts';
import { isDns1123Subdomain } from '../meta/names.ts';
import { checkText, invalid, type FieldErrors } from '../validation/field-error.ts';

const isNetBiosName = (domain: string): boolean => /^(?!\.)[^\\/:*?"<>|]{1,15}$/.test(domain);
const isDnsName = (domain: string): boolean =>
  domain.split('.').every((label) => /^(?!-)[a-z\d-]{1,63}(?<!-)$/i.test(label));

/** A name is `USER` or `DOMAIN\USER`. */
function isUserName(name: string): readonly string[] {
  const [user = '', domain, more] = name.split('\\').reverse();
  if (name === '') return ['runAsUserName cannot be an empty string'];
  if (/[\x00-\x1f\x7f]/.test(name)) return ['runAsUserName cannot contain control characters'];
  if (more !== undefined) return ['runAsUserName cannot contain more than one backslash'];

  const problems = {
    'Domain length must be under 256 characters': domain !== undefined && domain.length >= 256,
    "Domain doesn't match the NetBios nor the DNS format":
      domain !== undefined && !isNetBiosName(domain) && !isDnsName(domain),
    'User cannot be empty': user === '',
    'User length must not be longer than 104 characters': user.length > 104,
    'User cannot contain only periods or spaces': /^[. ]+$/.test(user),
    'User cannot contain the following characters: "/\\:;|=,+*?<>@[]': /["/:;|=,+*?<>@[\]]/.test(
      user,
    ),
  };

  return Object.entries(problems).flatMap(([text, applies]) =>
    applies ? [`runAsUserName's ${text}`] : [],
  );
}

export function checkWindowsOptions(
  errors: FieldErrors,
  options: WindowsSecurityContextOptions | undefined,
  field: string,
): void {
  if (options === undefined) return;

  const {
    gmsaCredentialSpecName: specName,
    gmsaCredentialSpec: spec,
    runAsUserName: user,
  } = options;
  const at = `${field}.windowsOptions`;
  if (specName !== undefined)
    checkText(errors, specName, `${at}.gmsaCredentialSpecName`, isDns1123Subdomain);
  if (spec === '')
    errors.push(
      invalid(`${at}.gmsaCredentialSpec`, spec, 'gmsaCredentialSpec cannot be an empty string'),
    );
  if (user !== undefined) checkText(errors, user, `${at}.runAsUserName`, isUserName);
}

const hostProcessOf = (owner: {
  readonly securityContext?: { readonly windowsOptions?: WindowsSecurityContextOptions };
}) => owner.securityContext?.windowsOptions?.hostProcess;

/** Either all containers are HostProcess containers on the host network, or none is. */
export function checkHostProcesses(errors: FieldErrors, spec: PodSpec, field: string): void {
  const ofPod = hostProcessOf(spec);
  let [hasHostProcess, hasOther] = [false, false];
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const)
    spec[list]?.forEach((container, index) => {
      const own = hostProcessOf(container) ?? ofPod;
      if (ofPod !== undefined && own !== ofPod) {
        const at = `${field}.${list}[${index}].securityContext.windowsOptions.hostProcess`;
        errors.push(
          invalid(
            at,
            own,
            `pod hostProcess value must be identical if both are specified, was ${ofPod}`,
          ),
        );
      }

      if (own === true) hasHostProcess = true;
      else hasOther = true;
    });
  if (!hasHostProcess) return;
  if (hasOther)
    errors.push(
      invalid(
        field,
        '',
        'If pod contains any hostProcess containers then all containers must be HostProcess containers',
      ),
    );
  if (spec.hostNetwork !== true)
    errors.push(
      invalid(
        `${field}.hostNetwork`,
        false,
        'hostNetwork must be true if pod contains any hostProcess containers',
      ),
    );
}
