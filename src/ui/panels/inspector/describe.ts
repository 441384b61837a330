// Names a selection, and says what that kind of thing is for.
import { defineTexts, findSentence, verbatim } from '#text/text.ts';
import { isKubernetesGroup } from '#api/meta/well-known.ts';
import { shortMachine, spokenName } from '#scene/record/names.ts';
import type { MachineRecord, ObjectRecord, SceneRecord } from '#scene/record/records.ts';
import { containerOfProcess, jobOf, policyAgent } from '#scene/record/well-known.ts';
import { say } from '../../i18n/say.ts';
import { isNodeRole } from '../../pictures/map/machines/looks.ts';
import type { Page } from '../../store/page.ts';
import { aboutLabels } from '../../labels/about.ts';
import { uiLabels } from '../../labels/ui.ts';
import { parseElementId } from '../../store/workspace/element-id.ts';

const texts = defineTexts('details.name', {
  on: 'on {{machine}}',
  kind: '{{kind}}',
  kindIn: '{{kind}} in {{namespace}}',
  message: 'A message',
  call: 'A request',
  wire: 'A connection',
});

export interface Description {
  readonly name: string;
  /** What or where it is. */
  readonly note?: string;
  readonly sentence?: string;
}

const about = (key: string, defaultValue = ''): string =>
  say(findSentence(aboutLabels, key) ?? verbatim(defaultValue));

export const programName = (program: string): string =>
  say(findSentence(uiLabels, `process.${program}`) ?? verbatim(program));

function nameObject(kind: string, { namespace, name }: Pick<ObjectRecord, 'namespace' | 'name'>) {
  const text = namespace === '' || namespace === 'default' ? texts.kind : texts.kindIn;
  return { name: spokenName(kind, name), note: say(text({ kind, namespace })) };
}

function describeMachine(machine: MachineRecord, preset: string | undefined): Description {
  const job = jobOf(machine);
  const role = say(uiLabels[`role.${job}`]());
  const sentence = about(`machine.${job}_${preset}`, about(`machine.${job}`));

  // The name is the one that the picture shows.
  if (job === 'client') return { name: 'kubectl', note: role, sentence };

  const hasOwnName = isNodeRole(machine.role) || job === 'registry';
  return hasOwnName ? { name: machine.name, note: role, sentence } : { name: role, sentence };
}

/** `record` is undefined for a message, and for a component that has never run. */
export function describe(page: Page, id: string, record: SceneRecord | undefined): Description {
  const { table, machine, process, rest } = parseElementId(id);
  if (table === 'message' || table === 'call' || table === 'wire')
    return { name: say(texts[table]()) };
  if (table === 'process') {
    const program = record?.table === 'process' ? record.program : process;
    return {
      name: say(
        findSentence(uiLabels, `process.${program}`) ?? verbatim(containerOfProcess(process)),
      ),
      note: say(texts.on({ machine: machine.length > 20 ? shortMachine(machine) : machine })),
      sentence: about(`program.${program}`, say(aboutLabels['program.other']({ machine }))),
    };
  }

  if (record?.table === 'machine') return describeMachine(record, page.run.state.run?.preset);
  if (record?.table === 'pod') return { ...nameObject('Pod', record), sentence: about('podIs') };
  if (record?.table !== 'object') return { name: rest };

  const policy = page.scene.state.objects.has(policyAgent) ? 'policy' : 'idlePolicy';
  const key = record.kind === 'NetworkPolicy' ? policy : `kind.${record.kind}`;
  const [group = ''] = record.apiVersion.split('/');
  const sentence = isKubernetesGroup(group) ? about(key, about('object')) : about('object');
  return { ...nameObject(record.kind, record), sentence };
}
