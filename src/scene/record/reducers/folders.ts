// Turns the kubelets' reports about folders on their nodes into records.
import type { TraceEvent } from '#kernel/world.ts';
import type { FolderReport } from '#programs/node/kubelet/events.ts';
import type { TracedEvent } from '../describe-event.ts';
import type { ReducerContext } from '../reducer-context.ts';
import type { FolderRecord } from '../records.ts';

const idOf = (node: string, path: string): string => `folder:${node}:${path}`;

export class FolderReducer {
  /** A machine's name -> the ids of the folders that its kubelet has mounted since it started. */
  private readonly byMachine = new Map<string, Set<string>>();

  seeReport(context: ReducerContext, machine: string, report: FolderReport): void {
    const { node, path, hasData } = report;
    const id = idOf(node, path);
    if (report.type === 'folder.unmounted')
      return context.update<FolderRecord>('folder', id, { hasData, isMounted: report.isShared });

    context.put({ table: 'folder', id, node, path, hasData, isMounted: true, ...report.user });
    this.byMachine.set(machine, (this.byMachine.get(machine) ?? new Set<string>()).add(id));
  }

  see(context: ReducerContext, event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (data.type === 'local-path.deleted') return context.remove(idOf(data.node, data.path));
    if (data.type !== 'machine.off' && data.type !== 'kubelet.started') return;

    // A new kubelet mounts the volumes of the pods that it still has, and never mentions the rest.
    for (const id of this.byMachine.get(event.machine) ?? [])
      context.update<FolderRecord>('folder', id, { isMounted: false });
    this.byMachine.delete(event.machine);
  }
}
