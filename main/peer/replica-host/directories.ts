/** The state that follows from a group's control records. Each record, pending or final, passes the directories and the roster here. */
import { BlobDirectory } from '../../../shared/mailbox/blob-directory.ts';
import { MailDirectory } from '../../../shared/mailbox/directory.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { PushDirectory } from '../../../shared/push/directory.ts';
import { AliasDirectory } from '../../../shared/record/direct.ts';
import { GroupProfile } from '../../../shared/record/group-profile.ts';
import { isControlRecord } from '../../../shared/record/record.ts';
import { TopicDirectory } from '../../../shared/record/topic-directory.ts';
import { verifySignature } from '../keys/identity.ts';
import type { GroupState } from './membership/group-state.ts';
import { votersIn } from './runtime/status.ts';

export class Directories {
  /** The names of the group and its members, their features, and who has left. */
  readonly profile: GroupProfile;
  readonly topics: TopicDirectory;
  /** The group's relays, and its devices' mail keys. */
  readonly mail: MailDirectory;
  readonly blobs: BlobDirectory;
  readonly push: PushDirectory;
  /** Empty unless the group is a direct chat. */
  readonly aliases = new AliasDirectory();
  readonly #group: GroupState;

  constructor(group: GroupState) {
    const { isSigned } = (this.#group = group);
    this.profile = new GroupProfile(isSigned, () => group.roster);
    this.topics = new TopicDirectory(isSigned);
    this.mail = new MailDirectory({ isSigned, verify: verifySignature });
    this.blobs = new BlobDirectory(isSigned);
    this.push = new PushDirectory(isSigned);
  }

  /** Passes a committed voter set to the roster, which learns from it which members have followed a fork. */
  applyVoters(entry: Entry): void {
    const voters = votersIn(entry).map(({ key }) => key);
    this.#group.mutableRoster?.applyVoters(entry.seq, voters);
  }

  /** Call in log order. Returns what the entry may have changed. */
  applyFinal(entry: Entry): 'roster' | 'profile' | null {
    const { admissionControl, learners, mutableRoster: roster } = this.#group;
    if (entry.kind === 'voters') {
      this.applyVoters(entry);
      return this.profile.trackVoters(entry.seq, votersIn(entry)) ? 'profile' : null;
    }
    if (entry.kind !== 'message' || !isControlRecord(entry.body)) return null;
    if (roster !== undefined && this.topics.applyFinal(entry, roster)) return 'profile';
    this.push.applyFinal(entry);
    this.aliases.apply(entry);
    if (roster !== undefined) this.blobs.applyFinal(entry, roster);
    const isMail = roster !== undefined && this.mail.applyFinal(entry, roster);
    if (learners.applyFinal(entry)) return 'profile';
    const isRenamed = this.profile.applyFinal(entry);
    if (roster?.applyFinal(entry) === true) {
      admissionControl?.onFinal(entry);
      return 'roster';
    }
    return isRenamed || isMail ? 'profile' : null;
  }

  /** Returns whether the message may have changed something. */
  applyPending(message: Message): boolean {
    if (!isControlRecord(message.body)) return false;
    const { learners, mutableRoster: roster } = this.#group;
    if (roster !== undefined && this.topics.applyPending(message, roster)) return true;
    this.push.applyPending(message);
    this.aliases.apply(message);
    this.blobs.applyPending(message);
    if (this.mail.applyPending(message) || learners.applyPending(message)) return true;
    const isRenamed = this.profile.applyPending(message);
    return roster?.applyPending(message) === true || isRenamed;
  }
}
