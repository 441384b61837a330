// `terrarium attach`: serves the built page in front of the user's own `kubectl proxy`. See
// docs/attach.md.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { acceptedPaths } from '#attach/resources.ts';
import type { AttachSettings } from '#attach/settings.ts';
import { pageServer } from '../static-page.ts';
import { listen, listenAsUsual, usualPorts } from '../usual-port.ts';
import { attachedServer } from './attached-server.ts';
import { startKubectlProxy } from './kubectl-proxy.ts';

const host = '127.0.0.1';

const usage = `usage: terrarium attach [flags]   shows your real cluster in the page (in a checkout: npm run attach -- [flags])

  --context NAME        the kubeconfig context (the current one)
  --kubeconfig FILE     the kubeconfig (kubectl's default)
  -n, --namespace NAME  read only this namespace (all)
  --write               allow changes; each one shows its kubectl command and a dry run first (read-only)
  --port N              the port on 127.0.0.1 (a free one)
  --kubectl PATH        the kubectl to run (the one on PATH)`;

const options = {
  context: { type: 'string' },
  kubeconfig: { type: 'string' },
  namespace: { type: 'string', short: 'n', default: '' },
  write: { type: 'boolean', default: false },
  port: { type: 'string', default: '0' },
  kubectl: { type: 'string', default: 'kubectl' },
  help: { type: 'boolean', short: 'h' },
} as const;

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}

function readFlags(args: string[]) {
  try {
    const { values } = parseArgs({ args, options });
    if (!/^[a-z0-9-]{0,63}$/.test(values.namespace))
      throw new Error(`--namespace: ${values.namespace} is not the name of a namespace`);
    if (!/^\d+$/.test(values.port) || Number(values.port) > 65_535)
      throw new Error('--port must be a number from 0 to 65535');
    return values;
  } catch (error) {
    return fail(`${(error as Error).message}\n${usage}`);
  }
}

/** Asks kubectl for the context that `flags` select, and for its default namespace. */
function readContext(kubectl: string, flags: readonly string[]) {
  try {
    const json = execFileSync(kubectl, [...flags, 'config', 'view', '--minify', '-o', 'json'], {
      encoding: 'utf8',
      stdio: 'pipe',
    });
    const [{ name, context }] = (
      JSON.parse(json) as { contexts: [{ name: string; context: { namespace?: string } }] }
    ).contexts;

    return { context: name, defaultNamespace: context.namespace ?? 'default' };
  } catch (error) {
    const { code, stderr, message } = error as NodeJS.ErrnoException & { stderr?: string };
    if (code === 'ENOENT')
      fail(`${kubectl} was not found: install kubectl, or give its path with --kubectl`);
    return fail(
      `kubectl has no cluster to attach to: ${stderr?.trim() || message}\nChoose one with --context or --kubeconfig.`,
    );
  }
}

/**
 * Adds the settings to the page, plus a second policy that restricts it to its own origin. The
 * page's own policy restricts its scripts.
 */
function attachedPage(html: string, settings: AttachSettings): string {
  const policy = ["connect-src 'self'", "worker-src 'none'", "frame-src 'none'"];
  const tags = `<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}" />
    <meta name="referrer" content="same-origin" />
    <meta name="terrarium-attach" content="${encodeURIComponent(JSON.stringify(settings))}" />`;

  return html.replace('<title>', `${tags}<title>`).replace(/<link rel="manifest"[^>]*>/, '');
}

/**
 * Prints `PAGE=<url>` once the proxy is listening. The process exits when the proxy does or on a
 * signal, and with code 2 on invalid flags.
 */
export async function attach(pageFolder: string, args: string[]): Promise<void> {
  const flags = readFlags(args);
  if (flags.help === true) return console.log(usage);
  if (!existsSync(join(pageFolder, 'index.html'))) fail('the page is not built: run npm run build');

  const file = flags.kubeconfig === undefined ? [] : [`--kubeconfig=${flags.kubeconfig}`];
  const { context, defaultNamespace } = readContext(
    flags.kubectl,
    flags.context === undefined ? file : [...file, `--context=${flags.context}`],
  );

  // The simulator opens third-party links and lessons, so it gets its own origin.
  const simulator = createServer(pageServer(pageFolder));
  const simulatorPort = await listenAsUsual(simulator, usualPorts.attachedSimulator, host);

  const settings: AttachSettings = {
    context,
    kubectlFlags: [...file, `--context=${context}`],
    namespace: flags.namespace,
    defaultNamespace: flags.namespace || defaultNamespace,
    canWrite: flags.write,
    simulatorUrl: `http://${host}:${simulatorPort}/`,
  };

  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(0));

  const proxy = await startKubectlProxy(flags.kubectl, [
    ...settings.kubectlFlags,
    'proxy',
    '--append-server-path',
    `--accept-paths=${acceptedPaths(flags.namespace).join(',')}`,
    `--reject-methods=(?i)^(POST|PUT|CONNECT${flags.write ? '' : '|PATCH|DELETE'})$`,
  ]);
  const html = attachedPage(readFileSync(join(pageFolder, 'index.html'), 'utf8'), settings);
  const { server, prefix } = attachedServer(html, pageFolder, proxy);
  const port = await listen(server, Number(flags.port), host).catch((error: Error) =>
    fail(`--port: ${error.message}`),
  );

  console.error(
    `Context ${context}, ${flags.write ? 'CHANGES ALLOWED' : 'read-only'}. Keep this address to yourself. Ctrl-C stops the proxy.`,
  );
  console.log(`PAGE=http://${host}:${port}${prefix}`);
}
