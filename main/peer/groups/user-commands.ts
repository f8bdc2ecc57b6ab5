/**
 * The user's commands and queries in an open group. Commands wait until the peer is running, and its errors are
 * translated for the renderer. Queries go to the conversation's projection.
 */
import { t } from '../../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../../shared/invites/link.ts';
import type { Answer, GroupArgs, UserCommandHandlers } from '../../../shared/ipc/requests.ts';
import { INVITE_GRACE_MS } from '../../../shared/mailbox/status.ts';
import {
  type InviteView,
  isAdmittedMember,
  isInviteUsable,
  type MessageId,
  type PeerError,
  type PeerKey,
} from '../../../shared/model.ts';
import { displayNamesOf } from '../../../shared/names.ts';
import { personsOf } from '../../../shared/persons.ts';
import type { Attachment } from '../../../shared/record/attachment.ts';
import { ok, type Result } from '../../../shared/result.ts';
import { pendingHidingsOf } from '../../../shared/view/changes.ts';
import { explainGap, GAP_READ_MAX } from '../../../shared/view/gap.ts';
import type { Peer } from '../assembly/peer.ts';
import { pictureReadersOf } from '../group-info/picture-readers.ts';
import { type ExportSource, withPending } from '../view/export-source.ts';
import type { Conversation } from './conversation.ts';
import { GroupFiles } from './group-files.ts';
import type { PeerHandle } from './peer-handle.ts';
import { localised, notReady } from './error-text.ts';

const DAY_MS = 24 * 3_600_000;

export interface UserCommandsOptions {
  readonly peer: PeerHandle;
  readonly conversation: Conversation;
  /** Group id, hex. */
  readonly group: string;
  /** The URL of the site, which the user may change; null if there is none. */
  readonly site: () => string | null;
  /** Persists the members whose keys the user has verified. */
  readonly confirmSafetyNumber: (verifiedKeys: readonly PeerKey[]) => void;
}

export class UserCommands implements UserCommandHandlers {
  readonly #options: UserCommandsOptions;
  readonly files: GroupFiles;

  constructor(options: UserCommandsOptions) {
    this.#options = options;
    this.files = new GroupFiles(options.peer);
  }

  async makeInvite(terms: GroupArgs<'makeInvite'>): Promise<Answer<'makeInvite'>> {
    const made = await this.run(({ membership }) => membership.makeInvite(terms));
    return made.ok ? ok(this.#withSiteLink(made.value)) : made;
  }

  getInvites(): Answer<'getInvites'> {
    const now = Date.now();
    const { peer } = this.#options;
    // With a mailbox, an expired invite still admits for a grace period. It is listed without its link, so that it can be revoked.
    const graceMs = peer.status().mailbox === undefined ? 0 : INVITE_GRACE_MS;
    return peer.last.membership
      .invites()
      .filter((invite) => isInviteUsable(invite, now - graceMs))
      .map((invite) =>
        isInviteUsable(invite, now) ? this.#withSiteLink(invite) : { ...invite, link: null },
      );
  }

  /** Points the link at the site, so that it also works for people without Lockstep. */
  #withSiteLink(invite: InviteView): InviteView {
    const site = this.#options.site();
    if (site === null || invite.link === null) return invite;
    return { ...invite, link: invitationPageUrl(site, invite.link) };
  }

  /** A single-use `lockstep:` invite link that is valid for a day; null if none can be made now. */
  async inviteForOne(): Promise<string | null> {
    const made = await this.run(({ membership }) =>
      membership.makeInvite({ uses: 1, until: Date.now() + DAY_MS }),
    );
    return made.ok ? made.value.link : null;
  }

  /** An invite link with which the user can rejoin as a new member. */
  rejoinLink(): string | null {
    return this.#options.peer.last.membership.rejoinLink();
  }

  getSafetyNumber(): Answer<'getSafetyNumber'> {
    return this.#options.peer.last.membership.safetyNumber();
  }

  confirmSafetyNumber({ digits }: GroupArgs<'confirmSafetyNumber'>): Answer<'confirmSafetyNumber'> {
    const { peer, confirmSafetyNumber } = this.#options;
    if (peer.last.membership.safetyNumber().digits.join() !== digits.join()) return null;
    const members = personsOf(peer.status().members).filter(isAdmittedMember);
    const verifiedKeys = members.map(({ key }) => key);
    confirmSafetyNumber(verifiedKeys);
    return verifiedKeys;
  }

  loadRows(query: GroupArgs<'loadRows'>): Promise<Answer<'loadRows'>> {
    return this.#options.conversation.ask({ kind: 'rows', ...query });
  }

  getLists({ limit }: GroupArgs<'getLists'>): Promise<Answer<'getLists'>> {
    return this.#options.conversation.ask({ kind: 'lists', limit });
  }

  findMessages({ messages }: GroupArgs<'findMessages'>): Promise<Answer<'findMessages'>> {
    return this.#options.conversation.ask({ kind: 'find', ids: messages });
  }

  /** A message's attachment; null if it has none. */
  async fileOf(message: MessageId): Promise<Attachment | null> {
    const pending = this.#options.conversation.pending.find(({ id }) => id === message)?.payload;
    const content = pending ?? (await this.findMessages({ messages: [message] }))[0];
    return (content?.kind === 'text' ? content.file : undefined) ?? null;
  }

  getDetails({ message }: GroupArgs<'getDetails'>): Promise<Answer<'getDetails'>> {
    void this.files.findHolders(message);
    return this.#options.conversation.ask({ kind: 'details', id: message });
  }

  async getGap({ from, to }: GroupArgs<'getGap'>): Promise<Answer<'getGap'>> {
    const length = Math.max(0, to - from + 1);
    const { history } = await this.#options.peer.whenRunning();
    return explainGap(await history.entries(from, Math.min(length, GAP_READ_MAX)), length);
  }

  search(query: GroupArgs<'search'>): Promise<Answer<'search'>> {
    const { conversation, peer } = this.#options;
    const { members, topics = [] } = peer.status();
    const [names, hiders] = [displayNamesOf(members), pendingHidingsOf(conversation.pending)];
    return conversation.ask({ kind: 'search', ...query, names, topics, hiders });
  }

  findPlace(query: GroupArgs<'findPlace'>): Promise<Answer<'findPlace'>> {
    return this.#options.conversation.ask({ kind: 'place', ...query });
  }

  /** An export source over the final messages and the pending ones. */
  async exportSource(
    title: string,
    onRead: ExportSource['onRead'],
  ): Promise<Result<ExportSource, PeerError>> {
    const { conversation, group, peer } = this.#options;
    // A dummy search: only `isComplete` matters.
    const all = { kind: 'search', typed: '#1', before: null, limit: 1 } as const;
    if (!(await conversation.ask(all)).isComplete) return notReady(t.errors.notRead);
    const status = peer.status();
    const { commit, members, topics = [] } = status;
    const source: ExportSource = {
      title,
      group,
      commit,
      onRead,
      topics,
      names: displayNamesOf(members),
      places: conversation.allTopics.places,
      readEntries: async (from) => (await peer.whenRunning()).history.packedEntries(from),
      info: status,
      pictures: pictureReadersOf(status, (message) => this.files.whole(message)),
      readRows: (from, limit) => conversation.ask({ kind: 'rows', from, limit }),
      findRows: (ids) => conversation.ask({ kind: 'find', ids }),
    };
    return ok(withPending(source, conversation.pending));
  }

  /** Runs a command once the peer is running (it may be suspended), and translates its error for the user. */
  async run<Value>(
    command: (peer: Peer) => Result<Value, PeerError> | Promise<Result<Value, PeerError>>,
  ): Promise<Result<Value, PeerError>> {
    return localised(await command(await this.#options.peer.whenRunning()));
  }
}
