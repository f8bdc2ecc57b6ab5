/** Answers the requests about the recovery file, and reconciles after each change in a group. */
import { hasFeature, LIMITATION } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { PasskeyView, RecoveryView } from '../../../shared/ipc/recovery.ts';
import type { ResponseTo, Args } from '../../../shared/ipc/requests.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { ok } from '../../../shared/util/result.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { notReady } from '../../groups/error-text.ts';
import {
  activeMembershipOf,
  allActiveMemberships,
  type ActiveMembership,
} from '../common/active-membership.ts';
import { Reconciler } from '../common/reconciler.ts';
import { type Attempt, DONE, LATER, WAITING } from '../jobs/attempt.ts';
import type { JobOf } from '../jobs/job.ts';
import {
  admitsTo,
  holdsInvite,
  homeGroupIn,
  isRevokedIn,
  isCoverable,
  lacksTheNo,
  recoveryInvitesIn,
  restorableGroups,
  revokeRecoveryInvites,
  revokeUnknownInvites,
} from './coverage.ts';
import type { RecoverySource } from './file-preview.ts';
import { relearnFiles } from './forgotten-files.ts';
import type { PasskeyKeeper } from './passkey-keeper.ts';
import type { RecoveryFileMaker } from './recovery-file-maker.ts';
import {
  type KnownRecoveryFile,
  type RecoveryContext,
  RecoveryFileStore,
} from './recovery-file-store.ts';

export class RecoveryService {
  readonly reconciler: Reconciler;
  readonly #deps: RecoveryContext;
  /** The maker and the restorer are loaded lazily: most runs don't need their cryptography. */
  readonly #maker: () => Promise<RecoveryFileMaker>;
  readonly #keeper: () => Promise<PasskeyKeeper>;
  #view: RecoveryView | null = null;
  #boxes: Readonly<Record<GroupRef, readonly string[]>> = {};

  constructor(deps: Omit<RecoveryContext, 'recoveryStore'>) {
    this.#deps = { ...deps, recoveryStore: new RecoveryFileStore(deps) };
    this.reconciler = new Reconciler({
      ...deps,
      reconcile: () => this.#reconcileNow(),
      afterTask: () => this.#updateView(),
    });
    this.#maker = lazy(
      async () => new (await import('./recovery-file-maker.ts')).RecoveryFileMaker(this.#deps),
    );
    this.#keeper = lazy(
      async () => new (await import('./passkey-keeper.ts')).PasskeyKeeper(this.#deps),
    );
  }

  get view(): RecoveryView | null {
    return this.#view;
  }

  /** Whether a restore is under way. */
  get needsReconcile(): boolean {
    return this.#deps.recoveryStore.head.restoring !== null;
  }

  /** See `DeviceServiceDeps.recoveryBoxesOf`. */
  boxesOf(ref: GroupRef): readonly string[] {
    return this.#boxes[ref] ?? [];
  }

  checkRecovery(): null {
    this.reconciler.reconcile();
    return null;
  }

  onOpenFailed(link: string): void {
    if (!this.needsReconcile) return;
    void this.reconciler.command(async () =>
      (await import('./restorer.ts')).markRefused(this.#deps, link),
    );
  }

  makeRecoveryFile(): Promise<ResponseTo<'makeRecoveryFile'>> {
    return this.reconciler.command(async () => (await this.#maker()).make(this.#joinedGroups()));
  }

  async finishRecoveryFile({ wasSaved }: Args<'finishRecoveryFile'>): Promise<null> {
    await this.reconciler.command(async () => {
      const maker = await this.#maker();
      await (wasSaved
        ? maker.confirmSaved(this.#joinedGroups())
        : maker.discard(this.#joinedGroups()));
    });
    return null;
  }

  async revokeRecoveryFiles({ keepsOwn }: Args<'revokeRecoveryFiles'>): Promise<null> {
    await this.reconciler.command(async () => {
      const { recoveryStore } = this.#deps;
      const { file, passkeyFile } = recoveryStore.head;
      const kept = keepsOwn ? file : null;
      await revokeUnknownInvites(this.#joinedGroups(), [kept ?? [], passkeyFile ?? []].flat());
      recoveryStore.change({ file: kept, unconfirmed: [] });
    });
    return null;
  }

  setUpPasskey(args: Args<'setUpPasskey'>): Promise<ResponseTo<'setUpPasskey'>> {
    return this.reconciler.command(async () =>
      (await this.#keeper()).begin(args, this.#joinedGroups()),
    );
  }

  checkPasskey(args: Args<'checkPasskey'>): Promise<ResponseTo<'checkPasskey'>> {
    return this.reconciler.command(async () => (await this.#keeper()).check(args));
  }

  endPasskey(): Promise<ResponseTo<'endPasskey'>> {
    return this.reconciler.command(async () => {
      const ended = await this.#deps.recoveryStore.replacePasskey(undefined);
      if (ended.ok) await this.#deps.jobs.attempt(this.#deps.jobs.of('revocation'));
      return ended;
    });
  }

  async dismissRecoveryNotice({
    group = '',
    notice,
  }: Args<'dismissRecoveryNotice'>): Promise<null> {
    await this.reconciler.command(() => {
      const { recoveryStore } = this.#deps;
      const { staysSoleAdmin = [] } = recoveryStore.head;
      recoveryStore.change({
        ...(notice === 'sole-admin' && { staysSoleAdmin: [...staysSoleAdmin, group] }),
        // The question to a sole admin includes the offer, which would otherwise take its place.
        ...(notice === 'refused' ? { refused: [] } : { isOfferDismissed: true }),
      });
    });
    return null;
  }

  async readRecoveryFile(args: Args<'readRecoveryFile'>): Promise<ResponseTo<'readRecoveryFile'>> {
    const { file, words } = args;
    const { checkRecoveryFile, previewRecoveryFile } = await import('./file-preview.ts');
    return words === null
      ? checkRecoveryFile(file)
      : previewRecoveryFile({ kind: 'words', file, words });
  }

  async readPasskeyFile(args: Args<'readPasskeyFile'>): Promise<ResponseTo<'readPasskeyFile'>> {
    return (await import('./file-preview.ts')).previewRecoveryFile(this.#sourceOf(args));
  }

  restoreFromFile(args: Args<'restoreFromFile'>): Promise<ResponseTo<'restoreFromFile'>> {
    return this.#restore({ kind: 'words', file: args.file, words: args.words }, args);
  }

  restoreFromPasskey(args: Args<'restoreFromPasskey'>): Promise<ResponseTo<'restoreFromPasskey'>> {
    return this.#restore(this.#sourceOf(args), args);
  }

  #sourceOf(used: Args<'readPasskeyFile' | 'restoreFromPasskey'>): RecoverySource {
    return { ...used, kind: 'passkey', origin: this.#deps.homeServer?.origin };
  }

  async #restore(
    source: RecoverySource,
    { beginsLocally = false, retiresOthers }: Omit<Args<'restoreFromFile'>, 'file' | 'words'>,
  ): Promise<ResponseTo<'restoreFromFile'>> {
    const { unlockRecoveryFile } = await import('./file-preview.ts');
    const content = await unlockRecoveryFile(source);
    if (!content.ok) return content;
    return this.reconciler.command(async () => {
      const joinedIds = new Set(this.#joinedGroups().map(({ origin }) => origin));
      if (content.value.groups.every(({ group }) => joinedIds.has(group)))
        return notReady(t.recovery.restore.isIn);
      const { devices, manager, recoveryStore } = this.#deps;
      const { beginRestore, isOwnFile } = await import('./restorer.ts');
      const isOwn = isOwnFile(content.value, this.#joinedGroups());
      if (!isOwn && !(await devices.load()).linking.withholdGroups())
        return notReady(t.devices.request.alreadyLinked);
      const withheld = isOwn ? recoveryStore.withheld : manager.list().map(({ ref }) => ref);
      const choices = { beginsLocally, retires: retiresOthers };
      const isStored = await beginRestore(this.#deps, content.value, choices, withheld);
      return isStored ? ok(null) : notReady(t.recovery.restore.notSaved);
    });
  }

  reopenAsNewDevice({
    group,
  }: Args<'reopenAsNewDevice'>): Promise<ResponseTo<'reopenAsNewDevice'>> {
    return this.reconciler.command(async () => {
      const session = this.#deps.manager.get(group);
      if (session === null) return notReady(t.errors.notOpen);
      const { rekeyCopy } = await import('./copied-folder.ts');
      const rekeyed = await rekeyCopy(session, this.#deps.settingsStore);
      if (!rekeyed.ok) return rekeyed;
      // The installation id is renewed only once, not for each group.
      if (this.#deps.recoveryStore.head.isCopy !== true) this.#deps.devices.loaded?.renewId();
      this.#deps.recoveryStore.change({ isCopy: true });
      // If that fails, the group's card says why.
      await session.opener.reopenGroup();
      return rekeyed;
    });
  }

  async work(job: JobOf<'passkey-upload' | 'revocation'>): Promise<Attempt> {
    if (job.kind === 'revocation') return this.#revoke(job);
    return (await this.#keeper()).upload(this.#joinedGroups());
  }

  async #revoke({ group: origin, invites }: JobOf<'revocation'>): Promise<Attempt> {
    const open = this.#joinedGroups().filter((group) => group.origin === origin);
    for (const group of open) await revokeRecoveryInvites(group, (key) => invites.includes(key));
    if (open.flatMap(recoveryInvitesIn).some(({ key }) => invites.includes(key))) return LATER;
    // A log that lacks records may lack the invite.
    if (open.some(({ status }) => status.mayLackRecords === true)) return LATER;
    return open.length < this.#deps.manager.membershipsIn(origin).length ? WAITING : DONE;
  }

  #joinedGroups(): readonly ActiveMembership[] {
    return allActiveMemberships(this.#deps.manager);
  }

  /** The ids of the groups that the file can restore. A group that is not open is assumed not to have revoked it. */
  #restorableIds(
    file: KnownRecoveryFile | null,
    all: readonly ActiveMembership[],
  ): ReadonlySet<string> {
    if (file === null) return new Set();
    const memberships = this.#deps.manager.list().filter((one) => !one.hasMembershipEnded);
    const intact = new Set(memberships.map(({ settings }) => settings?.origin));
    for (const group of all) if (!admitsTo(file, group)) intact.delete(group.origin);
    return restorableGroups(file, (origin) => intact.has(origin));
  }

  async #reconcileNow(): Promise<void> {
    if (this.needsReconcile) {
      const { advanceRestore } = await import('./restorer.ts');
      // A restore waits for the other peers' commit indexes, which only a fresh status has.
      const all = this.#deps.manager.list().flatMap((one) => activeMembershipOf(one) ?? []);
      await advanceRestore(this.#deps, all);
    }
    await relearnFiles(this.#deps.recoveryStore, this.#joinedGroups());
    const { files, head } = this.#deps.recoveryStore;
    const { passkeyFile } = head;
    for (const file of files)
      if (file !== passkeyFile || passkeyFile.passkey.isTakenOver === true)
        await this.#addNewerGroups(file);
    await this.#updateBoxes();
    if (passkeyFile === undefined) return;
    await (await this.#keeper()).reconcile(this.#joinedGroups());
    await this.#updateBoxes();
  }

  /** Has the synced values sent to a file that is new to a group. A restored device first reads those that are there. */
  async #updateBoxes(): Promise<void> {
    const { devices, onBoxesChanged, recoveryStore } = this.#deps;
    const { files } = recoveryStore;
    const entries = (files.length === 0 ? [] : this.#joinedGroups()).flatMap((group) => {
      const progress = recoveryStore.progressIn(group.origin);
      if (progress?.isDone === false && progress.isRead !== true) return [];
      const { ref } = group.session;
      const opening = files.filter(
        (file) => !file.withheld?.includes(ref) && admitsTo(file, group),
      );
      return [[ref, opening.map(({ box }) => box)] as const];
    });
    const boxes = Object.fromEntries(entries);
    if (isDeepEqual(boxes, this.#boxes)) return;
    this.#boxes = boxes;
    onBoxesChanged();
    (await devices.tryLoad())?.sync.scheduleReconcile(0);
  }

  async #addNewerGroups(file: KnownRecoveryFile): Promise<void> {
    const { restoring } = this.#deps.recoveryStore.head;
    const all = this.#joinedGroups();
    const restorable = this.#restorableIds(file, all);
    const covered = all.filter((group) => restorable.has(group.origin) && isCoverable(group));
    for (const group of all) {
      // During a restore, a missing carrier group may still arrive.
      const isCovered = restorable.has(group.origin) || group.origin in (restoring?.groups ?? {});
      if (isCovered && !lacksTheNo(file, group)) continue;
      if (isRevokedIn(file, group) || !isCoverable(group)) continue;
      if (file.withheld?.includes(group.session.ref) === true) continue;
      const carriers = covered.filter((other) => other !== group);
      if (carriers.length > 0) await (await this.#maker()).addGroup(file, group, carriers);
    }
  }

  #passkeyView(all: readonly ActiveMembership[]): PasskeyView | undefined {
    const { homeServer, recoveryStore } = this.#deps;
    const home = homeGroupIn(all, homeServer);
    if (home === undefined) return undefined;
    const { status } = home;
    const userName = selfMemberOf(status)?.name ?? '';
    const passkey = recoveryStore.head.passkeyFile?.passkey;
    if (passkey === undefined || passkey.origin !== homeServer?.origin) {
      // A server that was removed from its group hears of no new invite.
      const hasServer = status.members.some(
        (member) =>
          hasFeature(member.features ?? 0, LIMITATION.oneGroup) && isCurrentMember(member),
      );
      return hasServer ? { userName, state: 'off' } : undefined;
    }
    const isStored = passkey.readBack === passkey.version || passkey.isTakenOver === true;
    if (!isStored) return { userName, state: 'saving' };
    const restorable = this.#restorableIds(recoveryStore.head.passkeyFile ?? null, all);
    const missed = all.filter(({ origin }) => !restorable.has(origin));
    const misses = missed.map(({ session }) => session.card().name).sort();
    if (passkey.isBackupEligible === undefined) return { userName, state: 'unchecked', misses };
    if (!passkey.isBackupEligible) return { userName, state: 'bound', misses };
    return { userName, state: passkey.isBackedUp === false ? 'unsynced' : 'on', misses };
  }

  #updateView(): void {
    const { manager } = this.#deps;
    if (manager.isShutDown) return;
    const { files, head } = this.#deps.recoveryStore;
    const { file, isOfferDismissed, refused, staysSoleAdmin = [], unconfirmed = [] } = head;
    const all = this.#joinedGroups();
    const restorable = this.#restorableIds(file, all);
    const namesOf = (groups: readonly ActiveMembership[]): string[] =>
      groups.map(({ session }) => session.card().name).sort();
    const opens = namesOf(all.filter(({ origin }) => restorable.has(origin)));
    const passkey = this.#passkeyView(all);
    const view: RecoveryView = {
      ...(passkey && { passkey }),
      file: file === null || restorable.size === 0 ? null : { madeAt: file.madeAt, opens },
      coverable: namesOf(all.filter(isCoverable)),
      uncovered: namesOf(all.filter((group) => !isCoverable(group))),
      hasOtherFiles: all.some((group) =>
        recoveryInvitesIn(group).some(
          ({ key }) => !files.some((known) => holdsInvite(known, group.origin, key)),
        ),
      ),
      hasUnconfirmedFile: unconfirmed.some((one) => this.#restorableIds(one, all).size > 0),
      isOfferDismissed,
      staysSoleAdmin,
      refused,
    };
    if (isDeepEqual(view, this.#view)) return;
    this.#view = view;
    manager.notifyChanged();
  }
}
