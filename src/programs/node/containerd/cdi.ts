// The Container Device Interface: a device's driver describes in a file how the runtime must edit a
// container that gets the device.
import * as v from 'valibot';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import type { Disk } from '#kernel/host.ts';
import type { ContainerConfig } from '#wire/node/cri.ts';
import { RpcFailure } from './rpc-failure.ts';

const specSchema = v.object({
  kind: v.string(),
  devices: v.array(
    v.object({
      name: v.string(),
      containerEdits: v.object({ env: v.optional(v.array(v.string()), []) }),
    }),
  ),
});

/**
 * Adds the environment variables of the container's devices. Throws RpcFailure if one of the
 * devices has no spec file.
 */
export function injectDevices(disk: Disk, config: ContainerConfig): ContainerConfig {
  if (config.cdiDevices === undefined) return config;

  const known = new Map<string, readonly string[]>();
  for (const path of [...disk.list('/etc/cdi'), ...disk.list('/var/run/cdi')]) {
    const { success, output } = v.safeParse(
      specSchema,
      tryParseYaml(disk.readText(path) ?? '').value,
    );
    if (success)
      for (const { name, containerEdits } of output.devices)
        known.set(`${output.kind}=${name}`, containerEdits.env);
  }

  const missing = config.cdiDevices.filter((id) => !known.has(id));
  if (missing.length > 0)
    throw new RpcFailure(
      'Unknown',
      `CDI device injection failed: unresolvable CDI devices ${missing.join(', ')}`,
    );

  const added = config.cdiDevices
    .flatMap((id) => known.get(id) ?? [])
    .map((pair) => pair.split('='));

  return {
    ...config,
    env: [
      ...config.env,
      ...added.map(([name = '', ...value]) => ({ name, value: value.join('=') })),
    ],
  };
}
