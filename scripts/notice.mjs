// Writes NOTICE: the shipped packages and their licences. `--check` fails when the file is out of
// date.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';

const own = JSON.parse(readFileSync('package.json', 'utf8'));
const found = new Map();

function visit(name) {
  if (found.has(name)) return;
  const path = `node_modules/${name}/package.json`;
  if (!existsSync(path)) return;
  const { version, license, licenses, dependencies = {} } = JSON.parse(readFileSync(path, 'utf8'));
  found.set(name, {
    version,
    license: license ?? licenses?.map((each) => each.type).join(' OR ') ?? 'see package',
  });
  for (const each of Object.keys(dependencies)) visit(each);
}
// Everything is bundled, so all packages are devDependencies. A package ships if the sources import
// it outside of tests.
const sources = readdirSync('src', { recursive: true })
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.|testing|generated/.test(path))
  .map((path) => readFileSync(`src/${path}`, 'utf8'))
  .join('\n');
for (const name of Object.keys(own.devDependencies))
  if (new RegExp(`(from |import[ (])'${name}['/]`).test(sources)) visit(name);

const lines = [...found]
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .map(([name, { version, license }]) => `${name} ${version}: ${license}`);
const text = `Terrarium
Copyright the Terrarium authors. Licensed under the Apache License, Version 2.0 (see LICENSE).

Field names and descriptions of API objects are generated at build time from @kubernetes/client-node (Apache-2.0).
src/api/vendor holds facts (field numbers, merge keys, enum values) extracted from k8s.io/api, apimachinery and
apiextensions-apiserver (The Kubernetes Authors, Apache-2.0), and time zones from the IANA database (public domain).
The simulated programs print the messages of the programs that they imitate.
src/raft follows the design of etcd-io/raft (Apache-2.0). The scanner in src/api/yaml follows the design of libyaml (MIT)
and of its port in go-yaml (MIT and Apache-2.0).
The examples and add-ons that install metrics-server, local-path-provisioner, ingress-nginx, MetalLB and Gateway API follow
those projects' manifests in their names, permissions and arguments, which the programs require.
Kubernetes is a registered trademark of The Linux Foundation; this project is not affiliated with it.

Packages in use, with their licences:

${lines.join('\n')}
`;
if (process.argv.includes('--check')) {
  if (!existsSync('NOTICE') || readFileSync('NOTICE', 'utf8') !== text) {
    console.error('NOTICE is out of date: node scripts/notice.mjs');
    process.exit(1);
  }
} else writeFileSync('NOTICE', text);
