/**
 * The lowest layer of a peer's components. assembly/assemble.ts builds one object for each layer, and passes it to the components
 * above. Each layer has its own file, so that a component can pick its dependencies from the layer below without an import cycle.
 */
import type { Identity } from '../keys/identity.ts';
import type { Logger } from '../../util/logger.ts';
import type { LogStore } from '../storage/log-store.ts';
import type { Outbox } from './commands/outbox.ts';
import type { MetadataStore } from './folder-metadata.ts';
import type { CheckedOptions, PeerOptions } from './peer-options.ts';
import type { CoreRunner } from './runtime/core-runner.ts';
import type { Lifecycle } from './runtime/lifecycle.ts';

/** What a peer has whether or not it knows its group: settings, identity, storage, and the means to drive a replica. */
export interface BaseParts {
  readonly checkedOptions: CheckedOptions;
  readonly identity: Identity;
  readonly lifecycle: Lifecycle;
  readonly logger: Logger;
  readonly metadata: MetadataStore;
  /** Distinguishes this process from others with the same identity. */
  readonly nonce: number;
  readonly options: PeerOptions;
  readonly outbox: Outbox;
  readonly runner: CoreRunner;
  readonly store: LogStore;
}
