// Checks that the tables of docs/limits.md agree with the code. `npm run update:docs` regenerates them.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gatedFields, unsimulatedFields } from '#api/limits/unsimulated-fields.ts';
import { settableFields } from '#api/testing/walk-fields.ts';
import { featureGates } from '#client/settings/feature-gates.ts';
import { settingsOf, type KnownNames } from '#client/settings/known.ts';
import { metricsServerFlags } from '#programs/addons/metrics-server/known-settings.ts';
import { etcdFlags } from '#programs/control-plane/etcd/known-settings.ts';
import { pluginNames } from '#programs/control-plane/kube-apiserver/admission/plugin-names.ts';
import { apiserverFlags } from '#programs/control-plane/kube-apiserver/known-settings.ts';
import { missingControllers } from '#programs/control-plane/kube-controller-manager/controllers.ts';
import { controllerManagerFlags } from '#programs/control-plane/kube-controller-manager/known-settings.ts';
import {
  schedulerFile,
  schedulerFlags,
} from '#programs/control-plane/kube-scheduler/known-settings.ts';
import { proxyFile, proxyFlags } from '#programs/node/kube-proxy/known-settings.ts';
import { kubeletFile, kubeletFlags } from '#programs/node/kubelet/known-settings.ts';
import { clusterFile, initFile, kubeadmFlags } from '#programs/tools/kubeadm/known-settings.ts';

const marker = '<!-- `npm run update:docs` writes everything below this line. -->';

const code = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');
/** Breaks a paragraph at spaces, so that its source is readable and its diffs are small. */
const wrap = (text: string): string => text.replaceAll(/(.{1,140})(?: |$)/g, '$1\n').trimEnd();
const table = (...rows: (readonly (string | number)[])[]): string =>
  rows
    .flatMap((row, index) => [
      `| ${row.join(' | ')} |`,
      ...(index === 0 ? [`|${'---|'.repeat(row.length)}`] : []),
    ])
    .join('\n');

/** Fields of a definition that have identical cells share one row. */
function fieldRows<Entry>(
  entries: Readonly<Record<string, Readonly<Record<string, Entry>>>>,
  cellsOf: (entry: Entry) => string[],
): string[][] {
  return Object.entries(entries).flatMap(([definition, fields]) =>
    [...new Set(Object.values(fields))].map((entry) => [
      definition,
      code(Object.keys(fields).filter((name) => fields[name] === entry)),
      ...cellsOf(entry),
    ]),
  );
}

function fieldSection(): readonly string[] {
  const all = [...settableFields().values()].flat().length;
  const [gated = 0, warned = 0] = [gatedFields, unsimulatedFields].map(
    (entries) => Object.values(entries).flatMap(Object.keys).length,
  );

  return [
    '## Fields',
    `The built-in kinds have ${all} fields that a client can set. ${all - gated - warned} are simulated, ${gated} are dropped, and ${warned} get a warning.`,
    table(
      ['Type', 'Field', 'Terrarium does not simulate', 'Note'],
      ...fieldRows(unsimulatedFields, ({ what, instead = '' }) => [what, instead]),
    ),
    'As in v1.36, these are dropped because their feature gate is off:',
    table(['Type', 'Field', 'Feature gate'], ...fieldRows(gatedFields, (gate) => [gate])),
  ];
}

const settings: Readonly<Record<string, KnownNames>> = {
  etcd: etcdFlags,
  'kube-apiserver': apiserverFlags,
  'kube-controller-manager': controllerManagerFlags,
  'kube-scheduler': schedulerFlags,
  kubelet: kubeletFlags,
  'kube-proxy': proxyFlags,
  'metrics-server': metricsServerFlags,
  ...Object.fromEntries(
    Object.entries(kubeadmFlags).map(([command, flags]) => [`kubeadm ${command}`, flags]),
  ),
  ...Object.fromEntries(
    [schedulerFile, kubeletFile, proxyFile, clusterFile, initFile].map((file) => [file.kind, file]),
  ),
};

function settingSection(): readonly string[] {
  const items = Object.entries(settings).map(([name, known]) => {
    const simulated = [...settingsOf(known)]
      .filter(([, { isSimulated }]) => isSimulated)
      .map(([key]) => key);

    const count = `${simulated.length} of ${settingsOf(known).size}`;
    return wrap(`**${name}** (${count}): ${code(simulated)}`);
  });
  const { on, off, locked } = featureGates;
  return [
    '## Flags and configuration keys',
    'An unknown name gets the same error as from the real binary. Most valid names are not simulated, so these lists have the ones that are.',
    ...items,
    `Feature gates keep their defaults: ${on.length} are on, ${off.length} are off, and ${locked.length} are locked on. Changing one is not simulated.`,
    wrap(
      `These admission plugins can be turned on: ${code(pluginNames.off)}. These are not simulated: ${code(pluginNames.notSimulated)}.`,
    ),
    wrap(`These controllers are not simulated: ${code(missingControllers)}.`),
  ];
}

test('docs/limits.md is current', async () => {
  const [byHand] = readFileSync('docs/limits.md', 'utf8').split(marker);
  await expect(
    `${[`${byHand}${marker}`, ...fieldSection(), ...settingSection()].join('\n\n')}\n`,
  ).toMatchFileSnapshot('../../docs/limits.md');
});
