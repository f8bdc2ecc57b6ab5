/** Ends what data-folder/heal.ts has begun, once the members have given back what they have, and shows both in the status. */
import { isCurrentMember, isLive } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { decodeRecord, isErased, recordTypeOf } from '../../../shared/record/record.ts';
import { isLevelWithPeers } from '../../../shared/recovery/stance.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import { removeSetAside } from '../data-folder/heal.ts';
import type { GroupParts } from '../group/parts.ts';
import type { StatusExtension } from '../group/status-reporter.ts';

/** Time for the connected members to submit what they hold, and for the leader to order it. */
const SUBMISSIONS_AWAITED_MS = 15_000;

export class Healing implements StatusExtension {
  readonly #deps: GroupParts;
  #stage: 'waiting' | 'ending' | 'ended' = 'waiting';

  constructor(deps: GroupParts) {
    this.#deps = deps;
  }

  extend(status: PeerStatus): PeerStatus {
    if (this.#deps.recovery.current.damage?.isOpen === true)
      return { ...status, healing: 'fetching' };
    return this.#stage === 'ended' ? { ...status, healing: 'done' } : status;
  }

  afterTurn(): void {
    if (this.#stage !== 'waiting' || !this.#hasCaughtUp()) return;
    const { guard, lifecycle } = this.#deps;
    if (this.#stranded().length === 0) {
      this.#stage = 'ending';
      guard(() => this.#end());
    } else if (this.#haveMembersAnswered()) {
      this.#stage = 'ending';
      lifecycle.timeouts.after(SUBMISSIONS_AWAITED_MS, () => guard(() => this.#sendAgain()));
    }
  }

  #hasCaughtUp(): boolean {
    const { conflict, damage, doubt } = this.#deps.recovery.current;
    if (damage?.isOpen !== true || doubt !== null || conflict !== null) return false;
    return isLevelWithPeers(this.#deps.status.current());
  }

  /** This device's records that follow one that the damage has cost it. */
  #stranded(): readonly Message[] {
    const { detachedMessages, group } = this.#deps;
    return detachedMessages.all().filter(({ author }) => author === group.self);
  }

  /** Any member may hold the lost record as pending. It has had its chance if it is connected, or after a day. */
  #haveMembersAnswered(): boolean {
    const { history, recovery, status } = this.#deps;
    const { key: self, members, peers } = status.current();
    if (history.snapshot()?.uncommitted.some(({ author }) => author === self) !== false)
      return false;
    if (Math.abs(wallNow() - (recovery.current.damage?.times.at(-1) ?? 0)) >= DAY_MS) return true;
    const present = new Set([self, ...peers.filter(isLive).map(({ key }) => key)]);
    return members.filter(isCurrentMember).every(({ key }) => present.has(key));
  }

  /**
   * Stranded records can never be ordered. They are signed again, with their old times, by which a start after a crash recognises them.
   * The host then reopens the peer, which takes the old ones off the screen.
   */
  async #sendAgain(): Promise<void> {
    const { detachedMessages, group, lifecycle, logger, outbox, store } = this.#deps;
    const stranded = this.#stranded();
    if (stranded.length === 0 || !this.#hasCaughtUp() || !this.#haveMembersAnswered()) {
      this.#stage = 'waiting';
      return;
    }
    const ids = new Set(stranded.map(({ id }) => id));
    const { pending = [], tail = [] } = store.stored.durable ?? {};
    const keyOf = ({ body, sentAt }: Message): string => `${sentAt} ${recordTypeOf(body)}`;
    const sentBefore = new Set(
      [...tail, ...pending]
        .filter(({ author, id }) => author === group.self && !ids.has(id))
        .map(keyOf),
    );
    const records = stranded.flatMap((message) => {
      const record = decodeRecord(message.body);
      if (record === null || isErased(message.body) || sentBefore.has(keyOf(message))) return [];
      return { type: record.type, content: record.content, sentAt: message.sentAt };
    });
    // The next start tells the stored ones from the refused ones.
    if (!(await outbox.sendFirst(records)).every(({ ok }) => ok))
      return logger.warn('stranded-not-sent', { count: records.length });
    await detachedMessages.discard(ids);
    lifecycle.emit({ kind: 'reopen-due' });
  }

  /** If the file can't be removed, the next start tries again. */
  async #end(): Promise<void> {
    const { logger, options, recovery } = this.#deps;
    try {
      await removeSetAside(options.data);
    } catch (error) {
      return logger.warn('set-aside-kept', { why: String(error) });
    }
    this.#stage = 'ended';
    recovery.dispatch({ kind: 'healed' });
  }
}
