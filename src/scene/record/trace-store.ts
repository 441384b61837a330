// A compact store of the last few million events: cause, root and type in typed arrays. The full
// event is kept only while it is recent, or permanently if a chain or flow may need it.
import type { EventId } from '#kernel/host.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { assert } from '#kernel/assert.ts';

const chunkBits = 16;
const chunkSize = 1 << chunkBits;
const chunkMask = chunkSize - 1;
const recentSize = 1 << 15;
const recentMask = recentSize - 1;
const maxKept = 200_000;
/**
 * Each event takes ten bytes. Older chunks are dropped, which truncates causal chains at that
 * point.
 */
const maxChunks = 64;

interface Chunk {
  readonly causes: Int32Array;
  readonly roots: Int32Array;
  readonly types: Uint16Array;
}

function newChunk(): Chunk {
  return {
    causes: new Int32Array(chunkSize),
    roots: new Int32Array(chunkSize),
    types: new Uint16Array(chunkSize),
  };
}

/** The causal graph of a run. Event id 0 means none, or no longer known. */
export class TraceStore {
  private readonly chunks: (Chunk | undefined)[] = [];
  private chunk: Chunk = newChunk();
  private chunkIndex = -1;
  private readonly recent: (TraceEvent | undefined)[] = new Array<TraceEvent | undefined>(
    recentSize,
  );
  private readonly kept = new Map<EventId, TraceEvent>();
  private readonly typeCodes = new Map<string, number>();
  private readonly typeNames: string[] = [''];
  last: EventId = 0;

  /**
   * Adds an event and returns its root. With `isRoot`, the event becomes a root and has no cause.
   */
  add(event: TraceEvent, isRoot: boolean, itsCause = event.cause): EventId {
    const { id } = event;
    const cause = isRoot ? 0 : itsCause;
    assert(id > this.last && cause < id, 'the scene gets events out of order');

    const index = id >> chunkBits;
    if (index !== this.chunkIndex) this.enter(index);

    const at = id & chunkMask;
    const inherited = cause === 0 ? 0 : this.root(cause);
    const root = isRoot ? id : inherited;
    const { causes, roots, types } = this.chunk;
    causes[at] = cause;
    roots[at] = root;
    types[at] = this.code(event.data.type);
    this.recent[id & recentMask] = event;
    this.last = id;
    return root;
  }

  private enter(index: number): void {
    while (this.chunks.length <= index) this.chunks.push(newChunk());
    this.chunk = this.chunks[index] as Chunk;
    this.chunkIndex = index;
    if (index >= maxChunks) this.chunks[index - maxChunks] = undefined;
  }

  private code(type: string): number {
    let code = this.typeCodes.get(type);
    if (code === undefined) {
      code = this.typeNames.length;
      this.typeNames.push(type);
      this.typeCodes.set(type, code);
    }

    return code;
  }

  /**
   * Keeps the full event after it is no longer recent, until `forget` or the size limit drops it.
   */
  keep(event: TraceEvent): void {
    this.kept.set(event.id, event);
    if (this.kept.size <= maxKept) return;

    let drop = maxKept >> 2;
    for (const id of this.kept.keys()) {
      if (drop-- === 0) break;
      this.kept.delete(id);
    }
  }

  /** Drops the retained events from before `atMs`. Their causes, roots and types are preserved. */
  forget(atMs: number): void {
    for (const [id, event] of this.kept) if (event.atMs < atMs) this.kept.delete(id);
  }

  cause(id: EventId): EventId {
    return this.chunks[id >> chunkBits]?.causes[id & chunkMask] ?? 0;
  }
  root(id: EventId): EventId {
    return this.chunks[id >> chunkBits]?.roots[id & chunkMask] ?? 0;
  }
  /** Attributes an event, and everything it caused, to another input. Its cause is unchanged. */
  setRoot(id: EventId, root: EventId): void {
    const chunk = this.chunks[id >> chunkBits];
    if (chunk !== undefined) chunk.roots[id & chunkMask] = root;
  }
  /** The full event, if it is recent or was retained. */
  event(id: EventId): TraceEvent | undefined {
    const recent = this.recent[id & recentMask];
    return recent?.id === id ? recent : this.kept.get(id);
  }

  /** The nearest event of this type in the causal chain of `id`, including `id` itself, or 0. */
  ancestor(id: EventId, type: string, maxSteps = 64): EventId {
    const code = this.typeCodes.get(type);
    if (code === undefined) return 0;
    for (let at = id, steps = 0; at !== 0 && steps < maxSteps; at = this.cause(at), steps++) {
      if (this.chunks[at >> chunkBits]?.types[at & chunkMask] === code) return at;
    }

    return 0;
  }
}
