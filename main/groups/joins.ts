/**
 * Begins joins and stores them, so that they resume after a restart. Two rules prevent a double membership: the user has one join
 * for each group, and a join request that may be in the mailbox keeps its key.
 */
import type { FormError, GroupRef, RequestedProfile } from '../../shared/ipc/contract.ts';
import type { PeerError } from '../../shared/model.ts';
import { err, type Result } from '../../shared/util/result.ts';
import { joinLines } from '../../shared/util/join-lines.ts';
import {
  isByMail,
  type JoinTarget,
  joinTargetOf,
  leavesRequest,
  storedTargetOf,
} from './opener/join-target.ts';
import { joinParams } from './opener/open-params.ts';
import type { GroupManager } from './group-manager.ts';
import type { StoredJoin } from './settings/settings-schema.ts';
import type { SettingsStore } from './settings/settings-store.ts';

export interface JoinsDeps {
  readonly manager: Pick<GroupManager, 'addAndOpen' | 'get' | 'removeAndStop' | 'renewJoin'>;
  readonly settingsStore: SettingsStore;
}

export interface NewJoin {
  readonly ref: GroupRef;
  readonly requested: RequestedProfile;
  readonly target: JoinTarget;
  /** See `OpenParams.stayedOutAt`. */
  readonly stayedOutAt?: number | undefined;
}

type JoinOutcome = Promise<Result<null, FormError>>;

/** The unfinished joins to the group of this target's link. */
export function joinsTo(
  settingsStore: SettingsStore,
  { groupId }: JoinTarget,
): readonly StoredJoin[] {
  if (groupId === null) return [];
  return settingsStore.joins().filter((join) => joinTargetOf(join).groupId === groupId);
}

function isOwnMailJoin(join: StoredJoin): boolean {
  return join.isDevice !== true && isByMail(joinTargetOf(join));
}

/** A user who has lost a group may try its old invite first. That join never ends by itself, and must not block the way back. */
export function isRefusedJoin({ manager }: JoinsDeps, join: StoredJoin): boolean {
  const phase = manager.get(join.ref)?.phase;
  return isOwnMailJoin(join) && phase?.kind === 'joining' && phase.mail === 'refused';
}

/** Cancels the refused joins to the group of a new join, which must not have started. What the user wrote in them becomes its draft. */
export async function cancelRefusedJoins(
  deps: JoinsDeps,
  { ref, target }: Omit<NewJoin, 'requested'>,
): Promise<void> {
  const { manager, settingsStore } = deps;
  for (const join of joinsTo(settingsStore, target)) {
    const session = manager.get(join.ref);
    if (session === null || !isRefusedJoin(deps, join)) continue;
    const early = session.earlyMessages.read().map(({ text }) => text);
    settingsStore.saveDraft(
      ref,
      joinLines(settingsStore.draft(ref), ...early, settingsStore.draft(join.ref)),
    );
    session.earlyMessages.write([]);
    await manager.removeAndStop(session);
  }
}

/** The unfinished join whose request with this target's invite may be in the mailbox; null if there is none. */
export function mailJoinWith(settingsStore: SettingsStore, target: JoinTarget): GroupRef | null {
  const key = target.parsedLink?.bearerInvite.invite.key;
  const hasSameInvite = (join: StoredJoin): boolean =>
    joinTargetOf(join).parsedLink?.bearerInvite.invite.key === key;
  return settingsStore.joins().filter(isOwnMailJoin).find(hasSameInvite)?.ref ?? null;
}

/** Gives a join that waits in the mailbox a new invite to the same group; null if none waits. */
export function renewMailJoin(
  { manager, settingsStore }: JoinsDeps,
  { requested, target }: Omit<NewJoin, 'ref'>,
): { readonly ref: GroupRef; readonly outcome: JoinOutcome } | null {
  const waiting = joinsTo(settingsStore, target)
    .filter(isOwnMailJoin)
    .find(({ id }) => (requested.id ?? id) === id);
  if (waiting === undefined) return null;
  const outcome = manager.renewJoin({
    ...waiting,
    ...storedTargetOf(target),
    name: requested.name,
  });
  return outcome && { ref: waiting.ref, outcome };
}

/**
 * Starts a peer, and cancels the older joins to its group. The join is stored first: a request that left without it could spend the invite
 * on a key that the next start doesn't know. A failure, which the user sees, leaves nothing to resume. With `mayUseOtherPort`, a free port
 * replaces one that is in use.
 */
export async function beginJoin(
  { manager, settingsStore }: JoinsDeps,
  join: NewJoin,
  mayUseOtherPort: boolean,
): JoinOutcome {
  const { ref, target } = join;
  const opening = { ...joinParams(join.requested, target), stayedOutAt: join.stayedOutAt };
  // A waiting join request names the id, so a resumed join must keep it.
  const picked = leavesRequest(target) && { pickedId: opening.profile.id };
  const saved = await settingsStore.store.transactDurably(() =>
    settingsStore.saveJoin({ ...storedJoinOf(join), ...picked }),
  );
  if (!saved.ok) return err({ field: null, code: saved.error.code, message: saved.error.message });
  const opened = await manager.addAndOpen(ref, opening, mayUseOtherPort);
  if (!opened.ok) {
    settingsStore.forgetJoin(ref);
    return opened;
  }
  for (const older of joinsTo(settingsStore, target)) {
    const session = older.ref === ref ? null : manager.get(older.ref);
    if (session !== null) void manager.removeAndStop(session);
  }
  return opened;
}

/**
 * Stores a background join in one transaction with `alongside`, and resolves with the function that starts its peer. The join is stored
 * first, because its invite arrives only once, and a crash must not lose it.
 */
export function storeJoin(
  { manager, settingsStore }: JoinsDeps,
  join: NewJoin,
  alongside: () => void,
): Promise<Result<() => JoinOutcome, PeerError>> {
  const opening = { ...joinParams(join.requested, join.target), stayedOutAt: join.stayedOutAt };
  return settingsStore.store.transactDurably(() => {
    settingsStore.saveJoin({ ...storedJoinOf(join), pickedId: opening.profile.id });
    alongside();
    return () => manager.addAndOpen(join.ref, opening, true);
  });
}

function storedJoinOf({ ref, requested, stayedOutAt, target }: NewJoin): StoredJoin {
  return { ref, ...requested, ...storedTargetOf(target), stayedOutAt, asksForServers: true };
}
