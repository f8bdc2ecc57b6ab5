/** Faults of a browser's storage. Each function runs in the page's worker. */

/** Closes the connection of its next transaction, as iOS does in the background. */
export function dropDatabase(when: 'between' | 'during' | 'for good'): void {
  const transaction = Reflect.get(IDBDatabase.prototype, 'transaction');
  const error = new DOMException('Connection to Indexed Database server lost', 'UnknownError');
  IDBDatabase.prototype.transaction = function (this: IDBDatabase, ...args) {
    IDBDatabase.prototype.transaction = transaction;
    if (when !== 'during') this.close();
    const begun = transaction.apply(this, args);
    this.close();
    queueMicrotask(() => Object.defineProperty(begun, 'error', { value: error }).abort());
    return begun;
  };
  if (when !== 'for good') return;
  indexedDB.open = () => {
    throw error;
  };
}

/** Fails its writes as a full quota does. DevTools' own override has no effect on these. */
export function fillQuota(): void {
  if (isSecureContext) {
    const { prototype } = Reflect.get(globalThis, 'FileSystemSyncAccessHandle');
    const { write } = prototype;
    let isFull = false;
    // The quota runs out at the record of “refused”, not at its draft. An earlier write in the background would end the page too soon.
    prototype.write = function (this: object, bytes: Uint8Array, ...args: unknown[]) {
      isFull ||= /(?<!")refused/.test(new TextDecoder().decode(bytes));
      if (isFull) throw new DOMException('No space', 'QuotaExceededError');
      return write.call(this, bytes, ...args);
    };
    return;
  }
  const put = Reflect.get(IDBObjectStore.prototype, 'put');
  IDBObjectStore.prototype.put = function (this: IDBObjectStore, ...args) {
    const request = put.apply(this, args);
    request.addEventListener('success', () => this.transaction.abort());
    return request;
  };
}

/** Fails the write of one record, though not of its draft. That stops the group's peer, and no space is free for it to reopen by itself. */
export function failAtRecord(): void {
  const { prototype } = Reflect.get(globalThis, 'FileSystemSyncAccessHandle');
  const { write } = prototype;
  prototype.write = function (this: object, bytes: Uint8Array, ...args: unknown[]) {
    if (!/(?<!")last straw/.test(new TextDecoder().decode(bytes)))
      return write.call(this, bytes, ...args);
    prototype.write = write;
    navigator.storage.estimate = async () => ({ quota: 1, usage: 1 });
    throw new DOMException('No space', 'QuotaExceededError');
  };
}

/** Closes all its access handles, as WebKit does when it loses its network process. */
export function closeHandles(): void {
  const { prototype } = Reflect.get(globalThis, 'FileSystemSyncAccessHandle');
  for (const name of ['flush', 'getSize', 'read', 'truncate', 'write']) {
    const method = prototype[name];
    prototype[name] = function (this: { close: () => void }, ...args: unknown[]) {
      this.close();
      return method.apply(this, args);
    };
  }
}
