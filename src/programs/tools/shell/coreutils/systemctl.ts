// systemctl: starts, stops and shows the machine's units. Messages match systemd's.
import { notSimulated } from '#lib/not-simulated.ts';
import { readOptions } from '#client/options.ts';
import { describeGaps } from '#client/settings/start.ts';
import type { Host, OperatingSystem, UnitAction, UnitStatus, Program } from '#kernel/host.ts';
import { simple } from './applet.ts';
import { journalText } from './journalctl.ts';
import { formatDate } from './system-tools.ts';
import { osOf } from '../os-of.ts';

/** Distributions have two other names for the NFS server. */
const plain = (unit: string): string =>
  unit.replace(/\.service$/, '').replace(/^nfs(-kernel-server)?$/, 'nfs-server');
const changes = ['start', 'stop', 'restart', 'enable', 'disable'] as const;
const otherVerbs =
  `reload try-restart reload-or-restart kill edit revert show mask unmask reenable reset-failed is-failed daemon-reexec
  list-dependencies list-timers list-sockets list-jobs set-property isolate reboot poweroff halt`.split(
    /\s+/,
  );

export const systemctl = simple('systemctl', (host, args) => {
  const os = osOf(host);
  if (os === undefined) {
    host.output.error(
      "System has not been booted with systemd as init system (PID 1). Can't operate.\nFailed to connect to bus: Host is down\n",
    );

    return 1;
  }

  const { operands, flags } = readOptions(
    args,
    'n|lines= t|type= now l|full no-pager q|quiet a|all',
  );
  const [verb = 'list-units', ...names] = operands.map(plain);
  const fail = (message: string): number => {
    host.output.error(`${message}\n`);
    return 1;
  };

  if (verb === 'edit')
    return fail(
      notSimulated(
        'systemctl edit',
        'Write a file into /etc/systemd/system/NAME.service.d/ and run systemctl daemon-reload.',
      ),
    );
  if (otherVerbs.includes(verb)) return fail(notSimulated(`systemctl ${verb}`));
  if (verb === 'daemon-reload') return reload(host, os);
  if (verb === 'list-units') return list(host, os.units());
  if (verb === 'list-unit-files') return listFiles(host, os.units());

  const isQuiet = flags.has('q');
  if (verb === 'status' || verb === 'is-active' || verb === 'is-enabled')
    return printStatus(host, os, verb, names, isQuiet);

  const action = changes.find((each) => each === verb);
  if (action === undefined && verb !== 'cat') return fail(`Unknown command verb '${verb}'.`);
  if (names.length === 0) return fail('Too few arguments.');
  return Math.max(
    ...names.map((name) =>
      action === undefined ? cat(host, os, name) : change(host, os, name, action, flags.has('now')),
    ),
  );
});

function reload(host: Host, os: OperatingSystem): number {
  const changed = os.units().filter(({ name }) => os.unitDefinition(name).isStale);
  os.reloadUnits();
  for (const { name } of changed) {
    const { ignoredDirectives } = os.unitDefinition(name);
    if (ignoredDirectives.length > 0)
      host.output.error(`${describeGaps(`${name}.service`, ignoredDirectives)}\n`);
  }

  return 0;
}

function change(
  host: Host,
  os: OperatingSystem,
  name: string,
  action: UnitAction,
  isNow: boolean,
): number {
  const isInstall = action === 'enable' || action === 'disable';
  const wasEnabled = os.units().some((unit) => unit.name === name && unit.isEnabled);
  warnIfStale(host, os, name);
  try {
    os.control(name, action);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    host.output.error(
      isInstall
        ? `Failed to ${action} unit: Unit ${name}.service does not exist\n`
        : `Failed to ${action} ${name}.service: ${error.message}\n`,
    );

    return !isInstall && error.message.endsWith('not found.') ? 5 : 1;
  }

  const link = `/etc/systemd/system/multi-user.target.wants/${name}.service`;
  if (action === 'enable' && !wasEnabled)
    host.output.error(
      `Created symlink '${link}' → '${os.unitDefinition(name).files[0]?.path ?? ''}'.\n`,
    );
  if (action === 'disable' && wasEnabled) host.output.error(`Removed '${link}'.\n`);
  return isInstall && isNow
    ? change(host, os, name, action === 'enable' ? 'start' : 'stop', false)
    : 0;
}

function warnIfStale(host: Host, os: OperatingSystem, name: string): void {
  if (os.unitDefinition(name).isStale)
    host.output.error(
      `Warning: The unit file, source configuration file or drop-ins of ${name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
    );
}

function cat(host: Host, os: OperatingSystem, name: string): number {
  const { files } = os.unitDefinition(name);
  if (files.length === 0) host.output.error(`No files found for ${name}.service.\n`);
  else host.output.write(files.map(({ path, text }) => `# ${path}\n${text}`).join('\n'));
  return files.length === 0 ? 1 : 0;
}

const enablement = ({ isEnabled }: UnitStatus): string => (isEnabled ? 'enabled' : 'disabled');

function listFiles(host: Host, units: readonly UnitStatus[]): number {
  const rows = units.map(
    (unit) => `${`${unit.name}.service`.padEnd(32)} ${enablement(unit).padEnd(8)} enabled\n`,
  );
  host.output.write(
    `${'UNIT FILE'.padEnd(32)} STATE    PRESET\n${rows.join('')}\n${units.length} unit files listed.\n`,
  );

  return 0;
}

const states = {
  active: ['active', 'running'],
  inactive: ['inactive', 'dead'],
  'auto-restart': ['activating', 'auto-restart'],
} as const;

function list(host: Host, units: readonly UnitStatus[]): number {
  host.output.write('  UNIT                       LOAD   ACTIVE     SUB\n');
  for (const unit of units) {
    const [active, sub] = states[unit.state];
    host.output.write(
      `  ${`${unit.name}.service`.padEnd(26)} loaded ${active.padEnd(10)} ${sub}\n`,
    );
  }

  host.output.write(`\n${units.length} loaded units listed.\n`);
  return 0;
}

function printStatus(
  host: Host,
  os: OperatingSystem,
  verb: string,
  names: readonly string[],
  isQuiet: boolean,
): number {
  const units = os.units();
  let code = 0;
  for (const name of names) {
    const unit = units.find((each) => each.name === name);
    if (verb === 'is-enabled') {
      if (unit?.isEnabled !== true) code = unit === undefined ? 4 : 1;
      if (!isQuiet) host.output.write(`${unit === undefined ? 'not-found' : enablement(unit)}\n`);
      continue;
    }

    if (unit?.state !== 'active') code = unit === undefined ? 4 : 3;
    if (verb === 'is-active') {
      if (!isQuiet)
        host.output.write(`${unit === undefined ? 'inactive' : states[unit.state][0]}\n`);
      continue;
    }

    if (unit === undefined) {
      host.output.error(`Unit ${name}.service could not be found.\n`);
      continue;
    }

    warnIfStale(host, os, name);
    host.output.write(statusText(host, os, unit));
  }

  return code;
}

/** The state, its start time and the last journal lines, as `systemctl status` prints them. */
/** The older equivalent: `service kubelet status`. */
export const service: Program = {
  name: 'service',
  main: (host, [unit = '', verb = 'status', ...rest]) =>
    systemctl.main(host, [verb, unit, ...rest]),
};

function statusText(host: Host, os: OperatingSystem, unit: UnitStatus): string {
  const { name, state, pid, exit } = unit;
  const [active, sub] = states[state];
  const process = os.processes().find((each) => each.pid === pid);
  const sinceMs = process?.startedMs ?? exit?.finishedMs;
  const since =
    sinceMs === undefined
      ? ''
      : ` since ${formatDate(Math.round(host.clock.wallMs() - host.clock.nowMs() + sinceMs), '%a %Y-%m-%d %H:%M:%S UTC')}`;
  const ended = `(code=${exit?.signal === undefined ? 'exited' : 'killed'}, status=${exit?.signal ?? exit?.code ?? 0})`;
  const [file, ...dropIns] = os.unitDefinition(name).files.map(({ path }) => path);
  const lines = [
    `${state === 'active' ? '●' : '○'} ${name}.service`,
    `     Loaded: loaded${file === undefined ? '' : ` (${file}; ${enablement(unit)}; preset: enabled)`}`,
    ...dropIns.map((path) => path.replace(/(.*)\//, '    Drop-In: $1\n             └─')),
    `     Active: ${active} (${sub})${since}`,
  ];
  if (exit !== undefined && process === undefined) lines.push(`    Process: ${ended}`);
  if (pid !== undefined) lines.push(`   Main PID: ${pid} (${name})`);

  const journal = os.journal().filter((line) => line.unit === name);
  return `${lines.join('\n')}\n${journal.length === 0 ? '' : `\n${journalText(host, journal.slice(-10))}`}`;
}
