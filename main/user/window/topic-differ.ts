/** Tracks what the window knows of a group's topics since its snapshot, so that only changes are sent. */
import type { TopicsUpdate, TopicUnreadState } from '../../../shared/ipc/contract.ts';
import type { TopicView } from '../../../shared/model.ts';
import { byIndex, patchBetween } from '../../../shared/util/patch.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';

const NOTHING_UNREAD: TopicUnreadState = { unread: {}, mentioned: {}, muted: {} };

export class TopicDiffer {
  readonly session: GroupSession;
  #list: readonly TopicView[] | undefined;
  #unread: TopicUnreadState;

  constructor(session: GroupSession) {
    this.session = session;
    this.#list = session.lastStatus?.topics;
    this.#unread = session.topicUnread ?? NOTHING_UNREAD;
  }

  /** The change of the topics themselves since the last call; null if there is none. */
  takeListChange(): TopicsUpdate | null {
    const [before, now] = [this.#list, this.session.lastStatus?.topics];
    this.#list = now;
    const list = before !== now && patchBetween(byIndex(before), byIndex(now), isDeepEqual);
    return list ? { list } : null;
  }

  /** The same for their unread counts, mentions and mutes. */
  takeUnreadChange(): TopicsUpdate | null {
    const [before, now] = [this.#unread, this.session.topicUnread ?? NOTHING_UNREAD];
    this.#unread = now;
    const unread = patchBetween(before.unread, now.unread);
    const muted = patchBetween(before.muted, now.muted);
    const mentioned = patchBetween(before.mentioned, now.mentioned);
    if (!unread && !muted && !mentioned) return null;
    return { ...(unread && { unread }), ...(mentioned && { mentioned }), ...(muted && { muted }) };
  }
}
