// Traces an operating system error in a container to the field of its pod that causes it.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Application } from '../../model/application.ts';
import type { Field } from '../../model/relations.ts';
import type { RunningContainer } from './problem.ts';

const texts = defineTexts('problem.system-error', {
  readOnlyRoot:
    'Container `{{container}}` has `readOnlyRootFilesystem: true`, but writes to `{{path}}`. Mount an `emptyDir` volume where it writes.',
  readOnlyVolume:
    'Container `{{container}}` writes to `{{path}}`, but volume `{{volume}}` is mounted read-only there. ConfigMap and Secret volumes always are.',
  volumeOwner:
    'Container `{{container}}` has no permission for `{{path}}` on volume `{{volume}}`. Check the volume’s owner and mode against `runAsUser` and `fsGroup`.',
  user: 'Container `{{container}}` has `runAsUser: {{user}}`, and that user has no permission for `{{path}}` in the image.',
  capabilities:
    'Container `{{container}}` drops capabilities (`{{dropped}}`). Check whether the denied operation needs one of them.',
  hidden:
    '`{{path}}` isn’t in volume `{{volume}}`, which is mounted over `{{mountPath}}` and hides the image’s files there. To add single files, use `subPath`.',
  oneString:
    'The command `{{command}}` is one string, so it’s treated as a file name. Make each argument its own list item, or use `sh -c`.',
  sharedPort:
    'Container `{{container}}` found its port already in use. The containers in a pod share one network namespace, so they need different ports.',
  hostPort:
    'The pod has `hostNetwork: true`, and the port that `{{container}}` needs was already in use on its node.',
  noToken:
    'Container `{{container}}` doesn’t get the default token for the API server, because `automountServiceAccountToken` is false.',
  serviceLink:
    'Kubernetes sets `{{variable}}` to a `tcp://` URL for Service `{{service}}`, and the app reads it as its own setting. Set `enableServiceLinks: false`.',
});

interface Cause {
  readonly sentence: Sentence;
  readonly field: Field;
}

/** The path nearest to the error's words. An earlier one is often the script's own, or a copy's source. */
export function findFailedPath(error: string): string | undefined {
  const paths = /(?<![\w/:])\/[\w.-][^\s"'():,]*/g;
  const [before = ''] = error.split(
    /permission denied|not permitted|read-only file|no such|not found/i,
  );

  return before.match(paths)?.at(-1) ?? error.match(paths)?.[0];
}

function explainFileError({ pod, container, field }: RunningContainer, error: string) {
  const path = findFailedPath(error);
  if (path === undefined) return undefined;

  const [mount] = (container.volumeMounts ?? [])
    .filter(({ mountPath }) => `${path}/`.startsWith(mountPath.replace(/\/?$/, '/')))
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  const { readOnlyRootFilesystem, runAsUser: user = pod.object.spec.securityContext?.runAsUser } =
    container.securityContext ?? {};
  const params = { container: container.name, path };
  const isDenied = /permission denied|operation not permitted/i.test(error);
  const isReadOnly = /read-only file system/i.test(error);
  if (mount === undefined) {
    const at = [...field, 'securityContext'];
    if (isReadOnly && readOnlyRootFilesystem)
      return { field: at, sentence: texts.readOnlyRoot(params) };
    return isDenied && user ? { field: at, sentence: texts.user({ ...params, user }) } : undefined;
  }

  const mounted = { ...params, volume: mount.name, mountPath: mount.mountPath };
  const at = [...field, 'volumeMounts'];
  if (isReadOnly) return { field: at, sentence: texts.readOnlyVolume(mounted) };
  if (isDenied) return { field: at, sentence: texts.volumeOwner(mounted) };
  if (/no such file|not found/i.test(error) && mount.subPath === undefined)
    return { field: at, sentence: texts.hidden(mounted) };
  return undefined;
}

/** `error` is a line of the container's log, or the runtime's reason for not starting it. */
export function explainSystemError(
  { catalog }: Application,
  failed: RunningContainer,
  error: string,
): Cause | undefined {
  const { workload, pod, container, field } = failed;
  const { spec } = pod.object;
  const params = { container: container.name };
  const ofPod = (key: string) => [...workload.template, 'spec', key];
  const command = /^exec: "(\S+ .*)": /.exec(error)?.[1];
  if (command !== undefined)
    return { field: [...field, 'command'], sentence: texts.oneString({ command }) };
  if (/address (already )?in use/i.test(error)) {
    if (spec.hostNetwork) return { field: ofPod('hostNetwork'), sentence: texts.hostPort(params) };
    return spec.containers.length > 1 ? { field, sentence: texts.sharedPort(params) } : undefined;
  }

  const hasToken = container.volumeMounts?.some(({ mountPath }) =>
    mountPath.endsWith('/serviceaccount'),
  );
  if (!hasToken && /server localhost:8080|\/serviceaccount\/|in-cluster config/.test(error))
    return { field: ofPod('automountServiceAccountToken'), sentence: texts.noToken(params) };

  const service = catalog
    .list('Service', pod.namespace)
    .find(({ object }) => new RegExp(`tcp://${object.spec.clusterIP}\\b`).test(error))?.name;
  const variable = `${service?.toUpperCase().replaceAll('-', '_')}_PORT`;
  if (
    service !== undefined &&
    spec.enableServiceLinks !== false &&
    /invalid|pars|integer|no such host|resolve/i.test(error)
  )
    return {
      field: ofPod('enableServiceLinks'),
      sentence: texts.serviceLink({ service, variable }),
    };

  const dropped = container.securityContext?.capabilities?.drop?.join(', ');
  if (dropped && /operation not permitted/i.test(error))
    return {
      field: [...field, 'securityContext', 'capabilities'],
      sentence: texts.capabilities({ ...params, dropped }),
    };
  return explainFileError(failed, error);
}
