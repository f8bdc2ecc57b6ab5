/**
 * The metadata of a data folder: peer id, private key, name and address. It is merged from the stored values and the
 * options. The id is fixed once a committed voter set has bound it to the key; name and address may change at each
 * start.
 */
import type { PeerError, PeerId } from '../../../shared/model.ts';
import { defaultNameOf } from '../../../shared/names.ts';
import { decodeVoters } from '../../../shared/protocol/wire/codec.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { hasDhtAddress } from '../../util/addresses.ts';
import { wallNow } from '../../util/clock.ts';
import { createIdentity, identityFromPrivateKey } from '../keys/identity.ts';
import { badOption, DEFAULT_HOST, type PeerOptions } from '../peer-options.ts';
import {
  type FolderMetadata,
  type LogStore,
  type StoredState,
  readAllEntries,
} from '../storage/log-store.ts';
import { DEFAULT_PORT } from '../../../shared/invites/join-text.ts';

/** The stored port of a peer that has never listened. */
export const NO_PORT = 0;

/** The metadata for this start. */
export function metadataFor(
  { id, host, port, name, newFolder, usesNatTraversal = null }: PeerOptions,
  seeds: readonly string[],
  folder: StoredState,
): Result<FolderMetadata, PeerError> {
  const stored = folder.metadata;
  if (stored !== null && id !== null && id !== stored.selfId && !mayChangeId(folder)) {
    const message = `the data folder belongs to peer ${stored.selfId}, not to peer ${id}`;
    return err({ code: 'ID_MISMATCH', message, fatal: true });
  }
  const selfId = id ?? stored?.selfId ?? newFolder?.id ?? null;
  if (selfId === null) return badOption('a new data folder needs an id: start it once with --id N');
  const storedPort = stored === null || stored.port === NO_PORT ? null : stored.port;
  return ok({
    selfId,
    privateKey: stored?.privateKey ?? createIdentity().privateKey,
    name: name ?? stored?.name ?? newFolder?.name ?? defaultNameOf(selfId),
    host: host ?? stored?.host ?? DEFAULT_HOST,
    port: port === 0 ? (storedPort ?? 0) : (port ?? storedPort ?? DEFAULT_PORT),
    usesNatTraversal: natTraversalFor(usesNatTraversal, stored?.usesNatTraversal ?? false, seeds),
    createdAt: stored?.createdAt ?? wallNow(),
    // Only a folder that already has a group can be an outdated copy.
    stale: folder.durable === null ? null : (stored?.stale ?? null),
  });
}

/** A DHT address among the `seeds` switches the DHT on, unless the user has switched it off. */
function natTraversalFor(
  option: boolean | null,
  stored: FolderMetadata['usesNatTraversal'],
  seeds: readonly string[],
): FolderMetadata['usesNatTraversal'] {
  if (option !== null) return option || 'never';
  return stored === false ? seeds.some(hasDhtAddress) : stored;
}

/**
 * The id to start with. After a rollback has given the peer a new id (rejoin.ts), a service still passes the old one from its
 * configuration. The old id must not get its vote back, so the stored id is used instead if any voter set pairs the requested id with this
 * peer's key.
 */
export async function effectiveId(
  requestedId: PeerId | null,
  store: LogStore,
): Promise<PeerId | null> {
  const { durable, metadata } = store.stored;
  if (metadata === null || durable === null) return requestedId;
  if (requestedId === null || requestedId === metadata.selfId) return requestedId;
  const { publicKey } = identityFromPrivateKey(metadata.privateKey);
  const voterEntries = await readAllEntries(store, { from: 1, to: Infinity, only: 'voters' });
  const wasOwnId = voterEntries.some(({ body }) => {
    const voters = decodeVoters(body);
    return voters.ok && voters.value.some(({ id, key }) => id === requestedId && key === publicKey);
  });
  return wasOwnId ? metadata.selfId : requestedId;
}

/** The id can change until it appears in a final voter set. The peer's records stay valid, since they carry its key. */
function mayChangeId({ metadata, durable }: StoredState): boolean {
  if (metadata === null || durable === null) return true;
  const key = identityFromPrivateKey(metadata.privateKey).publicKey;
  // The first voter set binds the founder's id even before it is committed.
  const isFounder = durable.voterSets.some(
    ({ seq, voters }) => seq === 1 && voters[0]?.key === key,
  );
  return !isFounder && !durable.known.some(({ member, bound }) => bound && member.key === key);
}

/** The metadata of a running peer, written through to the store. */
export class MetadataStore {
  readonly #store: Pick<LogStore, 'saveMetadata' | 'stored'>;
  #stored: FolderMetadata | null;
  #current: FolderMetadata;

  constructor(metadata: FolderMetadata, store: Pick<LogStore, 'saveMetadata' | 'stored'>) {
    this.#current = metadata;
    this.#store = store;
    this.#stored = store.stored.metadata;
  }

  get current(): FolderMetadata {
    return this.#current;
  }

  /** Merges `change`, and resolves once the result is durable. Nothing is written if nothing has changed. */
  async update(change: Partial<FolderMetadata>): Promise<void> {
    this.#current = { ...this.#current, ...change };
    if (isUnchanged(this.#current, this.#stored)) return;
    this.#stored = this.#current;
    await this.#store.saveMetadata(this.#current);
  }
}

/** Compares the fields that can change while a peer runs. */
function isUnchanged(a: FolderMetadata, b: FolderMetadata | null): boolean {
  if (b === null || a.selfId !== b.selfId) return false;
  if (a.usesNatTraversal !== b.usesNatTraversal || (a.stale ?? null) !== (b.stale ?? null))
    return false;
  return a.name === b.name && a.host === b.host && a.port === b.port;
}
