/** The interfaces between a group's file sharing and the mailbox, which transfers files through file servers. */
import type { PeerKey } from '../../../shared/model.ts';
import type { FileServerState } from '../../../shared/status/mailbox.ts';
import type { BlobStore } from './blob-store.ts';
import type { DownloadQueue } from './download-queue.ts';
import type { FileExchange } from './exchange.ts';
import type { FileIndex } from './file-index.ts';
import type { HolderRegistry } from './holders.ts';

/** The mailbox operations that file sharing calls. */
export interface FileServerPort {
  readonly transferStateOf: (digest: string) => FileServerState | null;
  /** A file's record, local copy or download has changed. */
  readonly onFileChanged: () => void;
  /** A connected device, which may be a browser, has all of a file. */
  readonly onHolder: (digest: string, device: PeerKey) => void;
}

/** The parts of file sharing that the mailbox may use. */
export interface LocalFiles {
  readonly blobs: Pick<BlobStore, 'idle' | 'manifestOf' | 'presenceOf' | 'put' | 'readChunk'>;
  readonly downloads: Pick<DownloadQueue, 'begin'>;
  readonly exchange: Pick<FileExchange, 'isWanted' | 'sourcesOf' | 'wanted'>;
  readonly holders: Pick<HolderRegistry, 'markDelivered' | 'of'>;
  readonly index: Pick<FileIndex, 'deleted' | 'files' | 'sent' | 'sentWith'>;
  /** Call it after each `put`. */
  readonly onChunkStored: (digest: string) => void;
  /** Call it when `FileServerPort.transferStateOf` has changed. */
  readonly onTransferStateChanged: (digest: string) => void;
}
