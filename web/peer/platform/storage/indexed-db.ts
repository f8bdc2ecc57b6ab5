/**
 * The origin's IndexedDB database, with a lease: opening it makes this worker the holder, and every write checks that in
 * its own transaction. A tab that was frozen while another took over can therefore never write again.
 */
import { crypto } from '../crypto.ts';

const NAME = 'lockstep';
const LEASE = 'lease';
const STORES = [LEASE, 'tree', 'blocks'] as const;

type StoreName = Exclude<(typeof STORES)[number], typeof LEASE>;

export function resultOf<Value>(request: IDBRequest<Value>): Promise<Value> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(request.error ?? new Error('IndexedDB failed')));
  });
}

function completionOf(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.addEventListener('complete', () => resolve());
    transaction.addEventListener('abort', () =>
      reject(transaction.error ?? new Error('Another tab has taken over')),
    );
  });
}

export class LeasedDatabase {
  readonly #db: IDBDatabase;
  readonly #holder = crypto.randomUuid();
  readonly #onLost: () => void;

  private constructor(db: IDBDatabase, onLost: () => void) {
    this.#db = db;
    this.#onLost = onLost;
  }

  /** Rejects if the browser stores nothing for this page. `onLost` is called when a write finds another holder. */
  static async open(onLost: () => void): Promise<LeasedDatabase> {
    const request = indexedDB.open(NAME, 1);
    request.addEventListener('upgradeneeded', () => {
      for (const store of STORES) request.result.createObjectStore(store);
    });
    const opened = new LeasedDatabase(await resultOf(request), onLost);
    const transaction = opened.#db.transaction(LEASE, 'readwrite');
    transaction.objectStore(LEASE).put(opened.#holder, LEASE);
    await completionOf(transaction);
    return opened;
  }

  reader(store: StoreName): IDBObjectStore {
    return this.#db.transaction(store).objectStore(store);
  }

  /** Runs `work` in one transaction, and resolves when that is on disk. */
  async write(store: StoreName, work: (store: IDBObjectStore) => void): Promise<void> {
    const transaction = this.#db.transaction([LEASE, store], 'readwrite', { durability: 'strict' });
    const lease = transaction.objectStore(LEASE).get(LEASE);
    lease.addEventListener('success', () => {
      if (lease.result === this.#holder) return work(transaction.objectStore(store));
      transaction.abort();
      this.#onLost();
    });
    await completionOf(transaction);
  }
}
