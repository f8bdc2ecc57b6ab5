/** Builds the parts of a running mailbox, and connects them. `RunningMailbox` decides when each of them acts. */
import type { PeerError } from '../../../shared/model.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { Approvals } from '../commands/approvals.ts';
import type { Greetings } from '../commands/greetings.ts';
import type { GroupIdentity } from '../keys/group-id.ts';
import type { ParsedInviteLink } from '../keys/invite.ts';
import type { Relays } from '../network/nostr-relays.ts';
import type { ServiceParts } from '../services/parts.ts';
import { BrowserBanMail } from './browser-ban-mail.ts';
import { MailedLog, type MailedLogDeps } from './checkpoints/mailed-log.ts';
import { Sealer } from '../sealing/envelope.ts';
import { ExclusionNotices } from './exclusion-notices.ts';
import { FileServerTransfers, type FileServerTransfersDeps } from './file-servers/transfers.ts';
import { Introductions } from './introductions.ts';
import { JoinPushPoster } from './guests/join-push-poster.ts';
import { MailAdmitter } from './joining/mail-admitter.ts';
import { type JoinStage, MailJoiner } from './joining/mail-joiner.ts';
import { JoinRefusalMail } from './joining/join-refusal-mail.ts';
import { isReturning } from './joining/returning.ts';
import { composeWelcome } from './joining/welcome.ts';
import { LetterComposer } from './letter-composer.ts';
import { LetterSealer } from './keys/letter-sealer.ts';
import { MailFeed } from './mail-feed.ts';
import { type MailIdentity, mailIdentityOf } from '../sealing/mail-identity.ts';
import { MailInbox } from './mail-inbox.ts';
import { MailPoster } from './mail-poster.ts';
import { LetterApplier } from './letter-applier.ts';
import type { MailStore } from './mail-store.ts';
import { consentOf } from '../peer-options.ts';
import type { MailTopology } from './mail-topology.ts';
import { RefusalPoster } from './refusal-poster.ts';
import type { MailPushSender } from './mail-push-sender.ts';
import { MailSignalling } from './signalling/mail-signalling.ts';
import { directoryOf } from './signalling/signalling-directory.ts';
import { PushSubscriptionStore } from './subscription-store.ts';
import { MailGroupSync } from './mail-group-sync.ts';

export interface RunningMailboxDeps
  extends
    ServiceParts,
    Pick<FileServerTransfersDeps, 'folder' | 'mailboxOptions'>,
    Pick<MailedLogDeps, 'commitLimit'> {
  readonly approvals: Pick<Approvals, 'receive' | 'withdraw'>;
  readonly greetings: Greetings;
  /** A member has just posted a letter, so its app is probably open. */
  readonly onFreshLetter: () => void;
  /** The invite link with which this peer was started. */
  readonly parsedLink: ParsedInviteLink | null;
  /** Binds this peer to the group of a welcome, and starts its replica. */
  readonly join: (group: GroupIdentity) => Promise<void>;
}

/** What `Mailbox` and `MailboxLifecycle` give `RunningMailbox`. */
export interface MailContext {
  /** True from the record that moves the group to public servers without the user's yes, until the running mailbox is closed. */
  readonly awaitsConsent: () => boolean;
  readonly relays: Relays;
  readonly topology: MailTopology;
  readonly mailStore: MailStore;
  readonly pushSender: MailPushSender;
  /** This device's push subscription: null if it has none, and undefined until the page has reported which is the case. */
  readonly subscription: () => Subscription | null | undefined;
  /** The status or the deliveries may have changed. */
  readonly onChange: () => void;
  /** Called once the mail that was waiting on the relays at startup has been applied. */
  readonly onBacklogApplied: () => void;
}

interface MailPartsOwner {
  /** Aborted when the running mailbox closes, which withdraws the waiting refusals and join pushes. */
  readonly closed: AbortSignal;
  /** Schedules a refresh of the running mailbox. */
  readonly wake: () => void;
  /** The inbox is full, and must not wait for the next refresh. */
  readonly onInboxFull: () => void;
  readonly joiner: () => MailJoiner | null;
}

interface CommonDeps
  extends RunningMailboxDeps, Pick<MailContext, 'relays' | 'mailStore' | 'topology'> {
  readonly closed: AbortSignal;
  readonly keys: MailIdentity;
  /** Has the lasting key, for what has no message. */
  readonly sealer: Sealer;
  readonly letterSealer: LetterSealer;
}

/** The parts that answer joining and excluded peers. */
interface AdmissionParts {
  readonly admitter: MailAdmitter;
  readonly joinPushPoster: JoinPushPoster;
  readonly refusalPoster: RefusalPoster;
  readonly bans: BrowserBanMail;
  readonly refusals: JoinRefusalMail;
  readonly exclusionNotices: ExclusionNotices;
}

export interface MailParts extends AdmissionParts {
  readonly keys: MailIdentity;
  readonly feed: MailFeed;
  readonly groupSync: MailGroupSync;
  readonly inbox: MailInbox;
  readonly introductions: Introductions;
  readonly letterSealer: LetterSealer;
  readonly mailedLog: MailedLog;
  readonly poster: MailPoster;
  readonly transfers: FileServerTransfers;
  readonly pushSubscriptions: PushSubscriptionStore;
  /** Null on a platform without WebRTC. */
  readonly signalling: MailSignalling | null;
}

export function assembleMail(
  deps: RunningMailboxDeps,
  context: MailContext,
  { closed, joiner, onInboxFull, wake }: MailPartsOwner,
): MailParts {
  const { identity, readReceipts } = deps;
  const { onChange, relays, pushSender, mailStore, topology } = context;
  const keys = mailIdentityOf(identity);
  const sealer = new Sealer(keys);
  const letterSealer = new LetterSealer({ keys, sealer, mailStore, topology });
  const common: CommonDeps = {
    ...deps,
    closed,
    keys,
    relays,
    sealer,
    letterSealer,
    mailStore,
    topology,
  };

  const pushSubscriptions = new PushSubscriptionStore(common);
  const composer = new LetterComposer(common);
  const feed = new MailFeed({
    machine: mailStore.machine,
    relays,
    onEvent: (event) => {
      wake();
      inbox.receive(event);
    },
    onSynced: () => joiner()?.resume(),
    onChange: wake,
  });
  const introductions = new Introductions({ ...common, onChange });
  const mailedLog = new MailedLog(common);
  const applier: LetterApplier = new LetterApplier({
    ...common,
    mailedLog,
    onLetter: (letter, isNewest, postedAt) => {
      if (isNewest) readReceipts.onLetter(letter, postedAt);
      introductions.trackOpened(letter.sender.key, postedAt);
      pushSubscriptions.merge(letter.push?.subscriptions ?? []);
      pushSender.onLetter(letter);
      transfers.onLetter(letter, isNewest);
      if (deps.holeFiller.onLetter(letter.sender.key, letter.holes, isNewest))
        mailStore.requireReceipt('due');
      if (isNewest) deps.logEvidence.onLetter(letter);
      if (isNewest) deps.forkAnnouncements.trackForkOf(letter.sender.key, letter.groupId);
      if (isNewest) deps.storageReceipts.onLetter(letter);
    },
    onExclusionNotice: (notice, postedAt) => admission.exclusionNotices.track(notice, postedAt),
  });
  const transfers = new FileServerTransfers({ ...common, composer, mailedLog, onChange: wake });
  const poster: MailPoster = new MailPoster({
    ...common,
    transfers,
    composer,
    pushSender,
    composeWelcome: (who, snapshot) => composeWelcome({ ...deps, composer }, who, snapshot),
    // Report a relay as `syncing` until its mail is applied, because that mail may make a planned post unnecessary.
    availabilityOf: (relay) => {
      const availability = feed.availabilityOf(relay);
      return availability.state === 'synced' && inbox.hasUnapplied
        ? { ...availability, state: 'syncing' }
        : availability;
    },
    onStored: () => signalling?.trackActivity(),
    onChange,
  });

  const admission = assembleAdmission(common, context, pushSubscriptions);
  const signalling = plugSignalling(common);

  const inbox = new MailInbox({
    ...common,
    applier,
    receiveRequest: (event) => admission.admitter.receive(event),
    receiveOther: (event) =>
      admission.bans.receive(event) ||
      introductions.receive(event) ||
      joiner()?.receive(event) === true,
    hasWritten: (sentAt) => poster.hasWritten(sentAt),
    onLetter: () => signalling?.trackActivity(),
    onFull: onInboxFull,
  });

  return {
    ...admission,
    keys,
    feed,
    groupSync: new MailGroupSync(common),
    inbox,
    introductions,
    letterSealer,
    mailedLog,
    poster,
    transfers,
    pushSubscriptions,
    signalling,
  };
}

function plugSignalling(common: CommonDeps): MailSignalling | null {
  const { keys, network, options, relays, sealer } = common;
  // WebRTC contacts STUN servers, also in a group whose mail is on a club server.
  const webRtc = consentOf(options) === 'given' ? network.webRtc : null;
  const signalling =
    webRtc &&
    new MailSignalling({ directory: directoryOf(common), keys, relays, sealer }, webRtc.role);
  webRtc?.slot.plug(signalling);
  return signalling;
}

function assembleAdmission(
  common: CommonDeps,
  { onChange, pushSender }: MailContext,
  pushSubscriptions: PushSubscriptionStore,
): AdmissionParts {
  const refusalPoster = new RefusalPoster(common);
  const bans = new BrowserBanMail({ ...common, refusalPoster });
  const refusals = new JoinRefusalMail({ ...common, refusalPoster });
  const admitter = new MailAdmitter({
    ...common,
    onAdmitted: (device, { signed, subscription }, isByThisPeer) => {
      if (signed !== undefined) pushSubscriptions.merge([signed]);
      if (isByThisPeer) pushSender.onAdmitted(device, subscription);
    },
    onBrowserBanned: () => bans.post(),
    onApplied: (request, verdict) => refusals.add(request, request.groupId, verdict),
    onTurnedAway: (request, why) => {
      refusals.add(request, request.groupId, why);
      common.group.turnedAway.track(request.admission, request.keys.member.name, request.protocol);
    },
  });
  const joinPushPoster = new JoinPushPoster({
    ...common,
    joinPushes: pushSender.joinPushes,
    onChange,
  });
  const exclusionNotices = new ExclusionNotices(common);
  return { admitter, exclusionNotices, joinPushPoster, refusalPoster, bans, refusals };
}

/** Null for a member, and for a peer that has nothing to put into a join request, such as one that came with a join code. */
export function joinerOf(
  deps: RunningMailboxDeps,
  context: MailContext,
  keys: MailIdentity,
): MailJoiner | null {
  const stage = context.topology.relays.length === 0 ? joinStageOf(deps) : null;
  const { joinPushes } = context.pushSender;
  const onWarning = (error: PeerError): void => deps.lifecycle.emit({ kind: 'error', error });
  const isRecorded = (): boolean => deps.status.current().approval !== undefined;
  const withdraws = deps.group.knownGroup === null && deps.options.isLeaving?.() === true;
  return (
    stage &&
    new MailJoiner({
      ...deps,
      ...context,
      isRecorded,
      joinPushes,
      keys,
      onWarning,
      stage,
      withdraws,
    })
  );
}

function joinStageOf(deps: RunningMailboxDeps): JoinStage | null {
  const { group, parsedLink } = deps;
  const { knownGroup, ownAdmission: admission } = group;
  if (knownGroup === null || isReturning(deps))
    return parsedLink && { kind: 'invited', parsedLink };
  return admission && { kind: 'admitted', admission, group: knownGroup };
}
