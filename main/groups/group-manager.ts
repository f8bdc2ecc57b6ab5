/**
 * Owns all of the user's groups, which are open at the same time. Groups are independent: none blocks another, and a
 * failure shows only on that group's card.
 */
import { files } from '#platform/files';
import { t } from '../../shared/i18n/texts.ts';
import type { FormError, GroupEvent, GroupRef } from '../../shared/ipc/contract.ts';
import { usesMailbox } from '../../shared/mailbox/availability.ts';
import { type Debt, weightiestOf } from '../../shared/status/debt.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import type { StopMode } from '../peer/assembly/peer.ts';
import { isLoopbackHost } from '../util/addresses.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
import { type OpenParams, reopenParams, resumeJoinParams } from './opener/open-params.ts';
import { markFolderForDeletion, removeFolder, removeMarkedFolders } from './group-folders.ts';
import { GroupSession, type GroupSessionDeps } from './session/group-session.ts';
import { compareInGroupList } from './session/group-list-preferences.ts';
import type { UnreplicatedCounts } from './session/unreplicated.ts';
import type { GroupSettings, StoredJoin } from './settings/settings-schema.ts';

/** Receives the events of all groups. */
export interface GroupListener {
  readonly onGroupEvent?: (ref: GroupRef, event: GroupEvent) => void;
  /** A group's phase, status, settings or messages, or the user's state across groups, may have changed. `only` is given if nothing but that group has. */
  readonly onStateChanged?: (only?: GroupSession) => void;
  /** A new group was added to the list. */
  readonly onAdded?: (ref: GroupRef) => void;
  /** A new group could not be opened; `session.opener.failure` has the reason. */
  readonly onOpenFailed?: (session: GroupSession) => void;
  /** A group was removed from the list. */
  readonly onRemoved?: (ref: GroupRef) => void;
  /** Called before the peers stop, while the groups can still be written to. The shutdown waits briefly for the returned promise. */
  readonly beforeShutdown?: () => Promise<void> | undefined;
}

export interface GroupManagerDeps extends Omit<
  GroupSessionDeps,
  'emit' | 'onCardChanged' | 'onOpenFailed'
> {
  /** Removes a group's invite from the user's invite store. */
  readonly forgetInvite: (origin: string) => Promise<void>;
}

/** How many groups open concurrently at startup. More would stall the window and the groups that are already open. */
const OPENS_AT_ONCE = 8;
/** A group that takes longer than this to open gives up its concurrency slot. */
const OPEN_SLOT_MS = 2_000;
const SETTLING_MS_PER_GROUP = 4;
/** Timeout for {@link GroupListener.beforeShutdown}. */
const SHUTDOWN_WAIT_MS = 1_000;

export class GroupManager {
  readonly #deps: GroupManagerDeps;
  readonly #listed = new Map<GroupRef, GroupSession>();
  /** Groups that are being added to the list or removed from it. */
  readonly #unlisted = new Set<GroupSession>();
  readonly #listeners = new Set<GroupListener>();
  #isShutDown = false;
  #isOpeningAll = false;

  constructor(deps: GroupManagerDeps) {
    this.#deps = deps;
    const { settingsStore } = deps;
    for (const { ref } of [...settingsStore.groups(), ...settingsStore.joins()]) {
      this.#listed.set(ref, this.#createSession(ref));
    }
    settingsStore.onSettingsSaved(() => this.applySettings());
    settingsStore.onPublicServersAllowed(() => {
      for (const { opener, reach } of [...this.#listed.values(), ...this.#unlisted])
        opener.guard(() => reach.followConsent());
      this.notifyChanged();
    });
    settingsStore.synced.onReceived((changed) => {
      const scopes = new Set(changed.map(({ scope }) => scope));
      for (const session of this.#listed.values())
        if (scopes.has(session.settings?.origin ?? '')) session.onValuesReceived();
    });
  }

  subscribe(listener: GroupListener): void {
    this.#listeners.add(listener);
  }

  /** True after `shutDown`: no group opens, and listeners get no more card updates. */
  get isShutDown(): boolean {
    return this.#isShutDown;
  }

  /**
   * How long work across all groups should wait after a change; 0 unless {@link openAll} is under way. Each group that opens reports
   * several changes, so such work would otherwise grow with the square of their number.
   */
  get settlingMs(): number {
    return this.#isOpeningAll ? this.#listed.size * SETTLING_MS_PER_GROUP : 0;
  }

  /** The groups in the order of the group list. */
  list(): readonly GroupSession[] {
    return Array.from(this.#listed.values(), (session) => ({
      session,
      at: session.groupListPosition,
    }))
      .sort((a, b) => compareInGroupList(a.at, b.at))
      .map(({ session }) => session);
  }

  /** Null if the user is no longer in the group. */
  get(ref: GroupRef): GroupSession | null {
    return this.#listed.get(ref) ?? null;
  }

  /** Like {@link get}, also for a group that is not in the list, such as one that the user is leaving. */
  sessionOf(ref: GroupRef): GroupSession | null {
    return this.get(ref) ?? [...this.#unlisted].find((session) => session.ref === ref) ?? null;
  }

  /** The stored groups with this origin, open or not, of which the user is still a member. */
  membershipsIn(origin: string): readonly GroupSession[] {
    const sessions = [...this.#listed.values()];
    return sessions.filter((one) => one.settings?.origin === origin && !one.hasMembershipEnded);
  }

  /** Whether any group is open, in which case other peers may depend on this one. */
  get isAnyOpen(): boolean {
    return this.list().some(({ phase }) => phase.kind === 'open');
  }

  /** The groups with unposted welcomes, or with messages or files of the user that no other peer has yet, with their counts. */
  get unreplicated(): readonly UnreplicatedCounts[] {
    return this.list()
      .map(({ unreplicated }) => unreplicated)
      .filter(({ files, messages, unwelcomed = 0 }) => files + messages + unwelcomed > 0);
  }

  /** What has yet to leave this device, in all groups together, without those that the user has left. */
  get debt(): Debt | null {
    return weightiestOf([...this.#listed.values()].map(({ debt }) => debt));
  }

  /** Whether any pending join has no request in a mailbox. Such a join makes progress only while the app runs. */
  get hasUnpostedJoin(): boolean {
    return this.#deps.settingsStore.joins().some(({ ref }) => {
      const phase = this.get(ref)?.phase;
      return phase?.kind !== 'joining' || (phase.mail !== 'posted' && phase.mail !== 'checking');
    });
  }

  /** Posts the mail of all groups, as far as the rate limit allows. Takes at most 2 s. */
  async flushMail(): Promise<void> {
    const peers = this.list().flatMap(({ peerHandle }) => peerHandle?.newestInstance ?? []);
    await Promise.all(peers.map(({ mailbox }) => mailbox.flush()));
  }

  /** The groups that have valid invites, but no other peer to admit the invitees if this app quits. */
  get groupsWithoutOtherAdmitter(): readonly GroupSession[] {
    return this.list().filter(isOnlyAdmitter);
  }

  /** Opens all stored groups, several at a time. Then resumes the joins that were unfinished when the app last quit. */
  async openAll(): Promise<void> {
    const { settingsStore, logger } = this.#deps;
    const waiting = settingsStore.groups().values();
    // The workers share one iterator.
    const openNext = async (): Promise<void> => {
      for (const stored of waiting) await this.#openIfIdle(stored.ref, reopenParams(stored));
    };
    this.#isOpeningAll = true;
    await Promise.all(Array.from({ length: OPENS_AT_ONCE }, openNext));
    this.#isOpeningAll = false;
    for (const join of settingsStore.joins())
      await this.#openIfIdle(join.ref, resumeJoinParams(join));
    await this.#recoverGroups();
    this.notifyChanged();
    if (!this.#isShutDown) await removeMarkedFolders(settingsStore.folder, logger);
  }

  /** Lists and opens the groups that a failed write has kept out of the settings. */
  async #recoverGroups(): Promise<void> {
    const { settingsStore } = this.#deps;
    for (const { isFolder, name } of await files.list(settingsStore.folder).catch(() => [])) {
      const stored = isFolder && !this.#isShutDown ? settingsStore.recoverGroup(name) : null;
      if (stored === null) continue;
      this.#listed.set(stored.ref, this.#createSession(stored.ref));
      await this.#openIfIdle(stored.ref, reopenParams(stored));
    }
  }

  async #openIfIdle(ref: GroupRef, opening: OpenParams): Promise<void> {
    const session = this.sessionOf(ref);
    if (!this.#isShutDown && session?.opener.isIdle === true)
      await waitAtMost(session.opener.open(opening), OPEN_SLOT_MS);
  }

  /**
   * Opens a new group, and lists it once its peer has started. With `mayUseOtherPort`, falls back to a free port if the
   * requested one is in use.
   */
  async addAndOpen(
    ref: GroupRef,
    opening: OpenParams,
    mayUseOtherPort: boolean,
  ): Promise<Result<null, FormError>> {
    if (this.#isShutDown) return err({ field: null, code: 'NOT_READY', message: t.errors.closing });
    const session = this.#createSession(ref);
    this.#unlisted.add(session);
    let opened = await session.opener.open(opening);
    if (!opened.ok && opened.error.code === 'PORT_IN_USE' && mayUseOtherPort) {
      opened = await session.opener.open({ ...opening, profile: { ...opening.profile, port: 0 } });
    }
    this.#unlisted.delete(session);
    if (!opened.ok) return opened;
    this.#listed.set(ref, session);
    for (const listener of this.#listeners) listener.onAdded?.(ref);
    return ok(null);
  }

  /**
   * Restarts a pending join with another invite; null unless the group is still joining. The peer keeps its key: its
   * first join request may still be in the mailbox, and a second key would admit the user twice.
   */
  renewJoin(join: StoredJoin): Promise<Result<null, FormError>> | null {
    const session = this.get(join.ref);
    if (session?.phase.kind !== 'joining') return null;
    return session.opener.stopPeer().then(() => {
      if (this.#isShutDown || this.get(join.ref) === null) return ok(null);
      this.#deps.settingsStore.saveJoin(join);
      return session.opener.open(resumeJoinParams(join));
    });
  }

  /** The user's group with the id that an invite names; null if they are not a member, or must rejoin. */
  findByGroupId(groupId: string): GroupSession | null {
    // After a fork, a group's invites carry a different id.
    const hasGroupId = ({ origin, ref }: GroupSettings): boolean => {
      const status = this.get(ref)?.lastStatus;
      return [origin, status?.groupId, ...(status?.formerGroupIds ?? [])].includes(groupId);
    };
    const known = this.#deps.settingsStore
      .groups()
      .filter(hasGroupId)
      .map(({ ref }) => this.get(ref));
    return known.find((session) => session?.hasMembershipEnded === false) ?? null;
  }

  /** Removes a group from the list and stops its peer. */
  async removeAndStop(session: GroupSession): Promise<void> {
    this.unlist(session);
    await session.opener.stopPeer();
    this.#unlisted.delete(session);
  }

  /** Removes a group from the list. Its peer goes on. */
  unlist(session: GroupSession): void {
    if (this.#unlisted.has(session) && this.get(session.ref) === null) return;
    this.#deps.settingsStore.forgetJoin(session.ref);
    this.#deps.notifier.forget(session.ref);
    this.#listed.delete(session.ref);
    this.#unlisted.add(session);
    for (const listener of this.#listeners) listener.onRemoved?.(session.ref);
  }

  /** Creates the session of a join that is no longer stored, so that it can be withdrawn. It never enters the list. */
  addUnlisted(ref: GroupRef): GroupSession {
    const session = this.#createSession(ref);
    this.#unlisted.add(session);
    return session;
  }

  /** Stops the peer of a group that the user has left, and deletes its data and keys. It bears being repeated. */
  async deleteGroup(ref: GroupRef, mode: Exclude<StopMode, 'graceful'>): Promise<void> {
    const { forgetInvite, settingsStore, logger } = this.#deps;
    const session = this.sessionOf(ref);
    if (session !== null) {
      this.unlist(session);
      await session.opener.stopPeer(mode);
      this.#unlisted.delete(session);
    }
    const origin = settingsStore.group(ref)?.origin;
    const markedFolder = await markFolderForDeletion(settingsStore.folderOf(ref));
    settingsStore.forgetGroup(ref);
    await removeFolder(markedFolder, logger);
    // If the user has rejoined the same group, that membership still needs the invite.
    const hasRejoined = settingsStore.groups().some((other) => other.origin === origin);
    if (origin !== undefined && !hasRejoined) await forgetInvite(origin);
  }

  /** Applies changed settings: the language of the cards, read receipts, presence, trace sharing and notifications. */
  applySettings(): void {
    for (const session of this.#listed.values()) session.applySettings();
    this.notifyChanged();
  }

  /** See {@link GroupListener.onStateChanged}. */
  notifyChanged(only?: GroupSession): void {
    if (!this.#isShutDown) for (const listener of this.#listeners) listener.onStateChanged?.(only);
  }

  /** Stops all peers concurrently, each with a graceful leave. The manager is unusable afterwards. */
  async shutDown(): Promise<void> {
    this.#isShutDown = true;
    this.#deps.notifier.close();
    const writing = [...this.#listeners].flatMap((listener) => listener.beforeShutdown?.() ?? []);
    if (writing.length > 0) await waitAtMost(Promise.all(writing), SHUTDOWN_WAIT_MS);
    const all = [...this.#listed.values(), ...this.#unlisted];
    await Promise.all(all.map((session) => session.opener.stopPeer()));
    await this.#deps.settingsStore.writer.close();
  }

  #createSession(ref: GroupRef): GroupSession {
    const session: GroupSession = new GroupSession(ref, {
      ...this.#deps,
      emit: (event) => {
        for (const listener of this.#listeners) listener.onGroupEvent?.(ref, event);
      },
      onCardChanged: () => this.notifyChanged(session),
      onOpenFailed: () => {
        this.#deps.settingsStore.forgetJoin(ref);
        for (const listener of this.#listeners) listener.onOpenFailed?.(session);
        this.notifyChanged();
      },
    });
    return session;
  }
}

function isOnlyAdmitter(session: GroupSession): boolean {
  const { openGroup, phase, lastStatus } = session;
  if (phase.kind !== 'open' || session.hasMembershipEnded || session.hasConnectedPeer) return false;
  if (usesMailbox(lastStatus)) return false;
  const isUnreachable = isLoopbackHost(phase.self) && lastStatus?.natTraversal === 'off';
  // Only the invites that this device has made have a link.
  const invites = openGroup?.invites.getInvites() ?? [];
  return !isUnreachable && invites.some(({ link }) => link !== null);
}
