/**
 * The stage of leaving that withdraws a join request. The joining peer is restarted out of sight, and then presents its withdrawal in place
 * of its request: to the members that it dials, and in the mailbox.
 */
import type { GroupPhase } from '../../shared/ipc/contract.ts';
import { withdrawnKeyOf } from '../groups/group-drafts/early-messages.ts';
import type { GroupManager } from '../groups/group-manager.ts';
import { joinTargetOf } from '../groups/opener/join-target.ts';
import { resumeJoinParams } from '../groups/opener/open-params.ts';
import type { GroupSession } from '../groups/session/group-session.ts';
import type { StoredJoin } from '../groups/settings/settings-schema.ts';
import type { SettingsStore } from '../groups/settings/settings-store.ts';

export interface WithdrawalDeps {
  readonly manager: GroupManager;
  readonly settingsStore: SettingsStore;
}

/** Whether a member may have the join's request, or may still find it in the mailbox. */
export function hasOpenRequest(phase: GroupPhase): boolean {
  if (phase.kind !== 'joining' || isAnswered(phase)) return false;
  const hasAskedByLink = phase.invited !== undefined && phase.approval === 'recorded';
  return phase.mail !== undefined || phase.invited?.asks === true || hasAskedByLink;
}

/** A member confirms a withdrawal as `ended`, and so does the mailbox once the relays have it and no welcome. */
function isAnswered(phase: GroupPhase): boolean {
  if (phase.kind !== 'joining') return phase.kind === 'ended';
  return phase.mail === 'refused' || (phase.approval ?? 'recorded') !== 'recorded';
}

/**
 * Takes a cancelled join off the list, and deletes its unsent texts. Its greetings stay until the job ends: if a member has admitted the
 * user meanwhile, the peer needs them to delete them in the group.
 */
export function unlistJoin(
  { manager, settingsStore }: WithdrawalDeps,
  join: StoredJoin,
): GroupSession {
  const { ref } = join;
  const session = manager.sessionOf(ref) ?? manager.addUnlisted(ref);
  if (settingsStore.join(ref) !== null) {
    const [from, to] = [joinTargetOf(join).groupId ?? ref, withdrawnKeyOf(ref)];
    const early = [from, to].flatMap((key) => settingsStore.earlyMessages(key));
    const greetings = early.filter(({ kind }) => kind === 'greeting');
    settingsStore.saveEarlyMessages(to, greetings, { [from]: [] });
  }
  session.markLeaving();
  manager.unlist(session);
  return session;
}

export class Withdrawals {
  readonly #deps: WithdrawalDeps;
  readonly #restarted = new WeakSet<GroupSession>();

  constructor(deps: WithdrawalDeps) {
    this.#deps = deps;
  }

  /** `admitted`: a member's yes came first, so the user has to depart. It bears being repeated. */
  async advance(join: StoredJoin): Promise<'admitted' | 'withdrawn' | 'later'> {
    const { manager } = this.#deps;
    const session = unlistJoin(this.#deps, join);
    if (session.settings === null && !this.#restarted.has(session)) {
      this.#restarted.add(session);
      await session.opener.stopPeer();
      if (!manager.isShutDown) await session.opener.open(resumeJoinParams(join));
    }
    if (manager.isShutDown) return 'later';
    if (session.settings !== null) return 'admitted';
    return isAnswered(session.phase) ? 'withdrawn' : 'later';
  }
}
