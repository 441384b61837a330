// addon-manager: the provider's program that installs a managed cluster's system pods, and later
// any add-ons that the user requests.
import { isNotFound } from '#client/api-error.ts';
import { attempt, connect } from '#client/cloud-controller.ts';
import { parseFlags } from '#client/flags.ts';
import type { Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { providers, type ProviderId } from '#programs/cloud/provider/providers.ts';
import type { AddonOptions } from '#programs/tools/kubeadm/addon-object.ts';
import { CloudClient } from '#wire/cloud.ts';
import { cloudObjects } from './addons.ts';
import { addonOptionsPath } from './machines.ts';

export const addonManager: Program = {
  name: 'addon-manager',
  *main(host, args) {
    const client = connect(host, parseFlags(args), 'addon-manager');
    const cloud = new CloudClient(host);
    const options = host.disk.read(addonOptionsPath) as AddonOptions;
    let installed: string | undefined;

    function* install(): Task<void> {
      const { provider, addons } = yield* cloud.call('Describe', {});
      if (installed === addons.join()) return;
      for (const { ref, namespace, object } of cloudObjects(
        providers[provider as ProviderId],
        options,
        addons,
      )) {
        try {
          yield* client.get(ref, namespace, object.metadata.name);
        } catch (error) {
          if (!isNotFound(error)) throw error;
          yield* client.create(ref, namespace, object);
        }
      }

      installed = addons.join();
    }

    for (;;) {
      const problem = yield* attempt(install());
      if (problem !== undefined) host.output.error(`${problem}\n`);
      yield* host.clock.sleep(problem === undefined ? 10_000 : 500);
    }
  },
};
