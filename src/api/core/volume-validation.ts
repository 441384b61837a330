// Validates pod volumes and PersistentVolumes: their names, their sources, and the paths inside
// them.
import type {
  DownwardAPIVolumeFile,
  HostPathVolumeSource,
  KeyToPath,
  ProjectedVolumeSource,
  Volume,
} from '../generated/core-v1.ts';
import { isDns1123Label, isDns1123Subdomain } from '../meta/names.ts';
import { quantityOf } from '../meta/quantity.ts';
import {
  checkOneOf,
  checkText,
  duplicate,
  forbidden,
  invalid,
  required,
  tooLong,
  type FieldErrors,
} from '../validation/field-error.ts';
import { checkFieldRef, checkResourceRef } from './env-validation.ts';
import { checkBacksteps, checkRelativePath } from './mount-validation.ts';
import { validateClaimSpec } from './persistent-volume-claim.ts';
import { volumeSourceNames } from './pod-defaults.ts';

/** Returns the valid volumes by name, for validating mounts. */
export function validateVolumes(
  errors: FieldErrors,
  volumes: readonly Volume[] | undefined,
  field: string,
): ReadonlyMap<string, Volume> {
  const known = new Map<string, Volume>();
  volumes?.forEach((volume, index) => {
    const at = `${field}[${index}]`;
    const before = errors.length;
    validateVolumeSource(errors, volume, at);
    if (!volume.name) errors.push(required(`${at}.name`));
    else checkText(errors, volume.name, `${at}.name`, isDns1123Label);
    if (known.has(volume.name)) errors.push(duplicate(`${at}.name`, volume.name));
    if (errors.length === before) known.set(volume.name, volume);
  });

  return known;
}

/** The required fields of each source. */
const requiredFields: Readonly<Record<string, string>> = {
  hostPath: 'path',
  gitRepo: 'repository',
  gcePersistentDisk: 'pdName',
  awsElasticBlockStore: 'volumeID',
  secret: 'secretName',
  nfs: 'server path',
  iscsi: 'targetPortal iqn',
  glusterfs: 'endpoints path',
  persistentVolumeClaim: 'claimName',
  rbd: 'monitors image',
  cinder: 'volumeID',
  cephfs: 'monitors',
  quobyte: 'registry volume',
  fc: '',
  flexVolume: 'driver',
  configMap: 'name',
  azureFile: 'secretName shareName',
  vsphereVolume: 'volumePath',
  photonPersistentDisk: 'pdID',
  portworxVolume: 'volumeID',
  azureDisk: 'diskName diskURI',
  storageos: 'volumeName',
  scaleIO: 'gateway system volumeName',
  csi: 'driver',
  image: 'reference',
  local: 'path',
};

/** `sources` are the ones that are set, in upstream's validation order. */
export function checkSources(
  errors: FieldErrors,
  sources: readonly string[],
  holder: object,
  field: string,
): void {
  const [first, ...others] = sources;
  if (first === undefined) errors.push(required(field, 'must specify a volume type'));
  else {
    const source =
      (holder as Readonly<Record<string, Readonly<Record<string, unknown>>>>)[first] ?? {};
    const at = `${field}.${first === 'gcePersistentDisk' ? 'persistentDisk' : first}`;
    for (const part of (requiredFields[first] ?? '').split(' '))
      if (part !== '' && (source[part] === undefined || source[part] === ''))
        errors.push(required(`${at}.${part}`));
    if (first === 'hostPath' || first === 'local')
      checkHostPath(errors, source as unknown as HostPathVolumeSource, at);
    else if (first === 'nfs' && !String(source['path'] ?? '').startsWith('/'))
      errors.push(invalid(`${at}.path`, source['path'] ?? '', 'must be an absolute path'));
    else if (first === 'csi') {
      checkDriver(errors, String(source['driver'] ?? ''), `${at}.driver`);

      const secret = source['nodePublishSecretRef'] as { readonly name?: string } | undefined;
      if (secret !== undefined && !secret.name && !('volumeHandle' in source))
        errors.push(required(`${at}.nodePublishSecretRef.name`));
    }
  }

  for (const name of others)
    errors.push(forbidden(`${field}.${name}`, 'may not specify more than 1 volume type'));
}

function checkHostPath(
  errors: FieldErrors,
  { path, type }: HostPathVolumeSource,
  field: string,
): void {
  if (!path) return;
  checkBacksteps(errors, path, `${field}.path`);
  checkOneOf(errors, type, `${field}.type`, [
    '',
    'BlockDevice',
    'CharDevice',
    'Directory',
    'DirectoryOrCreate',
    'File',
    'FileOrCreate',
    'Socket',
  ]);
}

export function checkDriver(errors: FieldErrors, driver: string, field: string): void {
  if (driver.length > 63) errors.push(tooLong(field, 63));
  for (const problem of isDns1123Subdomain(driver.toLowerCase()))
    errors.push(invalid(field, driver, problem));
}

function validateVolumeSource(errors: FieldErrors, volume: Volume, field: string): void {
  const { secret, configMap, emptyDir, downwardAPI, projected, ephemeral, hostPath } = volume;
  const names = volumeSourceNames.filter((name) => volume[name] !== undefined);
  // Fast path for the common sources.
  const isPlain =
    names.length === 1 && Boolean(emptyDir ?? projected ?? configMap?.name ?? hostPath?.path);
  if (!isPlain) checkSources(errors, names, volume, field);
  else if (hostPath !== undefined) checkHostPath(errors, hostPath, `${field}.hostPath`);
  for (const [name, source] of [
    ['secret', secret],
    ['configMap', configMap],
  ] as const) {
    if (source === undefined) continue;
    checkMode(errors, source.defaultMode, `${field}.${name}.defaultMode`);
    checkItems(errors, source.items, `${field}.${name}.items`);
  }

  if (emptyDir?.sizeLimit !== undefined && quantityOf(emptyDir.sizeLimit).nanos < 0n)
    errors.push(
      forbidden(`${field}.emptyDir.sizeLimit`, 'SizeLimit field must be a valid resource quantity'),
    );
  if (downwardAPI !== undefined) checkDownward(errors, downwardAPI, `${field}.downwardAPI`);
  if (projected !== undefined) checkProjected(errors, projected, `${field}.projected`);
  if (ephemeral !== undefined && names[0] === 'ephemeral')
    checkClaimTemplate(
      errors,
      ephemeral.volumeClaimTemplate,
      `${field}.ephemeral.volumeClaimTemplate`,
    );
}

function checkDownward(
  errors: FieldErrors,
  { defaultMode, items }: NonNullable<Volume['downwardAPI']>,
  field: string,
): void {
  checkMode(errors, defaultMode, `${field}.defaultMode`);
  checkFiles(errors, items, field);
}

function checkClaimTemplate(
  errors: FieldErrors,
  template: NonNullable<Volume['ephemeral']>['volumeClaimTemplate'] | undefined,
  field: string,
): void {
  if (template === undefined) errors.push(required(field));
  else validateClaimSpec(errors, template.spec ?? {}, `${field}.spec`);
}

function checkMode(errors: FieldErrors, mode: number | undefined, field: string): void {
  if (mode !== undefined && (mode < 0 || mode > 0o777))
    errors.push(
      invalid(field, mode, 'must be a number between 0 and 0777 (octal), both inclusive'),
    );
}

function checkPath(errors: FieldErrors, path: string, field: string): void {
  if (!path) errors.push(required(field));
  checkRelativePath(errors, path, field);
  if (path.startsWith('..') && path !== '..' && !path.startsWith('../'))
    errors.push(invalid(field, path, "must not start with '..'"));
}

function checkItems(
  errors: FieldErrors,
  items: readonly KeyToPath[] | undefined,
  field: string,
): void {
  items?.forEach(({ key, path, mode }, index) => {
    if (!key) errors.push(required(`${field}[${index}].key`));
    checkPath(errors, path, `${field}[${index}].path`);
    checkMode(errors, mode, `${field}[${index}].mode`);
  });
}

/** All items are reported under one path, as the real server does. */
function checkFiles(
  errors: FieldErrors,
  items: readonly DownwardAPIVolumeFile[] | undefined,
  field: string,
): void {
  for (const { path, fieldRef, resourceFieldRef, mode } of items ?? []) {
    checkPath(errors, path, `${field}.path`);
    if (fieldRef !== undefined)
      checkFieldRef(errors, fieldRef, `${field}.fieldRef`, [
        'metadata.annotations',
        'metadata.labels',
        'metadata.name',
        'metadata.namespace',
        'metadata.uid',
      ]);
    if (fieldRef === undefined || resourceFieldRef !== undefined)
      checkFileOfResource(errors, resourceFieldRef, fieldRef !== undefined, field);
    checkMode(errors, mode, `${field}.mode`);
  }
}

function checkFileOfResource(
  errors: FieldErrors,
  ref: DownwardAPIVolumeFile['resourceFieldRef'],
  isBoth: boolean,
  field: string,
): void {
  if (isBoth)
    errors.push(
      invalid(
        field,
        'resource',
        'fieldRef and resourceFieldRef can not be specified simultaneously',
      ),
    );
  else if (ref !== undefined) checkResourceRef(errors, ref, `${field}.resourceFieldRef`, true);
  else errors.push(required(field, 'one of fieldRef and resourceFieldRef is required'));
}

function reportInvalidExpiration(errors: FieldErrors, seconds: number, field: string): void {
  errors.push(
    invalid(
      field,
      seconds,
      `may not specify a duration ${seconds < 600 ? 'less than 10 minutes' : 'larger than 2^32 seconds'}`,
    ),
  );
}

function checkProjected(
  errors: FieldErrors,
  { defaultMode, sources }: ProjectedVolumeSource,
  field: string,
): void {
  checkMode(errors, defaultMode, `${field}.defaultMode`);

  const paths = new Set<string>();
  sources?.forEach((source, index) => {
    const at = `${field}.sources[${index}]`;
    const { secret, configMap, downwardAPI, serviceAccountToken: token } = source;
    const checkTwice = (path: string, sourceName: string): void => {
      if (path && paths.has(path))
        errors.push(invalid(field, sourceName, 'conflicting duplicate paths'));
      paths.add(path);
    };

    for (const [name, from] of [
      ['secret', secret],
      ['configMap', configMap],
    ] as const) {
      if (from === undefined) continue;
      if (!from.name) errors.push(required(`${at}.${name}.name`));
      checkItems(errors, from.items, `${at}.${name}.items`);
      for (const { path } of from.items ?? []) checkTwice(path, from.name ?? '');
    }

    checkFiles(errors, downwardAPI?.items, `${at}.downwardAPI`);
    for (const { path } of downwardAPI?.items ?? []) checkTwice(path, path);
    if (token !== undefined) {
      const seconds = token.expirationSeconds ?? 0;
      if (seconds < 600 || seconds > 2 ** 32)
        reportInvalidExpiration(errors, seconds, `${at}.serviceAccountToken.expirationSeconds`);
      checkPath(errors, token.path, `${field}.path`);
    }

    if (Object.keys(source).length > 1)
      errors.push(forbidden(at, 'may not specify more than 1 volume type per source'));
  });
}
