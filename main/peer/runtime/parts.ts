/** The lowest layer of a running peer. The classes of the layers above pick their dependencies from it: see ../README.md. */
import type { Guard } from '../../util/guard.ts';
import type { Logger } from '../../util/logger.ts';
import type { InviteCredentials } from '../admission/invite-credentials.ts';
import type { MetadataStore } from '../data-folder/folder-metadata.ts';
import type { RecoveryStore } from '../data-folder/recovery-store.ts';
import type { Identity } from '../keys/identity.ts';
import type { CheckedOptions, PeerOptions } from '../peer-options.ts';
import type { LogStore } from '../storage/log-store.ts';
import type { CoreRunner } from './core-runner.ts';
import type { Lifecycle } from './lifecycle.ts';
import type { Outbox } from './outbox.ts';
import type { StateWriter } from '../../util/state-writer.ts';

/** What a peer has whether or not it knows its group: settings, identity, storage, and the means to drive a replica. */
export interface RuntimeParts {
  /** For work that no caller awaits: a timer, a callback of the host, a background promise. */
  readonly guard: Guard;
  readonly checkedOptions: CheckedOptions;
  readonly identity: Identity;
  /** Used until the group is known. */
  readonly inviteCredentials: InviteCredentials;
  readonly lifecycle: Lifecycle;
  readonly logger: Logger;
  readonly metadata: MetadataStore;
  /** Distinguishes this process from others with the same identity. */
  readonly nonce: number;
  readonly options: PeerOptions;
  readonly outbox: Outbox;
  readonly recovery: RecoveryStore;
  readonly runner: CoreRunner;
  readonly store: LogStore;
  /** Writes the data folder's files of state, until the peer closes. */
  readonly writer: StateWriter;
}
