/** The state of a window's start screen, and the ways in which a user starts or joins a group. */
import { network } from '#platform/network';
import { t } from '../../../shared/i18n/texts.ts';
import { areClubRelays } from '../../../shared/mailbox/club-server.ts';
import { hasLink, isDeviceOrPairingLink } from '../../../shared/invites/join-text.ts';
import type {
  FormError,
  GroupRef,
  InviteLinkInfo,
  JoinForm,
  RequestedProfile,
  StartForm,
  StartView,
} from '../../../shared/ipc/contract.ts';
import type { Args, Handlers, START_SCREEN_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { parseInvite, type ParsedInviteLink } from '../../peer/keys/invite.ts';
import { isOwnAddress, parseAddress } from '../../util/addresses.ts';
import { hexOf } from '../../util/bytes.ts';
import { ownAddressError } from '../../groups/opener/form-errors.ts';
import {
  isByMail,
  type JoinTarget,
  joinTargetOf,
  leadsToPublicServers,
} from '../../groups/opener/join-target.ts';
import { type Prefill, proposeProfile } from '../../groups/opener/onboarding-defaults.ts';
import { joinParams, type OpenParams, foundParams } from '../../groups/opener/open-params.ts';
import type { GroupManager } from '../../groups/group-manager.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import type { UserServices } from '../user-services.ts';
import { beginJoin, joinsTo, mailJoinWith, renewMailJoin } from '../../groups/joins.ts';
import { emptyStartView, inviteInfoOf } from './start-view.ts';

export interface StartScreenDeps {
  readonly manager: GroupManager;
  readonly settingsStore: SettingsStore;
  readonly user: UserServices;
  readonly version: string;
  /** The user's login name; empty if there is no usable one. */
  readonly accountName: () => string;
  /** Form values from the command line. */
  readonly prefill: Prefill;
  /** Whether this host can reach an invite's group at all. Absent if it may reach any. */
  readonly canReach?: (link: ParsedInviteLink) => boolean;
}

/** The part of `WindowController` that the start screen uses. */
interface OwningWindow {
  readonly selected: GroupRef | null;
  readonly select: (ref: GroupRef | null) => void;
  readonly refreshSoon: () => void;
}

function deviceLinkError(): FormError {
  return { field: 'inviteLink', code: 'DEVICE_LINK', message: t.devices.request.notInvitation };
}

/** What a link's relays tell a member of its group. */
function newsIn(
  relays: readonly string[],
  session: GroupSession,
): { readonly mayHaveMoved: boolean; readonly hasMissed: boolean } {
  const known = session.settings?.clubRelays ?? [];
  return {
    mayHaveMoved: known.length > 0 && areClubRelays(relays) && relays.join() !== known.join(),
    hasMissed: relays.length > 0 && (session.lastStatus?.mailbox?.state ?? 'joining') === 'joining',
  };
}

export class StartScreen implements Handlers<typeof START_SCREEN_REQUESTS> {
  readonly #deps: StartScreenDeps;
  readonly #window: OwningWindow;
  #prefill: Prefill;
  #view: StartView;

  constructor(deps: StartScreenDeps, window: OwningWindow) {
    this.#deps = deps;
    this.#window = window;
    this.#prefill = deps.prefill;
    this.#view = emptyStartView(deps.version);
  }

  get view(): StartView {
    return this.#view;
  }

  clearError(): void {
    this.#view = { ...this.#view, error: null };
  }

  startGroup(form: StartForm): Promise<Result<null, FormError>> {
    return this.#open(foundParams(form));
  }

  /**
   * Joins with the form's values, and succeeds once the peer is up and dialling. An invite to one of the user's groups
   * selects that group instead of creating a second membership.
   */
  async joinGroup({
    seed,
    inviteLink,
    code,
    ...requested
  }: JoinForm): Promise<Result<null, FormError>> {
    if (isDeviceOrPairingLink(inviteLink)) return err(deviceLinkError());
    if (inviteLink === '' && this.#isThisApp(seed, requested)) return err(ownAddressError());
    const seeds = seed === '' ? [] : [seed];
    const target = joinTargetOf({ seeds, inviteLink: inviteLink || null, code: code || null });
    if ((await this.#showGroupOf(target)) || this.#showMailJoin(target)) return ok(null);
    if (target.parsedLink !== null && this.#deps.canReach?.(target.parsedLink) === false)
      return err({ field: null, code: 'BAD_INVITE', message: t.club.otherServer });
    this.#agreeByLink(target);
    return this.#join(requested, target);
  }

  /**
   * Joins a group from the command line. Unlike `joinGroup`, an unfinished join is not resumed at the next start,
   * unless it uses the mailbox: the next start's command line decides what to join.
   */
  async joinFromCommandLine(
    requested: RequestedProfile,
    target: JoinTarget,
  ): Promise<Result<null, FormError>> {
    if (this.#showMailJoin(target)) return ok(null);
    this.#agreeByLink(target);
    if (isByMail(target)) return this.#join(requested, target);
    return this.#open(joinParams(requested, target));
  }

  /** Withdraws the request, and returns to the start screen with the values that the user had entered. */
  async cancelJoin({ group: ref }: Args<'cancelJoin'>): Promise<Result<null, PeerError>> {
    const session = this.#deps.manager.get(ref);
    if (session?.phase.kind !== 'joining') return ok(null);
    return this.#deps.user.leaving.cancelJoin(session, () => {
      if (this.#window.selected === ref) this.showForm(session.opener.prefill ?? {});
    });
  }

  /** Parses an invite link for the form. */
  readInvite({ link }: Args<'readInvite'>): Result<InviteLinkInfo, FormError> {
    if (isDeviceOrPairingLink(link)) return err(deviceLinkError());
    const parsed = parseInvite(link);
    if (!parsed.ok) {
      const message = hasLink(link) ? t.invitation.damaged : t.invitation.none;
      return err({ field: 'inviteLink', code: 'BAD_INVITE', message });
    }
    const session = this.#groupOf(parsed.value);
    const leadsBack =
      session !== null &&
      !session.hasConnectedPeer &&
      Object.values(newsIn(parsed.value.relays ?? [], session)).includes(true);
    return ok({
      ...inviteInfoOf(parsed.value),
      existingGroup: session?.ref ?? null,
      ...(leadsBack && { leadsBack }),
    });
  }

  /** Shows the start screen with prefilled values and the last attempt's error. */
  showForm(prefill: Prefill, error: FormError | null = null): void {
    this.fillForm(prefill, error);
    this.#window.select(null);
  }

  /** Like {@link showForm}, but it tells the window nothing. */
  fillForm(prefill: Prefill, error: FormError | null): void {
    this.#prefill = { ...this.#prefill, isFromClipboard: false, ...prefill };
    const { inviteLink = '', isFromClipboard = false } = this.#prefill;
    this.#view = { ...this.#view, inviteLink, isFromClipboard, error };
  }

  /** Drops the form's invitation once the user is in its group, also by another way, such as a passkey or a second link. */
  onGroupOpened(): void {
    const parsed = parseInvite(this.#view.inviteLink);
    if (parsed.ok && this.#groupOf(parsed.value) !== null) this.fillForm({ inviteLink: '' }, null);
  }

  /**
   * Handles a link from outside the app. An invite selects its group, or prefills the start screen. A device or pairing
   * link only opens a confirmation.
   */
  async showInvite(inviteLink: string): Promise<void> {
    if (isDeviceOrPairingLink(inviteLink)) {
      const opened = await this.#deps.user.devices.requests.beginLinking({ link: inviteLink });
      if (!opened.ok) this.showForm({}, { ...opened.error, field: null });
      else if (this.#window.selected === null) this.showForm({});
      return;
    }
    const target = joinTargetOf({ inviteLink });
    if ((await this.#showGroupOf(target)) || this.#showMailJoin(target)) return;
    // Reuses the name from an unfinished join to the same group.
    const [older] = joinsTo(this.#deps.settingsStore, target);
    // One tap sends this form, so it must come with the user's name.
    if (this.#deps.settingsStore.groups().length > 0) await this.refreshDefaults();
    this.showForm({ inviteLink, ...(older && { name: older.name }) });
  }

  /** Joins the visible group that has answered the user's invite request. The link is short-lived, so the join is not stored. */
  async joinWithRequestedInvite(requestedLink: string, name: string): Promise<void> {
    const target = joinTargetOf({ inviteLink: requestedLink });
    if (await this.#showGroupOf(target)) return;
    // An unfinished join to that group must be renewed, or the user could be admitted twice.
    if (joinsTo(this.#deps.settingsStore, target).length > 0)
      return this.joinWithName(requestedLink, name);
    const params = joinParams({ ...this.#view.proposed, name }, target);
    const joined = await this.#open({ ...params, requestedLink });
    if (!joined.ok) this.showForm({ name }, joined.error);
  }

  /** Joins without the form, for a user who has agreed on the site's invitation page, which explains what joining implies. */
  async joinWithName(inviteLink: string, name: string): Promise<void> {
    if (name === '') {
      if (!(await this.#showGroupOf(joinTargetOf({ inviteLink }))))
        this.showForm({ name, inviteLink });
      return;
    }
    const form = { ...this.#view.proposed, name, seed: '', inviteLink, code: '' };
    const joined = await this.joinGroup(form);
    if (!joined.ok) this.showForm({ name, inviteLink }, joined.error);
  }

  /** Refreshes the start screen's defaults. A proposed port is replaced silently if it is in use later. */
  async refreshDefaults(): Promise<RequestedProfile> {
    const { accountName, settingsStore, user } = this.#deps;
    const name = await user.profileName();
    const prefill = { ...(name !== undefined && { name }), ...this.#prefill };
    const proposed = await proposeProfile(settingsStore.groups(), prefill, accountName);
    this.#view = { ...this.#view, proposed };
    this.#window.refreshSoon();
    return proposed;
  }

  /**
   * Whether one of this app's groups listens at the address, or the address has the id and port of the peer that is about
   * to start, which would found a group. Without an id that peer decides, since its port may be another program's.
   */
  #isThisApp(seed: string, requested: RequestedProfile): boolean {
    const machine = [...network.machineHosts(), ...network.machineNames()];
    const listeners = this.#deps.manager
      .list()
      .flatMap(({ phase }) => (phase.kind === 'open' ? [phase.self] : []));
    const parsed = parseAddress(seed);
    if (!parsed.ok) return false;
    const hasOwnId = requested.id !== null && parsed.value.id === requested.id;
    const own = hasOwnId ? [...listeners, requested] : listeners;
    return own.some((listener) => isOwnAddress(parsed.value, listener, machine));
  }

  /** Joining by a link to public servers is the user's yes to them. */
  #agreeByLink(target: JoinTarget): void {
    if (leadsToPublicServers(target)) this.#deps.settingsStore.allowPublicServers();
  }

  #join(requested: RequestedProfile, target: JoinTarget): Promise<Result<null, FormError>> {
    const renewed = renewMailJoin(this.#deps, { requested, target });
    if (renewed === null)
      return this.#openAndSelect(requested.port, (ref, mayUseOtherPort) =>
        beginJoin(this.#deps, { ref, requested, target }, mayUseOtherPort),
      );
    this.#window.select(renewed.ref);
    return renewed.outcome;
  }

  /** Selects the unfinished join by mail that has this invite; false if there is none. */
  #showMailJoin(target: JoinTarget): boolean {
    const ref = mailJoinWith(this.#deps.settingsStore, target);
    if (ref !== null) this.#window.select(ref);
    return ref !== null;
  }

  /** Opens a new group without storing a join. */
  #open(opening: OpenParams): Promise<Result<null, FormError>> {
    return this.#openAndSelect(opening.profile.port, (ref, mayUseOtherPort) =>
      this.#deps.manager.addAndOpen(ref, opening, mayUseOtherPort),
    );
  }

  /** Shows the new group that `start` opens. The form stays on screen until its peer has started. */
  async #openAndSelect(
    port: number,
    start: (ref: GroupRef, mayUseOtherPort: boolean) => Promise<Result<null, FormError>>,
  ): Promise<Result<null, FormError>> {
    const ref = this.#deps.settingsStore.newRef();
    const selectedBefore = this.#window.selected;
    // If the app proposed the port and it is in use by now, another one is chosen silently.
    const mayUseOtherPort = port === this.#view.proposed.port && port !== this.#deps.prefill.port;
    const opened = await start(ref, mayUseOtherPort);
    if (!opened.ok) return opened;
    this.#prefill = {};
    this.#view = { ...this.#view, inviteLink: '', error: null };
    // If the user has selected another group meanwhile, it stays selected.
    if (this.#window.selected === selectedBefore) this.#window.select(ref);
    return opened;
  }

  /**
   * Selects the group of an invite; false if the user is not a member. Reopens the group with the invite's seeds if no member is
   * connected, or if the link has news: the relays of a club that may have moved, or of a mailbox that this member has not heard of.
   */
  async #showGroupOf(target: JoinTarget): Promise<boolean> {
    const { inviteLink, parsedLink } = target;
    const session = parsedLink && this.#groupOf(parsedLink);
    if (session === null) return false;
    this.#window.select(session.ref);
    const { settingsStore } = this.#deps;
    const { relays = [], seeds = [] } = parsedLink ?? {};
    const { hasMissed, mayHaveMoved } = newsIn(relays, session);
    if (mayHaveMoved) settingsStore.updateGroupNow(session.ref, { linkRelays: [...relays] });
    if (hasMissed)
      settingsStore.updateGroupNow(session.ref, { returnLink: inviteLink ?? undefined });
    if (!mayHaveMoved && !hasMissed && session.hasConnectedPeer) return true;
    // A link does not answer the question that the group's window is asking.
    const isAsked = session.lastStatus?.awaitsConsent === true;
    if (session.settings?.staysOut !== true && !isAsked) this.#agreeByLink(target);
    await session.opener.reopenGroup({ seeds });
    return true;
  }

  /** A club gets a new id when it moves, which its members may learn only through this link. */
  #groupOf({ groupId, origin = groupId, relays = [] }: ParsedInviteLink): GroupSession | null {
    return this.#deps.manager.findByGroupId(hexOf(areClubRelays(relays) ? origin : groupId));
  }
}
