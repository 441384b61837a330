// npm's `prepare` script: builds the package when another project installs it from a git URL, for which
// npm doesn't run `prepack`. It also runs for `npm ci` and `npm pack`, which need no build from it.
import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';

const { npm_command: command, npm_config_local_prefix: project = '.' } = process.env;
const isDependency = realpathSync(project) !== realpathSync('.');

if (isDependency && command !== 'pack' && command !== 'publish')
  process.exitCode = spawnSync('npm run -s prepack', { shell: true, stdio: 'inherit' }).status ?? 1;
