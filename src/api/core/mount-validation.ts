// Validates a container's volume mounts and devices.
import type {
  Container,
  EphemeralContainer,
  VolumeMount,
  PodSpec,
  Volume,
} from '../generated/core-v1.ts';
import {
  checkOneOf,
  forbidden,
  invalid,
  notFound,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';

/** The parts of the pod that container validation needs. */
export interface PodFacts {
  /** The valid volumes. A mount of an invalid volume counts as not found. */
  readonly volumes: ReadonlyMap<string, Volume>;
  readonly spec: PodSpec;
}

export function checkBacksteps(errors: FieldErrors, path: string, field: string): void {
  if (path.split('/').includes('..')) errors.push(invalid(field, path, "must not contain '..'"));
}

/** The path must be relative and must not contain `..`. */
export function checkRelativePath(errors: FieldErrors, path: string, field: string): void {
  if (path.startsWith('/')) errors.push(invalid(field, path, 'must be a relative path'));
  checkBacksteps(errors, path, field);
}

export function validateMounts(
  errors: FieldErrors,
  container: Container | EphemeralContainer,
  field: string,
  { volumes }: PodFacts,
): void {
  const { volumeMounts: mounts = [], volumeDevices: devices = [] } = container;
  const paths = new Set<string>();
  mounts.forEach((mount, index) => {
    const at = `${field}.volumeMounts[${index}]`;
    const { name, mountPath } = mount;
    if (!name) errors.push(required(`${at}.name`));
    if (!volumes.has(name)) errors.push(notFound(`${at}.name`, name));
    if (!mountPath) errors.push(required(`${at}.mountPath`));
    if (paths.has(mountPath)) errors.push(invalid(`${at}.mountPath`, mountPath, 'must be unique'));
    paths.add(mountPath);
    devices.forEach((device) => {
      if (device.name === name)
        errors.push(invalid(`${at}.name`, name, 'must not already exist in volumeDevices'));
      if (device.devicePath === mountPath)
        errors.push(
          invalid(
            `${at}.mountPath`,
            mountPath,
            'must not already exist as a path in volumeDevices',
          ),
        );
    });
    if (
      mount.subPath ||
      mount.subPathExpr ||
      mount.mountPropagation !== undefined ||
      mount.recursiveReadOnly !== undefined
    )
      checkMountOptions(errors, mount, container, `${field}.volumeMounts`, at);
  });
  if (devices.length > 0) validateDevices(errors, container, `${field}.volumeDevices`, volumes);
}

/** Most of these errors are reported on the whole list, as the real server does. */
function checkMountOptions(
  errors: FieldErrors,
  mount: VolumeMount,
  { securityContext }: Container | EphemeralContainer,
  list: string,
  at: string,
): void {
  const {
    subPath,
    subPathExpr,
    mountPropagation: propagation,
    recursiveReadOnly: recursive,
  } = mount;
  if (subPath) checkRelativePath(errors, subPath, `${list}.subPath`);
  if (subPathExpr) {
    if (subPath)
      errors.push(
        invalid(`${at}.subPathExpr`, subPathExpr, 'subPathExpr and subPath are mutually exclusive'),
      );
    checkRelativePath(errors, subPathExpr, `${list}.subPathExpr`);
  }

  checkOneOf(errors, propagation, `${list}.mountPropagation`, [
    'Bidirectional',
    'HostToContainer',
    'None',
  ]);
  if (propagation === 'Bidirectional' && securityContext?.privileged !== true)
    errors.push(
      forbidden(
        `${list}.mountPropagation`,
        'Bidirectional mount propagation is available only to privileged containers',
      ),
    );
  checkOneOf(errors, recursive, `${list}.recursiveReadOnly`, ['Disabled', 'Enabled', 'IfPossible']);
  if (recursive !== 'Enabled' && recursive !== 'IfPossible') return;
  if (mount.readOnly !== true)
    errors.push(
      forbidden(`${list}.recursiveReadOnly`, 'may only be specified when readOnly is true'),
    );
  if (propagation !== undefined && propagation !== 'None')
    errors.push(
      forbidden(
        `${list}.recursiveReadOnly`,
        'may only be specified when mountPropagation is None or not specified',
      ),
    );
}

function validateDevices(
  errors: FieldErrors,
  { volumeDevices: devices = [], volumeMounts: mounts = [] }: Container | EphemeralContainer,
  field: string,
  volumes: PodFacts['volumes'],
): void {
  devices.forEach(({ name, devicePath: path }, index) => {
    const at = `${field}[${index}]`;
    const before = devices.slice(0, index);
    const volume = volumes.get(name);
    if (!name) errors.push(required(`${at}.name`));
    else if (before.some((each) => each.name === name))
      errors.push(invalid(`${at}.name`, name, 'must be unique'));
    if (volume === undefined) errors.push(notFound(`${at}.name`, name));
    else if (volume.persistentVolumeClaim === undefined && volume.ephemeral === undefined)
      errors.push(
        invalid(
          `${at}.name`,
          name,
          'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
        ),
      );
    if (!path) errors.push(required(`${at}.devicePath`));
    if (before.some((each) => each.devicePath === path))
      errors.push(invalid(`${at}.devicePath`, path, 'must be unique'));
    if (path.split('/').includes('..'))
      errors.push(invalid(`${at}.devicePath`, path, "can not contain backsteps ('..')"));
    if (mounts.some((each) => each.name === name))
      errors.push(invalid(`${at}.name`, name, 'must not already exist in volumeMounts'));
    if (mounts.some((each) => each.mountPath === path))
      errors.push(
        invalid(`${at}.devicePath`, path, 'must not already exist as a path in volumeMounts'),
      );
  });
}
