/** Answers the requests about the recovery file, and reconciles after each change in a group. */
import { t } from '../../../shared/i18n/texts.ts';
import type { RecoveryView } from '../../../shared/ipc/recovery.ts';
import type { ResponseTo, Args } from '../../../shared/ipc/requests.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { ok } from '../../../shared/util/result.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { notReady } from '../../groups/error-text.ts';
import { allActiveMemberships, type ActiveMembership } from '../common/active-membership.ts';
import { Reconciler } from '../common/reconciler.ts';
import {
  holdsInvite,
  isRevokedIn,
  isCoverable,
  recoveryInvitesIn,
  restorableGroups,
  revokeRecoveryInvites,
} from './coverage.ts';
import type { RecoveryFileMaker } from './recovery-file-maker.ts';
import { type RecoveryContext, RecoveryFileStore } from './recovery-file-store.ts';

export class RecoveryService {
  readonly reconciler: Reconciler;
  readonly #deps: RecoveryContext;
  /** The maker and the restorer are loaded lazily: most runs don't need their cryptography. */
  readonly #maker: () => Promise<RecoveryFileMaker>;
  #view: RecoveryView | null = null;
  /** True while a new recovery file is unsaved. A restore pauses meanwhile, because it would revoke the file's invites as a thief's. */
  #isMaking = false;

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
    return this.reconciler.command(async () => {
      const made = await (await this.#maker()).make(this.#joinedGroups());
      this.#isMaking = made.ok;
      return made;
    });
  }

  async finishRecoveryFile({ wasSaved }: Args<'finishRecoveryFile'>): Promise<null> {
    await this.reconciler.command(async () => {
      const maker = await this.#maker();
      await (wasSaved
        ? maker.confirmSaved(this.#joinedGroups())
        : maker.discard(this.#joinedGroups()));
      this.#isMaking = false;
    });
    return null;
  }

  async revokeRecoveryFiles({ keepsOwn }: Args<'revokeRecoveryFiles'>): Promise<null> {
    await this.reconciler.command(async () => {
      const { data } = this.#deps.recoveryStore;
      if (!keepsOwn) data.file = null;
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
    const { file, retiresOthers, words } = args;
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
      const isStored = await beginRestore(this.#deps, content.value, retiresOthers, withheld);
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
  #restorableIds(all: readonly ActiveMembership[]): ReadonlySet<string> {
    const { file } = this.#deps.recoveryStore.data;
    if (file === null) return new Set();
    return restorableGroups(
      file,
      (origin) =>
        this.#deps.manager.membershipsIn(origin).length > 0 &&
        !all.some((group) => group.origin === origin && isRevokedIn(file, group)),
    );
  }

  async #reconcileNow(): Promise<void> {
    if (this.needsReconcile && !this.#isMaking)
      await (await import('./restorer.ts')).advanceRestore(this.#deps, this.#joinedGroups());
    const { file, restoring } = this.#deps.recoveryStore.data;
    if (file === null) return;
    const all = this.#joinedGroups();
    const restorable = this.#restorableIds(all);
    const covered = all.filter((group) => restorable.has(group.origin) && isCoverable(group));
    for (const group of all) {
      // During a restore, a missing carrier group may still arrive.
      const isCovered = restorable.has(group.origin) || group.origin in (restoring?.groups ?? {});
      if (isCovered || isRevokedIn(file, group) || !isCoverable(group)) continue;
      if (file.withheld?.includes(group.session.ref) === true) continue;
      if (covered.length > 0) await (await this.#maker()).addGroup(file, group, covered);
    }
  }

  #updateView(): void {
    const { manager } = this.#deps;
    if (manager.isShutDown) return;
    const { file, isOfferDismissed, refused } = this.#deps.recoveryStore.data;
    const all = this.#joinedGroups();
    const restorable = this.#restorableIds(all);
    const namesOf = (groups: readonly ActiveMembership[]): string[] =>
      groups.map(({ session }) => session.card().name).sort();
    const opens = namesOf(all.filter(({ origin }) => restorable.has(origin)));
    const view: RecoveryView = {
      file: file === null || restorable.size === 0 ? null : { madeAt: file.madeAt, opens },
      coverable: namesOf(all.filter(isCoverable)),
      uncovered: namesOf(all.filter((group) => !isCoverable(group))),
      hasOtherFiles: all.some((group) =>
        recoveryInvitesIn(group).some(({ key }) => !holdsInvite(file, group.origin, key)),
      ),
      isOfferDismissed,
      staysSoleAdmin: this.#deps.recoveryStore.data.staysSoleAdmin ?? [],
      refused: [...refused],
    };
    if (isDeepEqual(view, this.#view)) return;
    this.#view = view;
    manager.notifyChanged();
  }
}
