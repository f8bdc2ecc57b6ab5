/** The device linking in progress, on either side, and its effects on this device's state. */
import { network } from '#platform/network';
import { t } from '../../../shared/i18n/texts.ts';
import type { FormError, GroupRef } from '../../../shared/ipc/contract.ts';
import type { DeviceLinks, DevicesView, PairingMedium } from '../../../shared/ipc/devices.ts';
import { chosenRelaysOf } from '../../../shared/mailbox/availability.ts';
import { meansInvalidInvite, type PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { notReady } from '../../groups/error-text.ts';
import { isCopiedLink, makeCopiedLink } from './copied-links.ts';
import { createDeviceKey } from './device-key.ts';
import { freeDeviceName } from './device-list.ts';
import {
  type DeviceProfile,
  type GroupOffer,
  type VouchedProfile,
  vouchedSchema,
} from './device-note.ts';
import { type DeviceServiceDeps, PAIRING_REF } from './device-service-deps.ts';
import { freshDeviceState, type LocalDevice } from './device-store.ts';
import type { DeviceSync } from './device-sync.ts';
import { makeOffers } from './group-offers.ts';
import { type DeviceContext, joinObstacleFor, type SyncedGroup } from './synced-groups.ts';
import { addOffers } from './offered-groups.ts';
import { PairingInitiator, type PairingInitiatorDeps } from './pairing-initiator.ts';
import { pairingSiteOf } from './pairing-media.ts';
import { PairingResponder, parsePairingOrDeviceLinks } from './pairing-responder.ts';
import type { Pairing } from './pairing.ts';
import * as v from 'valibot';

export interface LinkingDeps extends DeviceContext {
  readonly sync: DeviceSync;
  readonly pairing: Pairing;
  /** The names in *My devices*. */
  readonly listedNames: () => readonly string[];
}

/** Creates this device's key and profile. The id is new, so that a device that was retired can be linked again. */
export function createLocalDevice(
  { kind, site }: Pick<DeviceServiceDeps, 'kind' | 'site'>,
  name: string,
): LocalDevice {
  const isOnSite = kind !== 'computer' && site(null) !== null;
  const { id, secret } = createDeviceKey();
  return { secret, self: { id, name, kind, ...(isOnSite && { isOnSite }) } };
}

export class Linking {
  readonly #deps: LinkingDeps;
  #initiator: PairingInitiator | null = null;
  #responder: PairingResponder | null = null;
  /** Shown unless the responder has a view: why a link was refused at once, or the prompt to share this device's groups. */
  #notice: DevicesView['responder'] = null;

  constructor(deps: LinkingDeps) {
    this.#deps = deps;
  }

  get view(): Pick<DevicesView, 'initiator' | 'responder'> {
    return {
      initiator: this.#initiator?.view ?? null,
      responder: this.#responder?.view ?? this.#notice,
    };
  }

  /** Starts linking on the existing device, which shows a pairing link. */
  async startPairing(medium: PairingMedium): Promise<void> {
    const { manager, pairing } = this.#deps;
    const ended = this.end();
    const initiator = new PairingInitiator({
      pairing,
      medium,
      reach: this.#reachFor(medium),
      prefix: () => this.#prefixFor(medium),
      listedNameOf: ({ name }) => freeDeviceName(name, this.#deps.listedNames()),
      grant: (device) => this.#grant(device, medium),
      onChanged: () => manager.notifyChanged(),
    });
    this.#initiator = initiator;
    await ended;
    if (this.#initiator === initiator) await initiator.start();
  }

  async confirm(number: string): Promise<void> {
    await this.#initiator?.confirm(number);
  }

  /** Creates one device link per group, to be pasted into the Home Screen app: see copied-links.ts. */
  async makeLinks(): Promise<DeviceLinks> {
    const { deviceStore, manager, syncedGroups, sync } = this.#deps;
    const linkTo = async (membership: SyncedGroup | null): Promise<string | null> =>
      membership === null || joinObstacleFor(deviceStore.head.self, membership) !== null
        ? null
        : makeCopiedLink(membership);
    const refs = this.#currentGroups();
    const links = await sync.reconciler.command(() =>
      Promise.all(refs.map((ref) => linkTo(syncedGroups.get(ref)))),
    );
    const leftOut = refs.filter((_, index) => links[index] === null);
    return {
      text: links.filter((link) => link !== null).join(' '),
      leftOut: leftOut.flatMap((ref) => manager.get(ref)?.card().name ?? []),
    };
  }

  /** Shows the refusal of a pasted link. A link from a note fails silently, since its group is offered again. */
  onOpenFailed(link: string, { code, message }: FormError): void {
    if (!isCopiedLink(link)) return;
    this.#showError(meansInvalidInvite(code) ? t.devices.request.expired : message);
  }

  #showError(message: string): void {
    this.#notice = { kind: 'failed', message };
    this.#deps.manager.notifyChanged();
  }

  /** Asks the user to confirm a link. A linking in progress is never interrupted, since any program can open a link. */
  open(text: string): Result<null, FormError> {
    const { manager, pairing } = this.#deps;
    const links = parsePairingOrDeviceLinks(text);
    if (!links.ok) return err({ field: 'inviteLink', code: 'BAD_INVITE', message: links.error });
    const { initiator, responder } = this.view;
    if (responder?.kind === 'waiting') return ok(null);
    const isOffering =
      initiator !== null && initiator.kind !== 'linked' && initiator.kind !== 'failed';
    this.#responder = null;
    if (isOffering) this.#showError(t.devices.request.isOffering);
    else if (this.#isLinked) this.#showError(t.devices.request.alreadyLinked);
    else {
      const onChanged = (): void => manager.notifyChanged();
      this.#notice = null;
      this.#responder = new PairingResponder({ pairing, text, links: links.value, onChanged });
      onChanged();
    }
    return ok(null);
  }

  /** Continues on the new device, once the user has confirmed the opened link. */
  async accept(name: string): Promise<void> {
    if (this.#responder?.view?.kind !== 'question') return;
    // Checked again: if the link launched the app, it was handled before the groups opened, and only they show whether this device is
    // already linked.
    if (this.#isLinked) {
      this.#responder = null;
      return this.#showError(t.devices.request.alreadyLinked);
    }
    const identity = createLocalDevice(this.#deps, name);
    await this.#responder.accept(identity.self, (...granted) =>
      this.#becomeLinked(identity, ...granted),
    );
  }

  /**
   * Call before joining with invites that may come from a stranger: stops sharing this device's current groups until the user confirms.
   * Returns false if this device is already linked, since the user's other devices would share the groups anyway.
   */
  withholdGroups(): boolean {
    if (this.#isLinked) return false;
    const withheld = this.#currentGroups();
    this.#deps.deviceStore.change({ withheld });
    if (withheld.length > 0) this.#notice = { kind: 'sharing' };
    return true;
  }

  #currentGroups(): GroupRef[] {
    const { manager, settingsStore } = this.#deps;
    return settingsStore.refs().filter((ref) => manager.get(ref)?.hasMembershipEnded === false);
  }

  get #isLinked(): boolean {
    return this.#deps.syncedGroups
      .allIncludingUnshared()
      .some(({ siblings }) => siblings.length > 0);
  }

  /** Dismisses the notice, and cancels the linking unless that notice was an error about an opened link. */
  async end(): Promise<void> {
    const hadError = this.#notice?.kind === 'failed';
    this.#notice = null;
    this.#deps.manager.notifyChanged();
    if (!hadError) await this.close();
  }

  async close(): Promise<void> {
    const initiator = this.#initiator;
    const responder = this.#responder;
    [this.#initiator, this.#responder] = [null, null];
    await Promise.all([initiator?.end(), responder?.end()]);
  }

  /** Chooses whether the pairing uses the DHT, and which relays. It uses either only if one of the user's groups does already. */
  #reachFor(medium: PairingMedium): PairingInitiatorDeps['reach'] {
    const statuses = this.#deps.syncedGroups.all().map(({ status }) => status);
    const relays = chosenRelaysOf(statuses.find(({ mailbox }) => mailbox?.state === 'on'));
    return {
      usesNatTraversal:
        medium === 'computer' && statuses.some(({ natTraversal }) => natTraversal !== 'off'),
      relays: medium === 'wifi' ? [] : relays.map(({ url }) => url),
    };
  }

  async #prefixFor(medium: PairingMedium): Promise<Result<string, PeerError>> {
    const { pages } = this.#deps;
    const site = pairingSiteOf(this.#deps);
    if (medium === 'site' && site !== null) return ok(`${site.replace(/\/$/, '')}/app/#`);
    if (medium !== 'wifi' || !pages) return ok('');
    if (network.machineHosts().length === 0) return notReady(t.devices.offer.noNetwork);
    const page = await pages.serve(PAIRING_REF);
    return page.ok ? ok(`${page.value}#`) : page;
  }

  /** Records the confirmed device and makes its invites. It is persisted before they are sent, so that it can always be retired. */
  #grant(device: DeviceProfile, medium: PairingMedium): ReturnType<PairingInitiatorDeps['grant']> {
    const { deviceStore, settingsStore, syncedGroups, sync } = this.#deps;
    return sync.reconciler.command(async () => {
      const { devices, self } = deviceStore.head;
      const { trusts } = syncedGroups.trust();
      const others = Object.values(devices).filter(({ id }) => trusts(id));
      const isAtPage = medium === 'wifi';
      const saved = await settingsStore.store.transactDurably(() =>
        deviceStore.putDevice({ ...device, linkedAt: wallNow(), isVouched: true, isAtPage }),
      );
      if (!saved.ok) return saved;
      const offers = await makeOffers(this.#deps, device, syncedGroups.all());
      // Parsing drops the fields that are local to this device, such as `isAtPage`.
      const known = [{ ...self, isVouched: true }, ...others];
      return ok({ offers, devices: known.map((profile) => v.parse(vouchedSchema, profile)) });
    });
  }

  #becomeLinked(
    { secret, self }: LocalDevice,
    devices: readonly VouchedProfile[],
    offers: readonly GroupOffer[],
  ): boolean {
    const { deviceStore, settingsStore, sync } = this.#deps;
    const linked = settingsStore.store.transact(() => {
      deviceStore.replace({
        ...freshDeviceState({ secret, self: { ...self, linkedAt: wallNow() } }),
        devices: Object.fromEntries(devices.map((profile) => [profile.id, profile])),
        withheld: this.#currentGroups(),
      });
      addOffers(this.#deps, offers);
    });
    if (!linked.ok) return false;
    if (deviceStore.head.withheld.length > 0) this.#notice = { kind: 'sharing' };
    sync.scheduleReconcile(0);
    return true;
  }
}
