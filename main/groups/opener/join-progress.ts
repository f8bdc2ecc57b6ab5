/** What the joining screen shows for one attempt: the state of the join request in the mailbox, or why joining fails. */
import { t } from '../../../shared/i18n/texts.ts';
import { parseJoinText } from '../../../shared/invites/join-text.ts';
import { type JoiningPhase, leadsToWrongHost } from '../../../shared/ipc/contract.ts';
import { hasUsableRelay, serverFindingOf } from '../../../shared/mailbox/availability.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { OwnApproval } from '../../../shared/status/applicants.ts';
import type { MailboxStatus } from '../../../shared/status/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { hasDhtAddress } from '../../util/addresses.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { mostPromisingOf, warningText } from '../error-text.ts';
import type { JoinTarget } from './join-target.ts';
import { invitingPersonOf, isLinkByServer } from '../../../shared/mailbox/server-member.ts';

/** Null if the join does not use the mailbox. */
type MailRequestState = NonNullable<JoiningPhase['mail']> | null;

type Obstacle = Pick<
  JoiningPhase,
  'hint' | 'joinFailure' | 'isLocalProblem' | 'isForbidden' | 'isFull' | 'needsUpdate'
>;

export class JoinProgress {
  readonly #target: JoinTarget;
  /** The last UNREACHABLE warning for each address. */
  readonly #unreachable = new Map<string, PeerError>();
  #obstacle: Obstacle = { hint: null };
  /** While this is set, the joining screen shows nothing else. */
  #refusal: Obstacle | null = null;
  /** The join request's state in the mailbox, or null if it is not sent by mail. It replaces `#obstacle` on screen. */
  #byMail: Pick<
    JoiningPhase,
    'mail' | 'hint' | 'isFull' | 'notified' | 'otherGreetings' | 'server' | 'willNotify'
  > | null = null;
  #approval: OwnApproval | undefined;

  constructor(target: JoinTarget) {
    this.#target = target;
  }

  get phase(): JoiningPhase {
    const target = this.#target;
    const invited = target.kind !== 'address' && { invited: inviteSummary(target) };
    return {
      kind: 'joining',
      joinLabel: joinLabelOf(target),
      ...invited,
      ...(this.#refusal ?? this.#byMail ?? (this.#approval ? { hint: null } : this.#obstacle)),
      ...(this.#approval && this.#refusal === null && { approval: this.#approval }),
    };
  }

  /** Returns whether the phase has changed. */
  applyStatus({ approval, mailbox }: Pick<PeerStatus, 'approval' | 'mailbox'>): boolean {
    const before = [this.#byMail, this.#approval];
    this.#approval = approval;
    const mail = mailRequestStateOf(mailbox);
    const { notified, otherGreetings, willNotify } = mailbox ?? {};
    this.#byMail = mail && {
      hint: null,
      mail,
      ...(mailbox?.isFull && { isFull: true }),
      ...(notified && { notified }),
      ...(willNotify && { willNotify }),
      ...(otherGreetings && mail === 'posted' && { otherGreetings }),
    };
    const server = mail === null ? serverFindingOf(mailbox) : null;
    this.#byMail ??= server && { hint: null, server };
    return !isDeepEqual([this.#byMail, approval], before);
  }

  /** Returns whether the warning is about an obstacle to joining. */
  applyWarning(error: PeerError): boolean {
    if (error.code === 'UNREACHABLE') return this.#applyUnreachable(error);
    if (error.code === 'GROUP_FULL') {
      this.#refusal = { hint: null, isFull: true };
      return true;
    }
    if (error.code === 'VERSION') {
      this.#refusal = { hint: warningText(error), needsUpdate: true };
      return true;
    }
    if (!['BROWSERS_FORBIDDEN', 'BLOCKED', 'INCOMPLETE'].includes(error.code)) return false;
    const obstacle: Obstacle = { hint: warningText(error), isLocalProblem: true };
    if (error.code === 'BROWSERS_FORBIDDEN') this.#refusal = { ...obstacle, isForbidden: true };
    else this.#obstacle = obstacle;
    return true;
  }

  #applyUnreachable(error: PeerError): boolean {
    // Ignore a wrong host if the invite also has a DHT address, because a wrong local address fails before the DHT has answered.
    const seeds = this.#target.parsedLink?.seeds ?? [];
    if (leadsToWrongHost(error.joinFailure) && seeds.some(hasDhtAddress)) return false;
    this.#unreachable.set(error.about ?? '', error);
    const likeliest = mostPromisingOf(this.#unreachable.values()) ?? error;
    const { joinFailure } = likeliest;
    this.#obstacle = { hint: warningText(likeliest), ...(joinFailure && { joinFailure }) };
    return true;
  }
}

function mailRequestStateOf(mailbox: MailboxStatus | undefined): MailRequestState {
  if (mailbox?.state !== 'joining') return null;
  if (mailbox.isRequestRefused === true) return 'refused';
  if (mailbox.isRequestPosted === true)
    return mailbox.isUnanswered === true ? 'posted' : 'checking';
  return hasUsableRelay(mailbox) ? 'posting' : null;
}

/** The address that the joining screen names. A DHT address is a public key, which means nothing to the user. */
function joinLabelOf({ parsedLink, seeds }: JoinTarget): string {
  const all = [...seeds, ...(parsedLink?.seeds ?? [])];
  return (all.some(hasDhtAddress) ? undefined : all[0]) ?? t.joining.anInvitation;
}

/** An invite's inviter, group name and expiry; empty values if it is malformed. */
function inviteSummary({
  parsedLink,
  inviteLink,
}: JoinTarget): NonNullable<JoiningPhase['invited']> {
  if (parsedLink === null) return { inviterName: '', groupName: '', until: 0 };
  const { groupName, bearerInvite } = parsedLink;
  // The maker of a device link is the user.
  return {
    inviterName: parseJoinText(inviteLink).kind === 'device' ? '' : invitingPersonOf(parsedLink),
    groupName,
    ...(isLinkByServer(parsedLink) && { isByServer: true }),
    ...(bearerInvite.invite.approvalBox !== undefined && { asks: true }),
    until: bearerInvite.invite.until,
  };
}
