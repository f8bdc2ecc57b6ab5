/** An open group as code that works across groups sees it, and when that code has to look again. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { NodeError, NodeStatus } from '../../../shared/model.ts';
import { err, type Result } from '../../../shared/result.ts';
import type { OpenGroup } from './open-group.ts';
import type { GroupPeer } from './peer-handle.ts';

/** A snapshot. */
export interface Running {
  readonly group: OpenGroup;
  /** Its id before any fork, hex. */
  readonly id: string;
  readonly peer: GroupPeer;
  readonly status: NodeStatus;
}

/** Null unless the group is open and this device is a member. */
export function runningOf(group: OpenGroup | null): Running | null {
  const handle = group?.opener.attempt?.peer ?? null;
  if (group?.phase.kind !== 'open' || handle === null || group.hasMembershipEnded) return null;
  return { group, id: group.phase.group, peer: handle.last, status: handle.status() };
}

/** `message` is worded for the user. */
export function refusal(message: string): Result<never, NodeError> {
  return err({ code: 'NOT_READY', message, fatal: false });
}

/** How long the first screen has the process to itself once a group is open, milliseconds. */
const FIRST_SCREEN_MS = 1_000;

/** Background work waits for this before it loads its code. */
export function afterFirstScreen(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, FIRST_SCREEN_MS));
}

/** Picks out of the many status events those in which a group's members have changed, or its peer has restarted. */
export class MemberChanges {
  readonly #seen = new Map<GroupRef, { readonly peer: unknown; readonly summary: string }>();

  isNews(group: OpenGroup | null, { direct, mailbox, members, progress }: NodeStatus): boolean {
    if (group === null) return false;
    const people = members.map(({ departed, features, key, name, person, removed }) => [
      key,
      name,
      person,
      features,
      departed,
      removed,
    ]);
    const summary = JSON.stringify([direct, mailbox?.state, progress === null, people]);
    const [peer, before] = [group.opener.attempt?.peer?.last, this.#seen.get(group.ref)];
    this.#seen.set(group.ref, { peer, summary });
    return before?.summary !== summary || before.peer !== peer;
  }

  forget(ref: GroupRef): void {
    this.#seen.delete(ref);
  }
}
