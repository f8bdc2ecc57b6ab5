/**
 * Message ports to the storage server and the view server, imported as `#platform/workers`. Node runs the servers on worker
 * threads, so that neither an fsync nor a search delays a heartbeat. A platform may also run them on the peer's own thread.
 */
import type { TailLimits } from '../storage/log-store.ts';
import type { StorageReply, StorageRequest } from '../storage/storage-messages.ts';
import type { ViewReply, ViewRequest } from '../../view/view-messages.ts';

/** One end of a channel. Messages arrive in order, each in a task of its own, and are queued until the first `listen`. */
export interface WorkerPort<Sent, Received> {
  /** The sender must not use the buffers in `transfer` afterwards. */
  readonly post: (message: Sent, transfer?: readonly ArrayBuffer[]) => void;
  /** Sets the listener, replacing the previous one. */
  readonly listen: (listener: (message: Received) => void) => void;
}

/** The client's port to `serveStorage` (storage/storage-server.ts) for one data folder. */
export interface StoragePort extends WorkerPort<StorageRequest, StorageReply> {
  /** Resolves when the server has closed or refused the folder, and its thread has exited unless it serves other folders. */
  readonly closed: Promise<void>;
  /** Stops the server's thread at once, unless it does other work too. */
  readonly terminate: () => void;
}

/** The client's port to `serveViews` (view/view-server.ts). */
export interface ViewWorkerPort extends WorkerPort<ViewRequest, ViewReply> {
  readonly terminate: () => Promise<void>;
}

export interface Workers {
  /** Starts a storage server. Its first reply is `opened` or `refused`. */
  readonly startStorage: (folder: string, tail: TailLimits) => Promise<StoragePort>;
  readonly startViews: () => ViewWorkerPort;
  /** The absolute form of a folder's path, which identifies its storage server in this process. */
  readonly absolutePath: (folder: string) => string;
}

export declare const workers: Workers;
