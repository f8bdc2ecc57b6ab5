/**
 * The channel over which two devices are linked: a temporary group of just these two, which has no chat messages and is not shown in
 * the group list. It works over every transport that a group can use. Its invite gives access to nothing else, so the pairing link alone
 * reveals nothing.
 */
import type { PeerError, PeerKey } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { FOUNDER_ID, randomJoinerId } from '../../peer/data-folder/ids.ts';
import type { InviteStore } from '../../peer/keys/invite-store.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { removeFolder } from '../../groups/group-folders.ts';
import type { PeerHandle } from '../../groups/peer-handle/peer-handle.ts';
import { writeNote } from '../common/note-bus.ts';
import { decodeNote } from '../common/note-format.ts';
import { deviceNote, type DeviceNote } from './device-note.ts';
import { PAIRING_REF } from './device-service-deps.ts';
import type { DeviceContext } from './synced-groups.ts';

/** How long a pairing link is valid. */
export const PAIRING_MS = 10 * 60_000;

/** An empty invite store, so that no other peer of this user can join the pairing by its address alone. */
const NO_INVITES: InviteStore = {
  put: () => Promise.resolve(ok(null)),
  newest: () => Promise.resolve([]),
};

/** A pairing has no other member who could admit the new device, so it does not wait for an update. */
export function endsPairing({ code, fatal }: PeerError): boolean {
  return fatal || code === 'VERSION';
}

export interface PairingOptions {
  /** The invite to join with; null founds the pairing group. */
  readonly inviteLink: string | null;
  readonly usesNatTraversal: boolean | null;
  readonly onEvent: (event: PeerEvent) => void;
  readonly onNote: (note: DeviceNote, author: PeerKey) => void;
}

/** Runs one pairing at a time: `open` closes the previous pairing, whose callbacks are not called again. */
export class Pairing {
  readonly #deps: DeviceContext;
  #current: PairingOptions | null = null;
  #peerHandle: PeerHandle | null = null;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(deps: DeviceContext) {
    this.#deps = deps;
  }

  open(options: PairingOptions): Promise<Result<Peer, PeerError>> {
    void this.close();
    this.#current = options;
    const opened = this.#queue.then(() => this.#open(options));
    this.#queue = opened;
    return opened;
  }

  /** Sends a note once the peer has started. Does nothing if the pairing has ended by then. */
  async send(note: DeviceNote, to: PeerKey): Promise<void> {
    const current = this.#current;
    await this.#queue;
    const peerHandle = current === this.#current ? this.#peerHandle : null;
    if (peerHandle !== null) await writeNote(await peerHandle.whenRunning(), 'devices', note, [to]);
  }

  /** Leaves gracefully, so that the last note arrives, and deletes the group. */
  close(): Promise<unknown> {
    this.#current = null;
    return (this.#queue = this.#queue.then(async () => {
      const peerHandle = this.#peerHandle;
      this.#peerHandle = null;
      await peerHandle?.stop();
      await removeFolder(this.#deps.settingsStore.folderOf(PAIRING_REF), this.#deps.logger);
    }));
  }

  async #open(options: PairingOptions): Promise<Result<Peer, PeerError>> {
    const { host, logger, openPeerHandle, settingsStore } = this.#deps;
    const { usesNatTraversal, inviteLink, onEvent, onNote } = options;
    const id = inviteLink === null ? FOUNDER_ID : randomJoinerId();
    const opened = await openPeerHandle(
      {
        data: settingsStore.folderOf(PAIRING_REF),
        id,
        host,
        port: 0,
        name: 'device',
        seeds: [],
        inviteLink,
        code: null,
        usesNatTraversal,
        inviteStore: NO_INVITES,
        logger,
      },
      (event) => {
        if (options === this.#current) onEvent(event);
      },
    );
    if (!opened.ok) return opened;
    this.#peerHandle = opened.value;
    const seen = new Set<string>();
    const peer = await opened.value.whenRunning();
    peer.notes.subscribe('devices', ({ author, content, id }) => {
      const note = seen.has(id) ? null : decodeNote(deviceNote, content);
      seen.add(id);
      if (note !== null && options === this.#current) onNote(note, author);
    });
    return ok(peer);
  }
}
