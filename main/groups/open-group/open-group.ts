/** The parts of a group that exist only while it is open: its conversation, and the handlers of the requests that need a peer. */
import type { TopicId } from '../../../shared/model.ts';
import type { Conversation } from '../conversation/conversation.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';
import { ArchiveSearch } from './archive-search.ts';
import { ConversationQueries, type ConversationQueriesDeps } from './conversation-queries.ts';
import { GroupFiles } from './group-files.ts';
import { GroupInvites, type GroupInvitesDeps } from './group-invites.ts';
import { KeyVerification, type KeyVerificationDeps } from './key-verification.ts';

type OpenGroupDeps = Omit<ConversationQueriesDeps, 'files'> &
  GroupInvitesDeps &
  KeyVerificationDeps;

export class OpenGroup {
  readonly peerHandle: PeerHandle;
  readonly conversation: Conversation;
  readonly archives: ArchiveSearch;
  readonly files: GroupFiles;
  readonly invites: GroupInvites;
  readonly queries: ConversationQueries;
  readonly verification: KeyVerification;

  constructor(deps: OpenGroupDeps) {
    this.peerHandle = deps.peerHandle;
    this.conversation = deps.conversation;
    this.files = new GroupFiles(deps.peerHandle);
    this.archives = new ArchiveSearch({ ...deps, files: this.files });
    this.conversation.onArchivesChanged = this.archives.updateIndex;
    this.invites = new GroupInvites(deps);
    this.queries = new ConversationQueries({ ...deps, files: this.files });
    this.verification = new KeyVerification(deps);
  }

  /** Loads the conversation, and selects `topic`, unless a fork has dropped it. */
  async load(topic: TopicId | undefined): Promise<void> {
    const { conversation, peerHandle } = this;
    await conversation.load(peerHandle.memory.history.pending());
    await conversation.selectTopic(
      peerHandle.status().topics?.find(({ id }) => id === topic)?.id ?? null,
    );
  }
}
