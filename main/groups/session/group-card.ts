/** Builds a group's card, its entry in the group list: title, problem, last message and unread counts. Pure. */
import { fatalErrorTextOf } from '../../../shared/i18n/fatal-error-text.ts';
import { describeCallFor } from '../../../shared/i18n/row-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import {
  type FormError,
  type GroupCard,
  type GroupPhase,
  isStuck,
  needsInvitation,
  type NewestMessage,
} from '../../../shared/ipc/contract.ts';
import { isShown } from '../../../shared/view/concealment.ts';
import { withLabels } from '../../../shared/mentions.ts';
import { isMutedForNow } from '../../../shared/mute.ts';
import { windowNamesOf } from '../../../shared/names.ts';
import {
  needsAdminsYes,
  personKeyOf,
  retirementOf,
  selfMemberOf,
} from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { JoinTarget } from '../opener/join-target.ts';
import type { MessageSummary } from '../conversation/conversation.ts';
import { groupTitleOf } from '../group-title.ts';
import type { SessionContext } from '../session-context.ts';
import type { ClosingCardFields } from './closing.ts';
import type { DirectCardFields } from './direct-chat-state.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { isServerMember, mayMoveClub } from '../../../shared/mailbox/server-member.ts';
import { isWrittenBy, senderLabelOf } from '../../../shared/sender.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';

/** What the card shows apart from the session's context. */
export interface CardSource {
  readonly directChat: DirectCardFields;
  readonly closing: ClosingCardFields;
  /** The newest attempt's join target; null without one. */
  readonly target: JoinTarget | null;
  /** See `OpenParams.title`. */
  readonly title: string | undefined;
  /** Why a new group could not be opened. */
  readonly error: FormError | null;
  /** See `GroupCard.hasUnsent`. */
  readonly hasUnsent: boolean;
  /** False if this app stays out of every mailbox. */
  readonly canUseMailbox: boolean;
  /** Milliseconds since 1970. */
  readonly now: number;
}

/** The card without its draft state, which belongs to a window. */
export function groupCardOf(
  context: SessionContext,
  source: CardSource,
): Omit<GroupCard, 'hasDraft'> {
  const { conversation, groupSettings: settings, lastStatus: status, phase, ref } = context;
  const { error, target } = source;
  const title =
    (status === null ? null : groupTitleOf(status, 'once')) ??
    settings?.title ??
    source.title ??
    target?.parsedLink?.groupName ??
    '';
  const diverged = status?.diverged === true || settings?.diverged === true;
  const { mentions, count } = conversation?.unread.total ?? { mentions: 0, count: 0 };
  const aside = conversation?.unread.aside ?? [];
  const unreadThreads = [...new Set(aside.flatMap(({ thread }) => thread ?? []))];
  const newest = conversation?.newest ?? null;
  // A peer that has no group yet reports no status by itself.
  const current = phase.kind === 'joining' ? context.peerHandle?.status() : status;
  const turnedAway = settings?.turnedAway?.filter(({ state }) => state === 'new') ?? [];
  return {
    ref,
    sharedId: settings?.origin ?? target?.groupId ?? '',
    name: title === '' ? standInTitle(phase, target) : title + (settings?.titleSuffix ?? ''),
    ...(phase.kind === 'open' && status !== null && pictureOf(status)),
    ...(status?.description && { description: status.description.text }),
    phase: phase.kind,
    ...source.directChat,
    ...source.closing,
    ...clubMoveOf(context),
    ...(settings?.readAsGuestUntil && { readAsGuestUntil: settings.readAsGuestUntil }),
    problem:
      error?.message ??
      (source.directChat.replacement && t.closed.labels.replaced) ??
      (source.closing.closing && t.closed.labels[source.closing.closing]) ??
      groupProblemOf(phase, status, diverged),
    newest: newestMessageOf(
      newest && !isShown({ ...newest, kind: 'text' }, source.closing)
        ? { ...newest, text: t.direct.blocking.folded }
        : newest,
      status,
    ),
    ...(source.hasUnsent && { hasUnsent: true }),
    unread: count,
    mentions,
    ...(aside.length > 0 && { unreadAside: aside.length }),
    ...(unreadThreads.length > 0 && { unreadThreads }),
    notificationLevel: settings?.notificationLevel ?? null,
    ...(settings !== null &&
      isMutedForNow(settings, source.now) && { mutedUntil: settings.mutedUntil }),
    ...(settings?.topicLevels && { topicLevels: settings.topicLevels }),
    ...(settings?.starred && { starred: settings.starred }),
    ...(settings?.pinnedAt !== undefined && { isPinned: true }),
    ...(settings?.isArchived === true && { isArchived: true }),
    ...(settings?.isMarkedUnread === true && { isMarkedUnread: true }),
    ...(phase.kind === 'open' && status?.mailbox?.isFetching === true && { isFetching: true }),
    ...(current?.awaitsConsent && { awaitsConsent: true }),
    ...(settings?.knownUninformed && { knownUninformed: settings.knownUninformed }),
    ...(phase.kind === 'open' && status?.applicants && { applicants: status.applicants }),
    ...(needsAdminsYes(status) && { needsAdminsYes: true }),
    ...(turnedAway.length > 0 && { turnedAway }),
    ...(source.canUseMailbox && {
      mailbox: settings?.isMailboxDecided === true ? 'decided' : 'undecided',
    }),
    joinedAt: settings?.joinedAt ?? Number.MAX_SAFE_INTEGER,
  };
}

/** A group that the user is joining is not new: its name is only not known yet. */
function standInTitle(phase: GroupPhase, target: JoinTarget | null): string {
  if (phase.kind === 'open' || target === null) return t.common.newGroup;
  if (target.kind !== 'address') return t.joining.unnamed;
  const [address] = target.seeds;
  return address === undefined ? t.common.newGroup : t.joining.groupAt(address);
}

function clubMoveOf({
  groupSettings,
  lastStatus: status,
}: SessionContext): Pick<GroupCard, 'clubMove'> {
  if (status !== null && mayMoveClub(status)) return { clubMove: 'possible' };
  const move = groupSettings?.clubMove;
  if (move === undefined || move.stage === 'done') return {};
  // A refusal is outdated once the group has a server, or an admin has chosen other relays.
  const isOutdated =
    move.stage === 'refused' &&
    status !== null &&
    (status.members.some((each) => isCurrentMember(each) && isServerMember(status, each.key)) ||
      !relayUrlsOf(status).includes(relayUrlOf(move.server)));
  return isOutdated ? {} : { clubMove: move.stage };
}

/** A chat of two shows the other person's picture. */
function pictureOf(status: PeerStatus): Pick<GroupCard, 'picture'> {
  const other = status.members.find((member) => personKeyOf(member) !== personKeyOf(status));
  const picture = status.direct === undefined ? status.picture : other?.picture;
  return picture?.isDownloaded === true ? { picture: picture.message } : {};
}

/** A short description of the group's problem; null if it has none. */
function groupProblemOf(
  phase: GroupPhase,
  status: Pick<PeerStatus, 'key' | 'members'> | null,
  diverged: boolean,
): string | null {
  const self = selfMemberOf(status);
  if (self?.excluded === true) return t.health[retirementOf(status) ?? 'removed'].label;
  if (diverged) return t.health.diverged.label;
  if (phase.kind === 'joining' && phase.approval === 'declined')
    return t.joining.asking.declined.title;
  if (phase.kind === 'joining' && needsInvitation(phase)) return t.joining.needsInvitation;
  if (phase.kind === 'joining') return isStuck(phase) ? t.joining.waiting : null;
  if (phase.kind !== 'ended') return null;
  return fatalErrorTextOf(phase.error).short;
}

/** The last message as its card shows it. */
export function newestMessageOf(
  message: MessageSummary | null,
  status: Pick<PeerStatus, 'direct' | 'key' | 'members'> | null,
): NewestMessage | null {
  if (message === null || status === null) return null;
  const { author, call, expiresAt, program, writtenAt } = message;
  const name = windowNamesOf(status.members).get(author) ?? t.people.newcomer;
  const text = call
    ? describeCallFor(status, { ...call, author })
    : withLabels(message, status.members);
  const isSelf = isWrittenBy(message, personKeyOf(status));
  return {
    author: senderLabelOf(message, name),
    isSelf,
    text,
    writtenAt,
    ...(expiresAt !== undefined && { expiresAt }),
    ...(call && { isCall: true }),
    ...(program !== undefined && { program: t.message.program.short(sanitizeLine(program)) }),
  };
}
