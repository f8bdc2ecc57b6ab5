/** Runs the lines typed at the terminal: a slash command, or a message to send. */
import { english } from '../../../shared/i18n/en.ts';
import type { FileState, MessageId, PeerError, SendOutcome } from '../../../shared/model.ts';
import { personOf, selfOf } from '../../../shared/persons.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { saveFileTo, sendFileAt } from '../files.ts';
import type { SessionActions } from '../user-interface.ts';
import { DEVICE_HELP, DEVICE_SLASH_COMMANDS, runDeviceCommand } from './device-commands.ts';
import { findingLines } from './diagnostics.ts';
import { GROUP_INFO_HELP, runGroupInfoCommand } from './group-info.ts';
import { LIST_AND_TOPIC_HELP, type TerminalListsAndTopics } from './lists-and-topics.ts';
import { mailboxLines, probeLine } from './mailbox-lines.ts';
import { MAILBOX_HELP, runMailboxCommand } from './mailbox.ts';
import {
  MEMBERSHIP_HELP,
  MEMBERSHIP_SLASH_COMMANDS,
  runMembershipCommand,
} from './membership-commands.ts';
import { peerLines, printable, statusLines } from './status-lines.ts';
import { HISTORY_SHOWN, type TerminalTranscript } from './transcript.ts';

/** Most entries that one `/history` prints. */
const HISTORY_MAX = 10_000;

export const HELP = `A line is sent as a message. Commands:
  /status            who leads, which epoch, whether there is a quorum
  /peers             the other peers and how well they are heard
  /history [N]       the last N entries (${HISTORY_SHOWN})
  /reply #SEQ TEXT   answers that message; @NAME mentions somebody, @all everybody
  /react #SEQ EMOJI  puts an emoji below it; /unreact takes it back
  /send PATH         sends the file at that path
  /save #SEQ PATH    writes the file of that message to a new path, and fetches it first if need be
  /edit #SEQ TEXT    gives that message of yours another text, for everybody
  /delete #SEQ       deletes that message of yours, for everybody
  /hide #SEQ         hides that message for everybody, if you are an admin; /unhide shows it again
${LIST_AND_TOPIC_HELP}${GROUP_INFO_HELP}  /name NAME         what the others call you from now on
  /group NAME        what the group is called from now on
  /check             why others are not reached, and whether they reach this computer
${MAILBOX_HELP}${MEMBERSHIP_HELP}${DEVICE_HELP}  /go-on             goes on without those who never come back, if too few are left for final
                     numbers; /come-along follows somebody who has done so
  /help              this text
  /leave             leaves the group for good and ends; no peer starts with its data again
  /quit              leaves the group for now and ends`;

export function errorLine({ code, message }: PeerError): string {
  return `!! ${printable(message)} [${code}]`;
}

export class SlashCommands {
  readonly #print: (line: string) => void;
  readonly #session: SessionActions;
  readonly #transcript: TerminalTranscript;
  readonly #lists: TerminalListsAndTopics;
  /** `/save` requests whose download is incomplete, by digest. */
  readonly #toSave = new Map<string, { readonly message: MessageId; readonly path: string }>();

  /** The command table. Commands for lists, topics and members are in their own files; see `#otherCommand`. */
  readonly #commands: Readonly<Record<string, (peer: Peer, argument: string) => unknown>> = {
    '/status': (peer) =>
      this.#printAll([...statusLines(peer.status()), ...mailboxLines(peer.status())]),
    '/mailbox': (peer, argument) => this.#mailbox(peer, argument),
    '/peers': (peer) => this.#printAll(peerLines(peer.status())),
    '/history': (_, argument) => this.#history(argument),
    '/send': (peer, path) => this.#sendFile(peer, path),
    '/save': (peer, argument) => this.#save(peer, argument),
    '/reply': (peer, argument) => this.#onMessage(peer, '/reply', argument),
    '/react': (peer, argument) => this.#onMessage(peer, '/react', argument),
    '/unreact': (peer, argument) => this.#onMessage(peer, '/unreact', argument),
    '/edit': (peer, argument) => this.#onMessage(peer, '/edit', argument),
    '/delete': (peer, argument) => this.#onMessage(peer, '/delete', argument),
    '/hide': (peer, argument) => this.#onMessage(peer, '/hide', argument),
    '/unhide': (peer, argument) => this.#onMessage(peer, '/unhide', argument),
    '/name': (peer, name) => this.#reportRejection(peer.messages.nameSelf({ name })),
    '/group': (peer, name) => this.#reportRejection(peer.messages.nameGroup({ name })),
    '/check': (peer) => this.#check(peer),
    '/go-on': (peer, argument) => this.#fork(peer, '/go-on', argument),
    '/come-along': (peer, argument) => this.#fork(peer, '/come-along', argument),
    '/help': () => this.#print(HELP),
    '/leave': () => this.#session.quit('for-good'),
    '/quit': () => this.#session.quit(),
  };

  constructor(
    print: (line: string) => void,
    session: SessionActions,
    transcript: TerminalTranscript,
    lists: TerminalListsAndTopics,
  ) {
    this.#print = print;
    this.#session = session;
    this.#transcript = transcript;
    this.#lists = lists;
  }

  run(line: string): void {
    const peer = this.#session.peer();
    if (peer === null || line.trim() === '') return;
    if (!line.startsWith('/')) {
      peer.messages.send(line, undefined, { topic: this.#lists.topic });
      return;
    }
    const [name = ''] = line.split(/\s+/, 1);
    const argument = line.slice(name.length).trim();
    const command = this.#commands[name];
    if (command === undefined) void this.#otherCommand(peer, name, argument);
    else command(peer, argument);
  }

  #history(argument: string): void {
    const count = argument === '' ? HISTORY_SHOWN : Number(argument);
    if (Number.isInteger(count) && count > 0)
      this.#transcript.printHistory(Math.min(count, HISTORY_MAX));
    else this.#print('!! /history takes a whole number from 1 [BAD_COMMAND]');
  }

  #sendFile(peer: Peer, path: string): Promise<void> {
    const onWarning = (message: string): void => this.#print(`!! ${message} [LOCATION_KEPT]`);
    const options = { text: '', topic: this.#lists.topic, onWarning };
    return this.#reportRejection(sendFileAt(peer, path, options, undefined));
  }

  /** Runs a command for lists, topics or members, or reports an unknown command. */
  async #otherCommand(peer: Peer, name: string, argument: string): Promise<void> {
    const decided =
      this.#lists.runCommand(peer, name, argument) ?? runGroupInfoCommand(peer, name, argument);
    if (decided !== null) {
      const answer = await decided;
      if (answer.ok) answer.value.forEach((line) => this.#print(line));
      else this.#print(errorLine(answer.error));
    } else if (MEMBERSHIP_SLASH_COMMANDS.has(name)) {
      this.#print(printable(await runMembershipCommand(peer, name, argument)));
    } else if (DEVICE_SLASH_COMMANDS.has(name)) {
      this.#print(printable(await runDeviceCommand(peer, name, argument)));
    } else this.#print(`!! ${printable(name)} is no command; /help lists them [BAD_COMMAND]`);
  }

  /** A fork leaves members behind, so while there is a quorum the user must confirm it with "anyway". */
  #fork(peer: Peer, name: '/go-on' | '/come-along', argument: string): void {
    if (argument !== 'anyway' && peer.status().established) {
      const why =
        name === '/go-on'
          ? 'nobody who is missing holds this group up. To leave the others behind all the same'
          : 'whoever comes along leaves the others behind. To do that all the same';
      this.#print(`!! a quorum is up: ${why}: ${name} anyway [BAD_COMMAND]`);
    } else if (!this.#session.goOn(name === '/go-on' ? 'alone' : 'along')) {
      this.#print('!! no group has gone on without you [BAD_COMMAND]');
    }
  }

  async #save(peer: Peer, argument: string): Promise<void> {
    const [, number = '', path = ''] = /^#?(\d{1,15})\s+([^]+)$/.exec(argument) ?? [];
    const [entry] = Number(number) > 0 ? await peer.history.entries(Number(number), 1) : [];
    await peer.files.loaded;
    const file = entry === undefined ? null : peer.files.stateOf(entry.id);
    if (entry === undefined || file === null) {
      this.#print('!! /save takes the number of a message with a file, and a path [BAD_COMMAND]');
      return;
    }
    this.#toSave.set(file.digest, { message: entry.id, path });
    peer.files.want(entry.id, true);
    this.saveIfComplete(file);
    if (this.#toSave.has(file.digest)) this.#print('-- the file is on its way');
  }

  /** Completes a `/save` once the file is fully downloaded. */
  saveIfComplete({ digest, here, size }: FileState): void {
    const [peer, request] = [this.#session.peer(), this.#toSave.get(digest)];
    if (peer === null || request === undefined || here < size) return;
    this.#toSave.delete(digest);
    void saveFileTo(peer, request.message, request.path).then((failure) => {
      this.#print(
        failure === null
          ? `-- saved as ${printable(request.path)}`
          : `!! ${printable(failure)} [BAD_COMMAND]`,
      );
    });
  }

  async #check(peer: Peer): Promise<void> {
    this.#print(`-- ${english.ways.testing}`);
    const [findings, probes] = await Promise.all([peer.diagnose(), peer.mailbox.probe()]);
    this.#printAll([...findings.flatMap(findingLines), ...probes.map(probeLine)]);
  }

  async #mailbox(peer: Peer, argument: string): Promise<void> {
    const answer = await runMailboxCommand(peer, argument);
    if (answer.ok) this.#printAll(answer.value);
    else this.#print(errorLine(answer.error));
  }

  /** Runs a command whose first argument is the sequence number of a message. */
  async #onMessage(peer: Peer, name: MessageCommand, argument: string): Promise<void> {
    const [, number = '', text = ''] = /^#?(\d{1,15})(?:\s+([^]+))?$/.exec(argument) ?? [];
    const seq = Number(number);
    const [entry] = seq > 0 ? await peer.history.entries(seq, 1) : [];
    const isText = entry?.kind === 'message' && payloadOf(entry.body).kind === 'text';
    const isOwn =
      entry !== undefined &&
      personOf(entry.author, peer.status().members) === selfOf(peer.status());
    const needsText = !WITHOUT_TEXT.has(name);
    if (!isText || (isForAuthors(name) && !isOwn)) {
      const whose = isForAuthors(name) ? 'a message of yours' : 'a message';
      this.#print(`!! ${name} takes the number of ${whose} [BAD_COMMAND]`);
    } else if (needsText && text === '') {
      this.#print(`!! ${name} #${seq} needs something more; /help says what [BAD_COMMAND]`);
    } else if (name === '/reply') {
      await this.#reportRejection(
        peer.messages.sendMessage(text, { re: entry.id, topic: this.#lists.topic }),
      );
    } else await this.#reportRejection(changeMessage(peer, name, entry.id, text));
  }

  async #reportRejection(outcome: Promise<SendOutcome>): Promise<void> {
    const settled = await outcome;
    if (!settled.ok) this.#print(errorLine(settled.error));
  }

  #printAll(lines: readonly string[]): void {
    for (const line of lines) this.#print(`-- ${line}`);
  }
}

type MessageCommand = '/reply' | '/react' | '/unreact' | '/edit' | '/delete' | '/hide' | '/unhide';

const WITHOUT_TEXT: ReadonlySet<MessageCommand> = new Set(['/delete', '/hide', '/unhide']);

function isForAuthors(name: MessageCommand): boolean {
  return name === '/edit' || name === '/delete';
}

function changeMessage(
  peer: Peer,
  name: Exclude<MessageCommand, '/reply'>,
  message: MessageId,
  text: string,
): Promise<SendOutcome> {
  switch (name) {
    case '/edit':
      return peer.messages.editMessage({ message, text: text });
    case '/delete':
      return peer.messages.deleteMessage({ message });
    case '/hide':
    case '/unhide':
      return peer.messages.hideMessage({ message, isHidden: name === '/hide' });
    default:
      return peer.messages.react({ message, emoji: text, isOn: name === '/react' });
  }
}
