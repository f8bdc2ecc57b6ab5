/** Ends what data-folder/heal.ts has begun, once the members have given back what they have, and shows both in the status. */
import { isCurrentMember, isLive } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { idsIn } from '../record/named-ids.ts';
import { FEATURES } from '../../../shared/record/record-types.ts';
import {
  decodeRecord,
  isAmendment,
  isControlRecord,
  isErased,
  recordTypeOf,
} from '../../../shared/record/record.ts';
import { isHole } from '../../../shared/holes/holes.ts';
import { isLevelWithPeers } from '../../../shared/recovery/stance.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import { removeSetAside } from '../data-folder/heal.ts';
import type { GroupParts } from '../group/parts.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';

/** Time for the connected members to submit what they hold, and for the leader to order it. */
const SUBMISSIONS_AWAITED_MS = 15_000;

export class Healing implements MessageListener, StatusExtension {
  readonly wantsPlainTexts = false;
  readonly #deps: GroupParts;
  #stage: 'waiting' | 'ending' | 'ended' = 'waiting';
  /** Once it has ended: a message that has left no hole has not come back. */
  #hasLost = false;

  constructor(deps: GroupParts) {
    const { checkedOptions, metadata, outbox, recovery } = (this.#deps = deps);
    // A record may apply to its author's next one, as a topic assignment does. If that one is lost, this record takes its place.
    if (metadata.current.stale === 'damaged' && (recovery.current.damage?.lost ?? []).length > 0)
      void outbox.sendWithoutEvent(FEATURES, checkedOptions);
  }

  extend(status: PeerStatus): PeerStatus {
    if (this.#deps.recovery.current.damage?.isOpen === true)
      return { ...status, healing: 'fetching' };
    if (this.#stage !== 'ended') return status;
    return { ...status, healing: 'done', ...(this.#hasLost && { hasLostMessages: true }) };
  }

  /** The damaged database can't erase a text, so the first deletion since the damage removes it. */
  apply({ body }: Message, { entry, isReplay }: MessageArrival): void {
    const { damage } = this.#deps.recovery.current;
    if (damage === undefined || erasureTargetsOf(body).length === 0) return;
    const isNew = damage.isOpen && (entry?.seq ?? Infinity) > (damage.commit ?? 0);
    if (isNew || !isReplay) this.onErased();
  }

  /** Call when a record is deleted or has expired. */
  onErased(): void {
    if (this.#deps.recovery.current.damage !== undefined)
      this.#deps.guard(() => this.#removeSetAside());
  }

  /** Until the members have answered, a catch-up gets this log only up to its next hole. Another member may have the entry. */
  withoutHoles(ready: Ready): Ready {
    const { damage, doubt } = this.#deps.recovery.current;
    if (damage?.isOpen !== true || doubt === null) return ready;
    const sends = ready.sends.map((send) => {
      const { frame } = send;
      const end = frame.kind === 'entries' ? frame.entries.findIndex(isHole) : -1;
      if (frame.kind !== 'entries' || end === -1) return send;
      return { ...send, frame: { ...frame, entries: frame.entries.slice(0, end) } };
    });
    return { ...ready, sends };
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
    const { missingRecords, status } = this.#deps;
    if (missingRecords.isOutdated || missingRecords.areRightsUnknown) return false;
    return isLevelWithPeers(status.current());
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
   * Stranded records can never be ordered. They are signed again in one transaction, with their old times, by which a start after a crash
   * recognises them. The host then reopens the peer, which takes the old ones off the screen.
   */
  async #sendAgain(): Promise<void> {
    const { detachedMessages, lifecycle, logger, outbox } = this.#deps;
    const written = await this.#writtenSinceDamage();
    const stranded = this.#stranded();
    if (stranded.length === 0 || !this.#hasCaughtUp() || !this.#haveMembersAnswered()) {
      this.#stage = 'waiting';
      return;
    }
    const ids = new Set(stranded.map(({ id }) => id));
    const keyOf = ({ body, sentAt }: Message): string => `${sentAt} ${recordTypeOf(body)}`;
    const sentBefore = new Set(written.filter(({ id }) => !ids.has(id)).map(keyOf));
    const unsent = stranded.filter((message) => !sentBefore.has(keyOf(message)));
    const unsentIds = new Set(unsent.map(({ id }) => id));
    // While they waited, the user may have edited one of them, or taken a seat on it.
    const changes = written.filter(
      ({ body }) =>
        (isAmendment(body) || isControlRecord(body)) &&
        [...idsIn(body)].some(([, id]) => unsentIds.has(id)),
    );
    const records = [...unsent, ...changes].flatMap(({ body, id, sentAt }) => {
      const record = isErased(body) ? null : decodeRecord(body);
      if (record === null) return [];
      const { content, expiresAt = null, type } = record;
      return { type, content, sentAt, expiresAt, formerId: id };
    });
    if (!(await outbox.sendFirst(records)).every(({ ok }) => ok))
      return logger.warn('stranded-not-sent', { count: records.length });
    await detachedMessages.discard(ids);
    lifecycle.emit({ kind: 'reopen-due' });
  }

  async #writtenSinceDamage(): Promise<readonly Message[]> {
    const { group, history, recovery } = this.#deps;
    const uncommitted = history.snapshot()?.uncommitted ?? [];
    const entries = await history.entries((recovery.current.damage?.commit ?? 0) + 1, Infinity);
    const written = [...entries.filter(({ kind }) => kind === 'message'), ...uncommitted];
    return written.filter(({ author }) => author === group.self);
  }

  /** If the file can't be removed, the next start tries again. */
  async #end(): Promise<void> {
    const { history, recovery } = this.#deps;
    for (const id of recovery.current.damage?.lost ?? [])
      this.#hasLost ||= (await history.find(id)) === null;
    if (!(await this.#removeSetAside())) return;
    this.#stage = 'ended';
    recovery.dispatch({ kind: 'healed' });
  }

  async #removeSetAside(): Promise<boolean> {
    const { logger, options } = this.#deps;
    try {
      await removeSetAside(options.data);
      return true;
    } catch (error) {
      logger.warn('set-aside-kept', { why: String(error) });
      return false;
    }
  }
}
