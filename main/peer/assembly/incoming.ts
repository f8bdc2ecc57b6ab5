/** Routes the events of a peer's connections to its components, and validates protocol frames before the replica sees them. */
import type { MessageId, PeerId, PeerKey } from '../../../shared/model.ts';
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import { type Heartbeat, messagesIn, type ProtocolFrame } from '../../../shared/protocol/frames.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import type { NetworkEvents, PeerNetwork } from '../group/network.ts';
import { isReceivedWhileUnknown } from '../group/withheld-frames.ts';
import type { GroupIdentity } from '../keys/group-id.ts';
import { decodeCompactEntries } from '../network/compact-entries.ts';
import { SUBPROTOCOL } from '../network/connection/subprotocol.ts';
import type {
  ConnectionRefused,
  FrameKind,
  SubprotocolFrameHandler,
} from '../network/connections.ts';
import { RESTORE_REQUEST } from '../services/void-erasures.ts';
import type { TopLayerParts } from './parts.ts';
import type { Startup } from './startup.ts';

/** Backpressure: while more than this is queued for a peer, its FETCH and WANT requests are dropped. It retries them. */
const QUEUED_REPLY_BYTES_MAX = 1024 * 1024;

export interface IncomingDeps extends TopLayerParts {
  readonly startup: Pick<Startup, 'join'>;
}

export function routeIncoming(deps: IncomingDeps): NetworkEvents {
  const {
    clockMonitor,
    files,
    forkAnnouncements,
    onlinePeers,
    recentExchange,
    runner,
    startup,
    status,
  } = deps;
  return {
    onGroupLearned: (group: GroupIdentity) => {
      recentExchange.onGroupLearned();
      deps.guard(() => startup.join(group));
    },
    onConnected: (peer, features) => {
      deps.recovery.dispatch({ kind: 'met', by: peer.key });
      onlinePeers.onConnected(peer, features);
      files.onConnected(peer);
      recentExchange.onConnected(peer);
      runner.queueAndSchedule({ kind: 'connected', peer });
      clockMonitor.sendTime(peer.id);
      deps.readReceipts.onConnected(peer.id);
      deps.voidErasures.onConnected(peer.id);
      deps.memberConfirmation.onConnected(peer.key);
      deps.holeFiller.onConnected(peer);
      deps.storageReceipts.onConnected(peer);
    },
    onDisconnected: (peer, refused) => {
      const key = onlinePeers.onDisconnected(peer);
      files.onDisconnected(peer);
      recentExchange.onDisconnected(peer);
      deps.storageReceipts.onDisconnected(peer);
      if (key !== null) {
        forkAnnouncements.onDisconnected(key);
        clockMonitor.onDisconnected(key);
      }
      runner.queueAndSchedule({ kind: 'disconnected', peer, refused });
    },
    onDialFailed: (peer) => runner.queueAndSchedule({ kind: 'dial-failed', peer }),
    onActivity: (from) => runner.queueAndSchedule({ kind: 'activity', from }),
    onProtocolFrame: (from, frame, key) => onProtocolFrame(deps, from, key, frame),
    onEphemeral: (from, frame) => {
      if (!isDropped(deps, 'ephemeral')) onEphemeral(deps, from, frame);
    },
    onRefused: (refused) => onRefused(deps, refused),
    frames: subprotocolHandlers(deps, [
      [
        SUBPROTOCOL.files,
        (from, content) => {
          deps.reach.wake();
          return files.handleFrame(from, content);
        },
      ],
      [SUBPROTOCOL.recent, recentExchange.handleFrame],
      [SUBPROTOCOL.holes, deps.holeFiller.handleFrame],
      [SUBPROTOCOL.storageReceipts, deps.storageReceipts.handleFrame],
      [
        SUBPROTOCOL.compactEntries,
        (from, content, key) => onCompactEntries(deps, from, key, content),
      ],
    ]),
    onStatusChange: () => status.invalidate(),
  };
}

/** Any connected device may be one that a missing record has excluded. */
function isDropped({ missingRecords }: IncomingDeps, kind: FrameKind): boolean {
  return missingRecords.areRightsUnknown && !isReceivedWhileUnknown(kind);
}

function subprotocolHandlers(
  deps: IncomingDeps,
  handlers: readonly (readonly [number, SubprotocolFrameHandler])[],
): NetworkEvents['frames'] {
  return new Map<number, SubprotocolFrameHandler>(
    handlers.map(([kind, handle]) => [
      kind,
      (...frame) => isDropped(deps, kind) || handle(...frame),
    ]),
  );
}

/**
 * Validates a frame of the protocol and passes it to the core. A record whose id does not match its content could displace another
 * record, so it ends the connection.
 */
function onProtocolFrame(
  deps: IncomingDeps,
  from: PeerId,
  key: PeerKey,
  frame: ProtocolFrame,
): void {
  const { accessEnforcer, group, network, onlinePeers, runner } = deps;
  if (isDropped(deps, frame.kind) || exceedsReplyQueue(network, from, frame)) return;
  // The core does not check admissions, so JOIN is dropped until the admission is committed. The sender retries.
  if (frame.kind === 'join' && !group.roster.isAuthorisedByFinalLog(key)) return;
  if (deps.stance.refusesFrame(key, frame)) return;
  if (frame.kind === 'join' && !deps.succession.mayGetVote(key)) return;
  if (frame.kind === 'heartbeat') compareHistories(deps, from, key, frame);
  const isKnownNeverToHaveVoted = group.isKnownNeverToHaveVoted(key);
  if (isKnownNeverToHaveVoted && runner.replica?.acceptsFrom(from, frame) === false) return;
  const signed = isKnownNeverToHaveVoted
    ? group.knownGroup?.verifier.withoutForgeries(frame, key)
    : frame;
  const verified = signed && withoutWithheld(signed, (message) => group.isWithheld(message, key));
  if (!verified) return;
  const pending = (id: MessageId): Message | undefined => runner.pendingMessage(id);
  if (group.knownGroup?.verifier.areIntact(verified, pending) === false) {
    const what = 'a forged or altered message';
    network.connections?.disconnect(from, { code: 'BAD_FRAME', message: what });
    return;
  }
  if (verified.kind === 'entries' && verified.request === RESTORE_REQUEST)
    return deps.voidErasures.onEntries(from, verified);
  if (!deps.missingRecords.areRightsUnknown) accessEnforcer.applyExclusions(messagesIn(verified));
  if (
    verified.kind === 'heartbeat' &&
    !isKnownNeverToHaveVoted &&
    onlinePeers.trackReachable(from, verified.hears)
  )
    deps.status.invalidate();
  if ('commitIndex' in verified && !isKnownNeverToHaveVoted)
    deps.recentExchange.trackCommit(from, verified.commitIndex);
  runner.queueAndSchedule({ kind: 'frame', from, frame: verified });
}

/** A TENTATIVE numbers its messages consecutively, so it is dropped whole. */
function withoutWithheld(
  frame: ProtocolFrame,
  isWithheld: (message: Message) => boolean,
): ProtocolFrame | null {
  if (frame.kind !== 'submit' && frame.kind !== 'tentative') return frame;
  if (!frame.messages.some(isWithheld)) return frame;
  const messages = frame.messages.filter((message) => !isWithheld(message));
  return frame.kind === 'submit' && messages.length > 0 ? { ...frame, messages } : null;
}

/** Acts on a heartbeat that shows the sender's final log to be a part of this one. The core acts on those that contradict it. */
function compareHistories(
  { history, readReceipts, runner, logEvidence }: IncomingDeps,
  from: PeerId,
  key: PeerKey,
  { commitHash, commitIndex }: Heartbeat,
): void {
  const own = history.recentHashAt(commitIndex);
  if (commitIndex > runner.commitIndex || !bytesEqual(own ?? commitHash, commitHash)) return;
  if (own !== undefined) logEvidence.onAgreement(key, commitIndex, true);
  readReceipts.onSameHistory(from);
}

/** Expands a compact ENTRIES or ACCEPT frame and handles it like any other. Returns false if the frame is malformed. */
function onCompactEntries(
  deps: IncomingDeps,
  from: PeerId,
  key: PeerKey,
  content: Uint8Array,
): boolean {
  const { group, runner } = deps;
  const compact = decodeCompactEntries(content);
  if (compact === null) return false;
  const origin = group.knownGroup?.origin;
  if (origin === undefined || runner.replica?.acceptsFrom(from, compact.head) === false)
    return true;
  const frame = compact.expand(origin);
  if (frame !== null) onProtocolFrame(deps, from, key, frame);
  return frame !== null;
}

/**
 * Whether a FETCH or WANT comes from a peer for which too much is queued already. An honest peer reads a reply before it sends
 * the next request; a hostile one could fill this peer's memory with unread replies.
 */
function exceedsReplyQueue(network: PeerNetwork, from: PeerId, { kind }: ProtocolFrame): boolean {
  if (kind !== 'fetch' && kind !== 'want') return false;
  return (network.connections?.queuedBytes(from) ?? 0) > QUEUED_REPLY_BYTES_MAX;
}

function onEphemeral(deps: IncomingDeps, from: PeerKey, frame: EphemeralFrame): void {
  if (frame.kind === 'read-receipt') deps.readReceipts.receive(from, frame);
  else if (frame.kind === 'clock') deps.clockMonitor.receiveTime(from, frame.at);
  else if (!deps.diagnostics.handleEphemeral(from, frame))
    deps.lifecycle.emit({ kind: 'ephemeral', from, frame });
}

function onRefused(
  { forkAnnouncements, ownExclusion, refusalHandler, stance, logEvidence }: IncomingDeps,
  refused: ConnectionRefused,
): void {
  const { by, code, evidence, isVerifiedMember, key } = refused;
  const isRolledBack = code === 'ROLLED_BACK' && by === 'them' && isVerifiedMember;
  if (isRolledBack && stance.keepsIdAfter(refused)) return;
  if (code === 'DIVERGED' && by === 'them' && isVerifiedMember && key !== null)
    logEvidence.onRefusedAsDiverged(key);
  if (evidence !== undefined && code === 'GONE_ON')
    forkAnnouncements.receive(evidence, isVerifiedMember ? key : null);
  else if (evidence === undefined || code !== 'REMOVED' || !ownExclusion.applyEvidence(evidence)) {
    refusalHandler.handle(refused);
  }
}
