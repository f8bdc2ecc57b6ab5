/** The parts of a peer that the group layer uses. They are structural types, so that tests can pass a fake peer. */
import type {
  GroupInfoAnswers,
  ListAnswers,
  MembershipAnswers,
  MessageAnswers,
  TopicAnswers,
} from '../../../shared/ipc/requests.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/result.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import type { MembershipCommands } from '../node/commands/membership-commands.ts';
import type { MessageCommands } from '../node/commands/message-commands.ts';
import type { History } from '../node/history.ts';
import type { openPeer, Peer } from '../assembly/peer.ts';

/** One running peer. `Pick` drops the private members, which a fake could not provide. */
export type GroupPeer = Pick<
  Peer,
  | 'clocks'
  | 'decidedFrom'
  | 'greetings'
  | 'sendPresence'
  | 'status'
  | 'diagnose'
  | 'watch'
  | 'leave'
  | 'close'
> & {
  readonly messages: Pick<MessageCommands, 'sendFile' | 'sendMessage'> & MessageAnswers;
  readonly lists: ListAnswers;
  readonly topics: TopicAnswers;
  readonly info: GroupInfoAnswers;
  readonly membership: Pick<
    MembershipCommands,
    'groupCode' | 'invites' | 'makeInvite' | 'rejoinLink'
  > &
    MembershipAnswers;
  readonly mailbox: Pick<
    Peer['mailbox'],
    'chooseRelays' | 'deliveries' | 'flush' | 'postGreetings' | 'probe' | 'stayOut'
  >;
  readonly devices: Pick<Peer['devices'], 'invitationsOf' | 'invites' | 'makeInvite' | 'retire'>;
  readonly direct: Pick<
    Peer['direct'],
    'addAlias' | 'aliases' | 'begin' | 'link' | 'salt' | 'signAlias' | 'terms'
  >;
  readonly notes: Pick<Peer['notes'], 'isClosed' | 'read' | 'subscribe' | 'untilAny' | 'write'>;
  readonly push: Pick<Peer['push'], 'notifyDirect'>;
  readonly history: Pick<History, 'entries' | 'find' | 'packedEntries' | 'pending'>;
  readonly files: Pick<
    FileSharing,
    | 'findHolders'
    | 'free'
    | 'hasRoom'
    | 'hear'
    | 'lend'
    | 'loaded'
    | 'read'
    | 'stateOf'
    | 'take'
    | 'undelivered'
    | 'want'
  >;
};

/** A stable handle to a peer that is closed while the computer sleeps and reopened as a new instance. */
export interface PeerHandle extends Pick<
  GroupPeer,
  'sendPresence' | 'status' | 'watch' | 'leave' | 'close'
> {
  /** The running instance, or the last one while suspended. */
  readonly last: GroupPeer;
  /** Resolves with the running instance; while suspended, only after the resume. */
  readonly whenRunning: () => Promise<GroupPeer>;
}

export type PeerOpener<Kind> = (
  ...args: Parameters<typeof openPeer>
) => Promise<Result<Kind, PeerError>>;
