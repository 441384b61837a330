// A map for entries that are added and removed constantly, such as running tasks and open requests.

/**
 * Maps integer ids to values, in the order of the ids. It is fast when new ids are larger than old
 * ones.
 *
 * `Map` and `Set` are wrong for this job. V8 replaces their table after a few deletions, and the
 * old table keeps its entries and a link to the new one. Once one table of that chain is in the old
 * generation, every later table and entry survives until a full collection. In a large cluster
 * under Node that was a tenth of everything that reached the old generation.
 */
export class IdMap<T> {
  private ids: number[] = [];
  private items: T[] = [];

  get size(): number {
    return this.ids.length;
  }

  get(id: number): T | undefined {
    const at = this.placeOf(id);
    return this.ids[at] === id ? this.items[at] : undefined;
  }

  set(id: number, item: T): void {
    const at = this.placeOf(id);
    if (this.ids.length === 0) {
      // There is often just one entry, and V8's first push would allocate sixteen slots.
      this.ids = [id];
      this.items = [item];
    } else if (at === this.ids.length) {
      this.ids.push(id);
      this.items.push(item);
    } else if (this.ids[at] === id) this.items[at] = item;
    else {
      this.ids.splice(at, 0, id);
      this.items.splice(at, 0, item);
    }
  }

  delete(id: number): void {
    const { ids, items } = this;
    const at = this.placeOf(id);
    if (ids[at] !== id) return;
    if (at === ids.length - 1) {
      ids.pop();
      items.pop();
    } else {
      ids.splice(at, 1);
      items.splice(at, 1);
    }
  }

  clear(): void {
    this.ids = [];
    this.items = [];
  }

  /** Returns a copy, so the caller may change the map while it iterates. */
  values(): readonly T[] {
    return this.items.slice();
  }

  /** The index of the first id that is greater than or equal to `id`. */
  private placeOf(id: number): number {
    let low = 0;
    let high = this.ids.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.ids[middle] as number) < id) low = middle + 1;
      else high = middle;
    }

    return low;
  }
}
