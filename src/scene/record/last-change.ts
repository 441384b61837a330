// When something last happened that a healthy, idle cluster doesn't do by itself.
import type { TraceEvent } from '#kernel/world.ts';

const notableEvents = new Set([
  'traffic.failed',
  'net.failed',
  'net.unanswered',
  'fault.removed',
  'machine.on',
  'process.thawed',
]);
/** Nodes report their status, and Events expire. */
const routineResources = new Set(['leases', 'masterleases', 'nodes', 'events']);
/** Logs, etcd's data, and the tokens that the kubelet renews. */
const routineFiles = /^\/var\/(log|lib\/etcd[^/]*)\/|\/kubernetes\.io~projected\//;

export class LastChange {
  /** Virtual milliseconds. */
  atMs = 0;

  see({ atMs, data }: TraceEvent): void {
    if (notableEvents.has(data.type)) this.atMs = atMs;
  }

  seeObject(resource: string, atMs: number): void {
    if (!routineResources.has(resource)) this.atMs = atMs;
  }

  /** A pod can write to a file without any event. */
  seeFile(path: string, atMs: number): void {
    if (!routineFiles.test(path)) this.atMs = atMs;
  }
}
