/** Answers the requests about the recovery file, and reconciles after each change in a group. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { RecoveryView } from '../../../shared/ipc/recovery.ts';
import type { ResponseTo, Args } from '../../../shared/ipc/requests.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { ok } from '../../../shared/util/result.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { notReady } from '../../groups/error-text.ts';
import { allActiveMemberships, type ActiveMembership } from '../common/active-membership.ts';
import { Reconciler } from '../common/reconciler.ts';
import {
  admitsTo,
  holdsInvite,
  isRevokedIn,
  isCoverable,
  lacksTheNo,
  recoveryInvitesIn,
  restorableGroups,
  revokeRecoveryInvites,
} from './coverage.ts';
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
  #view: RecoveryView | null = null;
  #boxes: Readonly<Record<GroupRef, readonly string[]>> = {};

  constructor(deps: Omit<RecoveryContext, 'recoveryStore'>) {
    const store = new RecoveryFileStore(deps);
    this.#deps = { ...deps, recoveryStore: store };
    this.reconciler = new Reconciler({
      ...deps,
      reconcile: () => this.#reconcileNow(),
      save: () => {
        store.save();
        this.#updateView();
      },
    });
    this.#maker = lazy(
      async () => new (await import('./recovery-file-maker.ts')).RecoveryFileMaker(this.#deps),
    );
  }

  get view(): RecoveryView | null {
    return this.#view;
  }

  /** Whether a restore is under way. */
  get needsReconcile(): boolean {
    return this.#deps.recoveryStore.data.restoring !== null;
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
      (await import('./restorer.ts')).markRefused(this.#deps.recoveryStore, link),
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
      const { data } = this.#deps.recoveryStore;
      if (!keepsOwn) data.file = null;
      data.unconfirmed = [];
      for (const group of this.#joinedGroups()) {
        await revokeRecoveryInvites(group, (key) => !holdsInvite(data.file, group.origin, key));
      }
    });
    return null;
  }

  async dismissRecoveryNotice({
    group = '',
    notice,
  }: Args<'dismissRecoveryNotice'>): Promise<null> {
    await this.reconciler.command(() => {
      const { data } = this.#deps.recoveryStore;
      if (notice === 'sole-admin') data.staysSoleAdmin = [...(data.staysSoleAdmin ?? []), group];
      // The question to a sole admin includes the offer, which would otherwise take its place.
      if (notice === 'refused') data.refused = [];
      else data.isOfferDismissed = true;
    });
    return null;
  }

  async readRecoveryFile(args: Args<'readRecoveryFile'>): Promise<ResponseTo<'readRecoveryFile'>> {
    const { previewRecoveryFile } = await import('./file-preview.ts');
    return previewRecoveryFile(args.file, args.words);
  }

  async restoreFromFile(args: Args<'restoreFromFile'>): Promise<ResponseTo<'restoreFromFile'>> {
    const { beginsLocally = false, file, retiresOthers, words } = args;
    const { unlockRecoveryFile } = await import('./file-preview.ts');
    const content = await unlockRecoveryFile(file, words);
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
      const withheld = isOwn
        ? ((recoveryStore.data.file ?? recoveryStore.data).withheld ?? [])
        : manager.list().map(({ ref }) => ref);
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
      if (this.#deps.recoveryStore.data.isCopy !== true) this.#deps.devices.loaded?.renewId();
      this.#deps.recoveryStore.data.isCopy = true;
      // If that fails, the group's card says why.
      await session.opener.reopenGroup();
      return rekeyed;
    });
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
    return restorableGroups(
      file,
      (origin) =>
        this.#deps.manager.membershipsIn(origin).length > 0 &&
        !all.some((group) => group.origin === origin && !admitsTo(file, group)),
    );
  }

  async #reconcileNow(): Promise<void> {
    if (this.needsReconcile)
      await (await import('./restorer.ts')).advanceRestore(this.#deps, this.#joinedGroups());
    for (const file of this.#deps.recoveryStore.files) await this.#addNewerGroups(file);
    await this.#updateBoxes();
  }

  /** Has the other services write their notes for a file that is new to a group. A restored device first reads those that are there. */
  async #updateBoxes(): Promise<void> {
    const { devices, noteServices, recoveryStore } = this.#deps;
    const { files, data } = recoveryStore;
    const entries = (files.length === 0 ? [] : this.#joinedGroups()).flatMap((group) => {
      const progress = data.restoring?.groups[group.origin];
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
    for (const { reconciler } of noteServices) reconciler.reconcile();
    (await devices.tryLoad())?.sync.scheduleReconcile(0);
  }

  async #addNewerGroups(file: KnownRecoveryFile): Promise<void> {
    const { restoring } = this.#deps.recoveryStore.data;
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

  #updateView(): void {
    const { manager } = this.#deps;
    if (manager.isShutDown) return;
    const { data, files } = this.#deps.recoveryStore;
    const { file, isOfferDismissed, refused, unconfirmed = [] } = data;
    const all = this.#joinedGroups();
    const restorable = this.#restorableIds(file, all);
    const namesOf = (groups: readonly ActiveMembership[]): string[] =>
      groups.map(({ session }) => session.card().name).sort();
    const opens = namesOf(all.filter(({ origin }) => restorable.has(origin)));
    const view: RecoveryView = {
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
      staysSoleAdmin: this.#deps.recoveryStore.data.staysSoleAdmin ?? [],
      refused: [...refused],
    };
    if (isDeepEqual(view, this.#view)) return;
    this.#view = view;
    manager.notifyChanged();
  }
}
