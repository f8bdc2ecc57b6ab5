/**
 * Linking, on the new device. It opens no connection until the user has confirmed that the link is their own. It then
 * accepts notes only from the link's maker, so another holder of the link can send it neither a number nor a group.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type { PairingResponderView } from '../../../shared/ipc/devices.ts';
import { meansInvalidInvite, type PeerError, type PeerKey } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import {
  formatInvite,
  type ParsedInviteLink,
  parseAnyLink,
  parseDeviceLink,
} from '../../peer/keys/invite.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { hasDhtAddress } from '../../util/addresses.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import { rejectionText } from '../../groups/error-text.ts';
import { copiedLinksIn, offersIn } from './copied-links.ts';
import type { DeviceNote, DeviceProfile, GroupOffer, VouchedProfile } from './device-note.ts';
import { endsPairing, type Pairing, PAIRING_MS } from './pairing.ts';

/** Timeout for the other device's confirmation number; tripled if the pairing goes through the mailbox. */
const CONFIRMATION_TIMEOUT_MS = 10_000;

type Links = readonly [ParsedInviteLink, ...ParsedInviteLink[]];

/** Parses a pairing link, or device links to one group each. The error is worded for the user. */
export function parsePairingOrDeviceLinks(text: string): Result<Links, string> {
  const { damaged, isInvitation } = t.devices.request;
  const found = parseAnyLink(text);
  if (found.kind === 'invite' && found.link.ok) return err(isInvitation);
  const parsed = found.kind === 'pairing' ? [found.link] : copiedLinksIn(text).map(parseDeviceLink);
  const [first, ...rest] = parsed.flatMap((link) => (link.ok ? [link.value] : []));
  const areAllValid = first !== undefined && parsed.every((link) => link.ok);
  return areAllValid ? ok([first, ...rest]) : err(damaged);
}

/** Stores the user's other devices, and the groups to join. False if that could not be saved. */
type OnGranted = (devices: readonly VouchedProfile[], offers: readonly GroupOffer[]) => boolean;

export interface PairingResponderDeps {
  readonly pairing: Pairing;
  /** The pasted text, from which `links` were parsed. */
  readonly text: string;
  readonly links: Links;
  readonly onChanged: () => void;
}

export class PairingResponder {
  readonly #deps: PairingResponderDeps;
  readonly #numberTimeout = new Alarm(() => this.#onNumberTimeout());
  readonly #deadline = new Alarm(() => this.#fail(t.devices.request.expired));
  readonly #offers: GroupOffer[] = [];
  #view: PairingResponderView | null;
  #grant: Extract<DeviceNote, { kind: 'grant' }> | null = null;

  constructor(deps: PairingResponderDeps) {
    this.#deps = deps;
    const usesInternet = deps.links.some(
      ({ relays, seeds }) => relays !== undefined || seeds.some(hasDhtAddress),
    );
    this.#view = { kind: 'question', usesInternet };
  }

  /** Null once the device is linked, or the pairing has ended. */
  get view(): PairingResponderView | null {
    return this.#view;
  }

  async accept(self: DeviceProfile, onGranted: OnGranted): Promise<void> {
    const { links, pairing } = this.#deps;
    const [link] = links;
    if (this.#view?.kind !== 'question') return;
    if (link.person !== undefined) {
      const offers = offersIn(this.#deps.text, self.name);
      this.#show(
        onGranted([], offers) ? null : { kind: 'failed', message: t.devices.request.notSaved },
      );
      return;
    }
    this.#show({ kind: 'waiting', number: null, seemsUnreachable: false });
    this.#numberTimeout.within((link.relays === undefined ? 1 : 3) * CONFIRMATION_TIMEOUT_MS);
    this.#deadline.within(PAIRING_MS);
    const opened = await pairing.open({
      inviteLink: formatInvite(link),
      usesNatTraversal: null,
      onEvent: (event) => this.#onEvent(event, self),
      onNote: (note, author) => {
        if (author === this.#initiatorKey) void this.#onNote(note, onGranted);
      },
    });
    if (!opened.ok) this.#onError(opened.error);
  }

  /** Ends the pairing. First sends the note `last`, if the other device has sent its confirmation number. */
  async end(last: DeviceNote = { kind: 'refusal' }): Promise<void> {
    const view = this.#view;
    this.#view = null;
    this.#numberTimeout.clear();
    this.#deadline.clear();
    if (view?.kind !== 'waiting') return;
    if (view.number !== null) await this.#deps.pairing.send(last, this.#initiatorKey);
    await this.#deps.pairing.close();
  }

  get #initiatorKey(): PeerKey {
    return this.#deps.links[0].bearerInvite.invite.maker;
  }

  #onEvent(event: PeerEvent, device: DeviceProfile): void {
    const view = this.#view;
    if (view?.kind !== 'waiting') return;
    if (event.kind === 'ready')
      void this.#deps.pairing.send({ kind: 'hello', device }, this.#initiatorKey);
    else if (event.kind === 'error' && endsPairing(event.error)) this.#onError(event.error);
    else if (event.kind === 'status' && view.number !== null) {
      const { mailbox, peers } = event.status;
      const seemsUnreachable = mailbox === undefined && !peers.some(({ connected }) => connected);
      if (seemsUnreachable !== view.seemsUnreachable) this.#show({ ...view, seemsUnreachable });
    }
  }

  async #onNote(note: DeviceNote, onGranted: OnGranted): Promise<void> {
    if (this.#view?.kind !== 'waiting') return;
    if (note.kind === 'number')
      this.#show({ kind: 'waiting', number: note.number, seemsUnreachable: false });
    else if (note.kind === 'refusal') this.#fail(t.devices.request.refused);
    else if (note.kind === 'groups') this.#offers.push(...note.groups);
    else if (note.kind === 'grant') this.#grant = note;
    // Wait for the grant and for as many offers as it announces, because mail may arrive out of order.
    if (this.#grant === null || this.#offers.length < this.#grant.groups) return;
    if (!onGranted(this.#grant.devices, this.#offers))
      return this.#fail(t.devices.request.notSaved);
    const ended = this.end({ kind: 'done' });
    this.#deps.onChanged();
    await ended;
  }

  /** Handles the timeout for the confirmation number. Checks expiry locally, because an expired pairing is deleted and can't answer. */
  #onNumberTimeout(): void {
    if (this.#view?.kind !== 'waiting' || this.#view.number !== null) return;
    if (wallNow() > this.#deps.links[0].bearerInvite.invite.until)
      this.#fail(t.devices.request.expired);
    else this.#show({ ...this.#view, seemsUnreachable: true });
  }

  #onError(error: PeerError): void {
    this.#fail(meansInvalidInvite(error.code) ? t.devices.request.expired : rejectionText(error));
  }

  #fail(message: string): void {
    if (this.#view?.kind !== 'waiting') return;
    void this.end();
    this.#show({ kind: 'failed', message });
  }

  #show(view: PairingResponderView | null): void {
    this.#view = view;
    this.#deps.onChanged();
  }
}
