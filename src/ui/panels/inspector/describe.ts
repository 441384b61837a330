// Names a selection, and says what that kind of thing is for.
import { defineTexts } from '#actions/text.ts';
import { shortMachine, spokenName } from '#scene/history/names.ts';
import type { MachineRecord, ObjectRecord, SceneRecord } from '#scene/history/records.ts';
import { containerOfProcess, jobOf, policyAgent } from '#scene/history/well-known.ts';
import { say } from '../../i18n/say.ts';
import { t } from '../../i18n/translate.ts';
import { isNodeRole } from '../../pictures/map/looks.ts';
import { parseElementId } from '../../store/frame/view-store.ts';
import type { Page } from '../../store/page.ts';

const texts = defineTexts('details.name', {
  on: { en: 'on {{machine}}', ko: '{{machine}}' },
  kind: { en: '{{kind}}', ko: '{{kind, kind}}' },
  kindIn: { en: '{{kind}} in {{namespace}}', ko: '{{namespace}}의 {{kind, kind}}' },
  message: { en: 'A message', ko: '메시지' },
  call: { en: 'A request', ko: '요청' },
  wire: { en: 'A connection', ko: '연결' },
});

export interface Description {
  readonly name: string;
  /** What or where it is. */
  readonly note?: string;
  readonly sentence?: string;
}

const about = (key: string, defaultValue = ''): string => t(key, { ns: 'about', defaultValue });

export const programName = (program: string): string =>
  t(`process.${program}`, { defaultValue: program });

function nameObject(kind: string, { namespace, name }: Pick<ObjectRecord, 'namespace' | 'name'>) {
  const text = namespace === '' || namespace === 'default' ? texts.kind : texts.kindIn;
  return { name: spokenName(kind, name), note: say(text({ kind, namespace })) };
}

function describeMachine(machine: MachineRecord, preset: string | undefined): Description {
  const job = jobOf(machine);
  const role = t(`role.${job}`);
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
      name: t(`process.${program}`, { defaultValue: containerOfProcess(process) }),
      note: say(texts.on({ machine: machine.length > 20 ? shortMachine(machine) : machine })),
      sentence: about(`program.${program}`, t('about:program.other', { machine })),
    };
  }

  if (record?.table === 'machine') return describeMachine(record, page.run.state.run?.preset);
  if (record?.table === 'pod') return { ...nameObject('Pod', record), sentence: about('podIs') };
  if (record?.table !== 'object') return { name: rest };

  const policy = page.scene.state.objects.has(policyAgent) ? 'policy' : 'idlePolicy';
  const key = record.kind === 'NetworkPolicy' ? policy : `kind.${record.kind}`;
  return { ...nameObject(record.kind, record), sentence: about(key, about('object')) };
}
