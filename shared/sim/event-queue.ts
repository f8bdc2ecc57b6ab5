/**
 * The priority queue of the discrete-event simulation. Each actor (one direction of a connection, a host's timer, a
 * disk) is queued at most once and rescheduled in place, so there are no stale entries and no allocations. Ties are
 * broken by scheduling order, which keeps a run deterministic. The caller runs the events.
 */

/** A schedulable item. Only the queue writes these fields. */
export interface Timed {
  /** Simulated milliseconds. */
  at: number;
  /** Breaks ties of `at`. */
  order: number;
  /** Index in the heap; -1 while not scheduled. */
  slot: number;
}

/** An indexed binary heap. */
export class EventQueue<T extends Timed> {
  readonly #heap: T[] = [];
  #orders = 0;

  get size(): number {
    return this.#heap.length;
  }

  /** The next item, which stays scheduled; undefined when there is none. */
  peek(): T | undefined {
    return this.#heap[0];
  }

  /** Reserves the next tie-break number, for {@link schedule}. */
  nextOrder(): number {
    return this.#orders++;
  }

  /** Schedules `item` at `at`, or moves it there. */
  schedule(item: T, at: number, order = this.nextOrder()): void {
    item.at = at;
    item.order = order;
    if (item.slot < 0) {
      item.slot = this.#heap.length;
      this.#heap.push(item);
      this.#siftUp(item);
      return;
    }
    this.#siftUp(item);
    this.#siftDown(item);
  }

  /** Removes `item` if it is scheduled. */
  cancel(item: T): void {
    const { slot } = item;
    if (slot < 0) return;
    item.slot = -1;
    const last = this.#heap.pop() as T;
    if (last === item) return;
    this.#put(last, slot);
    this.#siftUp(last);
    this.#siftDown(last);
  }

  /** Removes and returns the next item. */
  pop(): T | undefined {
    const first = this.#heap[0];
    if (first !== undefined) this.cancel(first);
    return first;
  }

  #put(item: T, slot: number): void {
    this.#heap[slot] = item;
    item.slot = slot;
  }

  #siftUp(item: T): void {
    let { slot } = item;
    while (slot > 0) {
      const parentSlot = (slot - 1) >> 1;
      const other = this.#heap[parentSlot] as T;
      if (!isBefore(item, other)) break;
      this.#put(other, slot);
      slot = parentSlot;
    }
    this.#put(item, slot);
  }

  #siftDown(item: T): void {
    const heap = this.#heap;
    let { slot } = item;
    for (;;) {
      let childSlot = 2 * slot + 1;
      if (childSlot >= heap.length) break;
      const right = childSlot + 1;
      if (right < heap.length && isBefore(heap[right] as T, heap[childSlot] as T))
        childSlot = right;
      const other = heap[childSlot] as T;
      if (!isBefore(other, item)) break;
      this.#put(other, slot);
      slot = childSlot;
    }
    this.#put(item, slot);
  }
}

function isBefore(a: Timed, b: Timed): boolean {
  return a.at < b.at || (a.at === b.at && a.order < b.order);
}
