/**
 * The terminal interface: typed lines go to slash-commands.ts, entries to transcript.ts, and this file prints the peer's
 * other events. Members' text is untrusted: control characters never reach the terminal.
 */
import type { PeerError } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { CommandQueue } from '../command-queue.ts';
import type {
  HeadlessInterface,
  HeadlessActions,
  InviteRequestEvent,
  ShownEvent,
} from '../user-interface.ts';
import { isEveryInterface } from '../../util/addresses.ts';
import { errorLine } from './command.ts';
import { TerminalListsAndTopics } from './lists-and-topics.ts';
import { MailboxNotices } from './mailbox.ts';
import { TerminalNames } from './member-names.ts';
import { SlashCommands } from './slash-commands.ts';
import { leaderLine, StatusNotices } from './status-notices.ts';
import type { TerminalInput } from './terminal-input.ts';
import { TerminalTranscript } from './transcript.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { inviteRequestLine } from './invite-requests.ts';

export class TerminalInterface implements HeadlessInterface {
  readonly backlog: () => Promise<unknown> | null;
  readonly #print: (line: string) => void;
  readonly #names = new TerminalNames();
  readonly #transcript: TerminalTranscript;
  readonly #commands: SlashCommands;
  readonly #mailbox: MailboxNotices;
  readonly #notices: StatusNotices;
  readonly #terminal: TerminalInput | null;
  /** In a pipe: the last printed line about the leader, to suppress repeats. */
  #lastLeaderLine: string | null = null;

  /** `print` takes one line without its newline. Without a `terminal` the lines go to a program, which relies on their form. */
  constructor(
    print: (line: string) => void,
    headless: HeadlessActions,
    terminal: TerminalInput | null = null,
    queue = new CommandQueue(),
  ) {
    const screen = { print, isInteractive: terminal !== null };
    const lists = new TerminalListsAndTopics((key) => this.#names.ofKey(key));
    this.#print = print;
    this.#transcript = new TerminalTranscript(screen, () => headless.peer(), this.#names, lists);
    this.#commands = new SlashCommands(
      screen,
      headless,
      { lists, transcript: this.#transcript },
      queue,
    );
    this.backlog = () => queue.backlog();
    this.#notices = new StatusNotices(print, this.#names);
    this.#terminal = terminal;
    this.#mailbox = new MailboxNotices(print);
  }

  show(event: ShownEvent): void {
    switch (event.kind) {
      case 'ready':
        this.#print(`-- peer ${event.id} listens at ${event.host}:${event.port}; /help for help`);
        if (this.#terminal !== null && isEveryInterface(event.host)) this.#notices.followAddress();
        if (event.commit > 0) this.#transcript.printRecent(event.commit);
        this.#commands.onReady();
        return;
      case 'durable':
        if (event.message.payload.kind === 'text') this.#mailbox.onOwnText(event.message.id);
        this.#transcript.printPendingLater(event.message);
        return;
      case 'mail-deliveries':
        this.#mailbox.onDeliveries(event.deliveries);
        return;
      case 'pending':
        this.#transcript.printPendingLater(event.message);
        return;
      case 'status':
        this.#onStatus(event.status);
        return;
      case 'file':
        this.#commands.onFileChanged(event);
        return;
      case 'progress':
        if (this.#terminal === null || event.at < event.target)
          this.#print(`-- catching up: ${event.at} of ${event.target}`);
        return;
      case 'fork-announced': {
        const by = this.#names.find(event.by);
        const news =
          by === undefined ? 'the group has gone on' : `${by} has gone on with the group`;
        const offer = event.followsAutomatically
          ? 'you come along'
          : '/come-along joins them; /quit stays out';
        this.#print(`-- ${news}: ${offer}`);
        return;
      }
      case 'error':
        this.showError(event.error);
        return;
    }
  }

  showFinal(entries: readonly Entry[]): void {
    this.#transcript.printFinal(entries);
  }

  showInviteRequest(event: InviteRequestEvent): void {
    this.#print(inviteRequestLine(event));
  }

  showError(error: PeerError): void {
    const isOwnAddress = error.joinFailure === 'own-address';
    const message = isOwnAddress
      ? `That is this computer: ${error.about}. Ask a member for their address, or for a new invite.`
      : error.message;
    const line = errorLine({ ...error, message });
    if (error.reason === 'unreadable-line') this.#commands.answer([line]);
    else this.#print(line);
  }

  showSaved(): void {
    this.#print('-- everything is saved again');
  }

  handleLine(line: string, isText = false): void {
    this.#commands.run(line, isText);
  }

  finish(): Promise<void> {
    return this.#commands.finish();
  }

  #onStatus(status: PeerStatus): void {
    this.#names.update(status.members);
    this.#mailbox.onStatus(status);
    if (this.#terminal !== null) {
      const name = this.#names.find(status.key);
      this.#terminal.setLabel(`${name === undefined ? '' : `${name} `}(${status.role})> `);
      this.#notices.onStatus(status);
      return;
    }
    const line = leaderLine(status, this.#names);
    if (line === this.#lastLeaderLine || line === null) return;
    this.#lastLeaderLine = line;
    this.#print(line);
  }
}
