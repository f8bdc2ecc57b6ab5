/** Which messages of this app's user nobody else has yet: closing the app keeps them from everybody. Pure. */
import { belongs, type NodeStatus, type WaitingMessage } from '../../../shared/model.ts';
import type { Row } from '../../../shared/view/row.ts';
import { foldWaiting } from '../../../shared/view/changes.ts';
import type { Acquaintance } from './settings-store.ts';

/** What is known of a group that is open. */
export interface Known {
  readonly status: NodeStatus;
  readonly waiting: readonly WaitingMessage[];
  /** The newest final rows. In a group of two, one member can make messages final that the other one lacks. */
  readonly rows: readonly Row[];
  /** The others, as they were when they were here last. */
  readonly people: readonly Acquaintance[];
}

/** Whether anybody could still get what this user has sent. */
export function hasRecipients({ diverged, key: self, members }: NodeStatus): boolean {
  const isAwaited = members.some((one) => one.key !== self && !one.departed && belongs(one));
  const isOut = diverged || members.some((one) => one.key === self && one.removed === true);
  return isAwaited && !isOut;
}

/** How many of them there are. What was written while somebody was here, they have. */
export function countOnlyHere({ people, rows, status, waiting }: Known): number {
  const { key: self, peers } = status;
  if (!hasRecipients(status) || peers.some(({ connected }) => connected)) return 0;
  const partedAt = Math.max(0, ...people.map(({ at }) => at));
  const storedTo = Math.max(0, ...people.map((one) => one.storedTo));
  // Nobody was ever met here, so nobody knows what they have.
  if (partedAt === 0) return 0;
  const isNew = ({ author, sentAt }: Pick<Row, 'author' | 'sentAt'>): boolean =>
    author === self && sentAt > partedAt;
  const open = [...rows.filter(({ seq }) => seq > storedTo), ...foldWaiting(waiting).rows];
  return open.filter((row) => row.kind === 'text' && isNew(row)).length;
}
