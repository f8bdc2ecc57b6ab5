/** The mailbox at the terminal: the `/mailbox` command, and a line for each change that the user should know of. */
import type { MailDelivery } from '../../../shared/status/mailbox.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { asNotices, type Lines, report } from './command.ts';
import { mailboxHeadline, mailboxLines, memberList, obstacleLines } from './mailbox-lines.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export const MAILBOX_HELP = `  /mailbox [URL …]   how the mailbox stands; an admin names its relays, or switches it off with "off".
                     "out" keeps this peer out of it, "in" lets it in again
`;

const OFF = 'the mailbox is off';

export async function runMailboxCommand(peer: Peer, argument: string): Promise<Lines> {
  if (argument === '') {
    const lines = mailboxLines(peer.status());
    return asNotices(lines.length === 0 ? [OFF] : lines);
  }
  if (argument === 'out' || argument === 'in') {
    await peer.mailbox.setOptedOut({ isOut: argument === 'out' });
    // While the mailbox is on, the change of status prints a line.
    if (peer.mailbox.isOn) return [];
    return [
      `-- ${OFF}; once it is on, this peer ${argument === 'out' ? 'stays out' : 'takes part'}`,
    ];
  }
  const relays = argument === 'off' ? [] : argument.split(/\s+/);
  return report(peer.mailbox.servers.chooseRelays({ relays }));
}

/** Prints a line when the mailbox's state changes, or the delivery state of the user's last message. */
export class MailboxNotices {
  readonly #print: (line: string) => void;
  #status: PeerStatus | null = null;
  #headline = OFF;
  #obstacle: string | undefined;
  /** The last message that the user has sent. */
  #lastOwnMessage: MessageId | null = null;
  /** That message's last delivery status line. Null until it is stored in the mailbox: direct deliveries alone are not printed. */
  #deliveryLine: string | null = null;

  constructor(print: (line: string) => void) {
    this.#print = print;
  }

  onStatus(status: PeerStatus): void {
    this.#status = status;
    const headline = mailboxHeadline(status) ?? OFF;
    if (headline !== this.#headline) this.#print(`-- ${headline}`);
    this.#headline = headline;
    const lines = status.mailbox?.state === 'joining' ? asNotices(obstacleLines(status)) : [];
    if (lines[0] !== this.#obstacle) for (const line of lines) this.#print(line);
    this.#obstacle = lines[0];
  }

  onOwnText(messageId: MessageId): void {
    this.#lastOwnMessage = messageId;
    this.#deliveryLine = null;
  }

  onDeliveries(deliveries: readonly MailDelivery[]): void {
    const status = this.#status;
    const delivery = deliveries.find(({ message }) => message === this.#lastOwnMessage);
    if (status === null || delivery === undefined) return;
    const { deliveredTo, leftFor } = delivery;
    if (leftFor.length === 0 && this.#deliveryLine === null) return;
    const line = [
      ...(deliveredTo.length === 0 ? [] : [`delivered to ${memberList(status, deliveredTo)}`]),
      ...(leftFor.length === 0 ? [] : [`left for ${memberList(status, leftFor)}`]),
    ].join('; ');
    if (line !== '' && line !== this.#deliveryLine) this.#print(`-- your last message: ${line}`);
    this.#deliveryLine = line;
  }
}
