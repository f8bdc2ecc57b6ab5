/** A peer as the group layer sees it. */
import type {
  GroupInfoAnswers,
  ListAnswers,
  MembershipAnswers,
  MessageAnswers,
  TopicAnswers,
} from '../../../shared/ipc/requests.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/result.ts';
import type { openPeer, Peer } from '../assembly/peer.ts';

/** One running peer. The compiler checks here that its commands answer the renderer's requests. */
export type GroupPeer = Peer & {
  readonly messages: MessageAnswers;
  readonly lists: ListAnswers;
  readonly topics: TopicAnswers;
  readonly info: GroupInfoAnswers;
  readonly membership: MembershipAnswers;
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
