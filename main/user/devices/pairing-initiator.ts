/**
 * Device linking, on the existing device, which has the groups. It shows a pairing link, and sends a random confirmation number,
 * encrypted for the one device that answers. Only after the user has confirmed that number does it create invites, which it encrypts
 * for the same key.
 */
import { crypto } from '#platform/crypto';
import { t } from '../../../shared/i18n/texts.ts';
import { pairingLinkOf } from '../../../shared/invites/link.ts';
import type {
  PairingInitiatorStep,
  PairingInitiatorView,
  PairingMedium,
} from '../../../shared/ipc/devices.ts';
import type { PeerError, PeerKey } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { formatInvite, parseInviteAllowingNoSeeds } from '../../peer/keys/invite.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import { rejectionText, notReady } from '../../groups/error-text.ts';
import {
  type DeviceNote,
  type DeviceProfile,
  type GroupOffer,
  notesWithOffers,
} from './device-note.ts';
import { endsPairing, type Pairing, PAIRING_MS } from './pairing.ts';

/** Timeout for the new device's acknowledgement of its groups. By mail, the acknowledgement takes several seconds. */
const ACKNOWLEDGEMENT_TIMEOUT_MS = 2 * 60_000;

export interface PairingInitiatorDeps {
  readonly pairing: Pairing;
  readonly medium: PairingMedium;
  /** `usesNatTraversal`: the pairing uses the DHT. `relays`: the relays of its mailbox. */
  readonly reach: { readonly usesNatTraversal: boolean; readonly relays: readonly string[] };
  /** The prefix of the pairing link: a web page's URL up to and including `#`, or an empty string. */
  readonly prefix: () => Promise<Result<string, PeerError>>;
  /** The name under which *My devices* will list a new device. */
  readonly listedNameOf: (device: DeviceProfile) => string;
  /** Records the confirmed device, and makes its invites. */
  readonly grant: (
    device: DeviceProfile,
  ) => Promise<
    Result<{ readonly offers: readonly GroupOffer[]; readonly devices: DeviceProfile[] }, PeerError>
  >;
  readonly onChanged: () => void;
}

export class PairingInitiator {
  readonly #deps: PairingInitiatorDeps;
  readonly #deadline = new Alarm(() => this.#onDeadline());
  #step: PairingInitiatorStep = { kind: 'preparing' };
  #requester: { readonly key: PeerKey; readonly device: DeviceProfile } | null = null;
  #hasEnded = false;

  constructor(deps: PairingInitiatorDeps) {
    this.#deps = deps;
  }

  get view(): PairingInitiatorView {
    return { medium: this.#deps.medium, ...this.#step };
  }

  async start(): Promise<void> {
    const { pairing, prefix, reach } = this.#deps;
    const opened = await pairing.open({
      inviteLink: null,
      usesNatTraversal: reach.usesNatTraversal,
      onEvent: (event) => {
        if (event.kind === 'error' && endsPairing(event.error))
          this.#fail(rejectionText(event.error));
      },
      onNote: (note, author) => this.#onNote(note, author),
    });
    const until = wallNow() + PAIRING_MS;
    const link = opened.ok ? await this.#makeLink(opened.value, until) : opened;
    if (!link.ok) return this.#fail(rejectionText(link.error));
    const page = await prefix();
    if (!page.ok) return this.#fail(page.error.message);
    if (this.#hasEnded) return;
    this.#deadline.within(PAIRING_MS);
    this.#show({ kind: 'waiting', link: page.value + link.value, until });
  }

  /** `number` is the confirmation number on screen, so a click can only confirm the request that the user saw. */
  async confirm(number: string): Promise<void> {
    const { grant, pairing } = this.#deps;
    const requester = this.#requester;
    if (this.#step.kind !== 'asking' || this.#step.number !== number || requester === null) return;
    this.#show({ kind: 'sending', name: this.#step.name });
    this.#deadline.clear();
    this.#deadline.within(ACKNOWLEDGEMENT_TIMEOUT_MS);
    const granted = await grant(requester.device);
    if (!granted.ok) {
      if (!this.#hasEnded) await pairing.send({ kind: 'refusal' }, requester.key);
      return this.#fail(granted.error.message);
    }
    const { devices, offers } = granted.value;
    const grantNote: DeviceNote = { kind: 'grant', devices, groups: offers.length };
    for (const note of [...notesWithOffers(offers), grantNote])
      if (!this.#hasEnded) await pairing.send(note, requester.key);
  }

  /** Ends the pairing, and refuses a device that awaits confirmation. */
  async end(): Promise<void> {
    if (this.#hasEnded) return;
    const isAsking = this.#step.kind === 'asking';
    this.#hasEnded = true;
    this.#deadline.clear();
    if (isAsking && this.#requester !== null)
      await this.#deps.pairing.send({ kind: 'refusal' }, this.#requester.key);
    await this.#deps.pairing.close();
  }

  async #makeLink(peer: Peer, until: number): Promise<Result<string, PeerError>> {
    const { relays } = this.#deps.reach;
    const chosen =
      relays.length > 0 ? await peer.mailbox.servers.chooseRelays({ relays }) : ok(null);
    if (!chosen.ok) return chosen;
    const made = await peer.membership.makeInvite({ until, uses: 1 });
    if (!made.ok) return made;
    const parsed = parseInviteAllowingNoSeeds(made.value.link ?? '');
    if (!parsed.ok) return notReady(parsed.error);
    return ok(
      pairingLinkOf(formatInvite({ ...parsed.value, groupName: '', inviterName: '', relays })),
    );
  }

  #onNote(note: DeviceNote, author: PeerKey): void {
    const step = this.#step;
    if (this.#hasEnded) return;
    if (note.kind === 'hello' && step.kind === 'waiting') {
      const number = String(crypto.randomInt(0, 1_000_000)).padStart(6, '0');
      this.#requester = { key: author, device: note.device };
      this.#show({ kind: 'asking', name: this.#deps.listedNameOf(note.device), number });
      void this.#deps.pairing.send({ kind: 'number', number }, author);
    } else if (author !== this.#requester?.key) {
      if (step.kind === 'asking') this.#fail(t.devices.offer.usedTwice);
    } else if (note.kind === 'refusal' && step.kind === 'asking') {
      this.#fail(t.devices.offer.cancelled);
    } else if (note.kind === 'done' && step.kind === 'sending') {
      void this.end();
      this.#show({ kind: 'linked', name: step.name });
    }
  }

  #onDeadline(): void {
    const { expired, unconfirmed } = t.devices.offer;
    this.#fail(this.#step.kind === 'sending' ? unconfirmed : expired);
  }

  #fail(message: string): void {
    if (this.#hasEnded) return;
    void this.end();
    this.#show({ kind: 'failed', message });
  }

  #show(step: PairingInitiatorStep): void {
    this.#step = step;
    this.#deps.onChanged();
  }
}
