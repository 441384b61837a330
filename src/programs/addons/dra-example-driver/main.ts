// dra-example-kubeletplugin: publishes the node's mock GPUs in a ResourceSlice, and prepares a
// claim by writing a CDI file.
import type { Device, ResourceClaim, ResourceSlice } from '#api/generated/resource-v1.ts';
import { sameJson } from '#lib/equality.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { isRequestError } from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { runController } from '#client/controller.ts';
import { startInformer } from '#client/informer.ts';
import { klog } from '#client/klog.ts';
import { loadInClusterConfig } from '#client/kubeconfig.ts';
import { refs } from '#client/resources.ts';
import { createApiClient } from '#client/rest-client.ts';
import { createWorkQueue } from '#client/work-queue.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import {
  type CdiSpec,
  type ClaimReference,
  DeviceError,
  type DraPlugin,
  pluginRegistry,
  servePlugin,
} from '#wire/node/dra.ts';
import { serveHttp } from '#wire/http/http-server.ts';
import { computeVariables, describeGpu, driverName } from './gpus.ts';

const cdiKind = `k8s.${driverName}/gpu`;
const maxGpus = 128;

export const draExampleDriver: Program = {
  name: 'images/dra-example-kubeletplugin',
  *main(host) {
    const { env, tasks } = host;
    const node = env['NODE_NAME'];
    if (node === undefined) {
      host.output.error('Error: Required flag "node-name" not set\n');
      return 1;
    }

    host.usage.memoryBytes = 14 << 20;

    const terminate = host.signals.catchTerminate();
    const { server, tls, tokenFile } = loadInClusterConfig(host);
    const client = createApiClient(host, {
      server,
      tls,
      tokenFile,
      userAgent: 'dra-example-kubeletplugin',
    });
    const gpus = Array.from(
      { length: Math.min(Number(env['NUM_DEVICES'] ?? 8), maxGpus) },
      (_, index) => describeGpu(node, index),
    );
    const endpoint = `${env['KUBELET_PLUGINS_DIRECTORY_PATH'] ?? '/var/lib/kubelet/plugins'}/${driverName}/dra.sock`;
    const sockets = [
      endpoint,
      `${env['KUBELET_REGISTRAR_DIRECTORY_PATH'] ?? pluginRegistry}/${driverName}-reg.sock`,
    ];
    const common = [`KUBERNETES_NODE_NAME=${node}`, `DRA_RESOURCE_DRIVER_NAME=${driverName}`];
    writeCdi(host, 'common', [{ name: 'common', containerEdits: { env: common } }]);

    const plugin = createPlugin(host, client, endpoint, gpus);
    for (const socket of sockets) tasks.spawn('serve', servePlugin(host, socket, plugin));
    if (Number(env['HEALTHCHECK_PORT']) > 0)
      tasks.spawn('health', serveHealth(host, `:${env['HEALTHCHECK_PORT']}`));
    tasks.spawn('publish', publish(host, client, node, gpus));
    yield* terminate.wait();
    for (const socket of sockets) host.disk.remove(socket);
    return 0;
  },
};

function* serveHealth(host: Host, address: string): Task<void> {
  yield* serveHttp(host, host.network.listen(address, { family: 'probe' }), function* ({ path }) {
    return path === '/grpc.health.v1.Health/Check'
      ? { status: 200, headers: {}, body: { status: 'SERVING' } }
      : { status: 404, headers: {}, body: '' };
  });
}

const cdiPath = (host: Host, id: string): string =>
  `${host.env['CDI_ROOT'] ?? '/etc/cdi'}/k8s.${driverName}-gpu_${id}.yaml`;

function writeCdi(host: Host, id: string, devices: CdiSpec['devices']): void {
  host.disk.write(
    cdiPath(host, id),
    printYaml({ cdiVersion: '0.5.0', kind: cdiKind, devices } satisfies CdiSpec),
  );
}

function* fetchAllocation(client: ApiClient, { namespace, name, uid }: ClaimReference) {
  try {
    const { metadata, status } = yield* client.get<ResourceClaim>(
      refs.resourceClaims,
      namespace,
      name,
    );
    if (status?.allocation === undefined)
      throw new DeviceError(`claim ${namespace}/${name} not allocated`);
    if (metadata.uid !== uid) throw new DeviceError(`claim ${namespace}/${name} got replaced`);
    return status.allocation.devices ?? {};
  } catch (error) {
    throw isRequestError(error)
      ? new DeviceError(`retrieve claim ${namespace}/${name}: ${error.message}`)
      : error;
  }
}

function createPlugin(
  host: Host,
  client: ApiClient,
  endpoint: string,
  gpus: readonly Device[],
): DraPlugin {
  return {
    *GetInfo() {
      return { name: driverName, endpoint };
    },
    *NodePrepareResources(claim) {
      const { results = [], config = [] } = yield* fetchAllocation(client, claim);
      klog(host, 'I', 'driver.go:106', 'PrepareResourceClaims is called: number of claims: 1');

      const own = results.filter(({ driver }) => driver === driverName);
      const edits = own.map((result) => {
        if (!gpus.some(({ name }) => name === result.device))
          throw new DeviceError(`requested GPU is not allocatable: ${result.device}`);
        return {
          name: `${claim.uid}-${result.device}`,
          containerEdits: { env: computeVariables(claim.uid, result, config) },
        };
      });
      writeCdi(host, claim.uid, edits);

      const prepared = own.map(({ request, pool, device }) => ({
        request,
        pool,
        device,
        cdiDevices: [`${cdiKind}=common`, `${cdiKind}=${claim.uid}-${device}`],
      }));
      const text = prepared.map(
        ({ request, pool, device, cdiDevices }) =>
          `{[${request}] ${pool} ${device} [${cdiDevices.join(' ')}]}`,
      );
      klog(
        host,
        'I',
        'driver.go:133',
        `Returning newly prepared devices for claim '${claim.uid}': [${text.join(' ')}]`,
      );

      return prepared;
    },
    *NodeUnprepareResources({ uid }) {
      klog(host, 'I', 'driver.go:138', 'UnprepareResourceClaims is called: number of claims: 1');
      host.disk.remove(cdiPath(host, uid));
    },
  };
}

/** Keeps exactly one slice for the node. The Node owns it, so it's deleted along with the Node. */
function* publish(
  host: Host,
  client: ApiClient,
  node: string,
  devices: readonly Device[],
): Task<void> {
  const query = { fieldSelector: `spec.nodeName=${node},spec.driver=${driverName}` };
  const slices = startInformer(host, client, refs.resourceSlices, query);
  const queue = createWorkQueue(host, 'node_resource_slices');
  slices.onChange(() => queue.add(node));
  queue.add(node);

  function* reconcile(): Task<void> {
    const [slice, ...surplus] = (yield* client.list<ResourceSlice>(refs.resourceSlices, '', {
      query,
    })).items;
    for (const { metadata } of surplus)
      yield* client.delete(refs.resourceSlices, '', metadata.name);
    const pool = {
      name: node,
      generation: (slice?.spec.pool.generation ?? 0) + 1,
      resourceSliceCount: 1,
    };
    const wanted = {
      apiVersion: 'resource.k8s.io/v1',
      kind: 'ResourceSlice',
      spec: { driver: driverName, nodeName: node, pool, devices },
    };
    if (slice === undefined) {
      const { uid = '' } = (yield* client.get(refs.nodes, '', node)).metadata;
      const ownerReferences = [
        { apiVersion: 'v1', kind: 'Node', name: node, uid, controller: true },
      ];
      const metadata = { name: '', generateName: `${node}-${driverName}-`, ownerReferences };
      yield* client.create(refs.resourceSlices, '', { ...wanted, metadata });
    } else if (!sameJson(slice.spec.devices ?? [], devices))
      yield* client.update(refs.resourceSlices, '', { ...wanted, metadata: slice.metadata });
  }

  yield* runController(host, { name: 'resourceslice', watches: [slices], queue, reconcile });
}
