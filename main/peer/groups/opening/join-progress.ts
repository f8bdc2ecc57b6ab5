/** What the joining screen shows for one attempt: the state of the join request in the mailbox, or why joining fails. */
import { type JoiningPhase, leadsToWrongHost } from '../../../../shared/ipc/contract.ts';
import { hasUsableRelay } from '../../../../shared/mailbox/availability.ts';
import type { MailboxStatus } from '../../../../shared/mailbox/status.ts';
import type { PeerError } from '../../../../shared/model.ts';
import { hasDhtAddress } from '../../addresses.ts';
import { mostPromisingOf, warningText } from '../error-text.ts';
import { inviteSeeds, inviteSummary, type OpenParams } from './opening.ts';

/** Null if the join does not use the mailbox. */
type MailRequestState = NonNullable<JoiningPhase['mail']> | null;

type Obstacle = Pick<JoiningPhase, 'notice' | 'joinFailure' | 'isLocalProblem'>;

export class JoinProgress {
  readonly #params: OpenParams;
  /** The last UNREACHABLE warning for each address. */
  readonly #unreachable = new Map<string, PeerError>();
  #obstacle: Obstacle = { notice: null };
  /** Set if an admin has forbidden browsers. The joining screen then shows nothing else. */
  #ban: Obstacle | null = null;
  #mail: MailRequestState = null;
  #notified: MailboxStatus['notified'];
  #preview: JoiningPhase['preview'];

  constructor(params: OpenParams) {
    this.#params = params;
  }

  get phase(): JoiningPhase {
    const { inviteLink, target } = this.#params;
    const [mail, preview, notified] = [this.#mail, this.#preview, this.#notified];
    const invited = inviteLink !== null && { invited: inviteSummary(inviteLink) };
    // While the request goes by mail, unreachable members are no obstacle.
    const progress =
      mail === null
        ? this.#obstacle
        : {
            notice: null,
            mail,
            ...(preview && { preview }),
            ...(notified && { notified }),
          };
    return { kind: 'joining', target, ...invited, ...(this.#ban ?? progress) };
  }

  /** Returns whether the phase has changed. */
  applyMailboxStatus(mailbox: MailboxStatus | undefined): boolean {
    const [mail, preview] = [mailRequestStateOf(mailbox), mailbox?.teaser];
    const notified = mailbox?.notified;
    if (mail === this.#mail && preview === this.#preview && notified === this.#notified)
      return false;
    [this.#mail, this.#preview, this.#notified] = [mail, preview, notified];
    return true;
  }

  /** Returns whether the warning is about an obstacle to joining. */
  applyWarning(error: PeerError): boolean {
    if (error.code === 'UNREACHABLE') return this.#applyUnreachable(error);
    if (!['BROWSERS_FORBIDDEN', 'BLOCKED', 'INCOMPLETE'].includes(error.code)) return false;
    const obstacle: Obstacle = { notice: warningText(error), isLocalProblem: true };
    if (error.code === 'BROWSERS_FORBIDDEN') this.#ban = obstacle;
    else this.#obstacle = obstacle;
    return true;
  }

  #applyUnreachable(error: PeerError): boolean {
    // Not reported if the invite also has a DHT address: a local address that leads to an unrelated host fails before the DHT answers.
    if (
      leadsToWrongHost(error.joinFailure) &&
      inviteSeeds(this.#params.inviteLink).some(hasDhtAddress)
    )
      return false;
    this.#unreachable.set(error.about ?? '', error);
    const likeliest = mostPromisingOf(this.#unreachable.values()) ?? error;
    const { joinFailure } = likeliest;
    this.#obstacle = { notice: warningText(likeliest), ...(joinFailure && { joinFailure }) };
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
