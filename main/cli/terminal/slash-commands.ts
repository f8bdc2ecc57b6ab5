/** Runs the lines typed at the terminal: a slash command, or a message to send. */
import { english } from '../../../shared/i18n/en.ts';
import type { MessageId, SendOutcome } from '../../../shared/model.ts';
import { personOf, personKeyOf, selfMemberOf } from '../../../shared/persons.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { isTerminalCommand, type TerminalCommand } from '../../../shared/terminal-commands.ts';
import type { Peer, StopMode } from '../../peer/assembly/peer.ts';
import type { CommandQueue } from '../command-queue.ts';
import { saveFileTo, sendFileAt } from '../files.ts';
import type { HeadlessActions } from '../user-interface.ts';
import { JoinRequests } from '../join-requests.ts';
import {
  asNotices,
  errorLine,
  hasError,
  type Lines,
  parseTarget,
  report,
  type Screen,
  type SlashCommand,
  type SlashCommandTable,
  usageError,
} from './command.ts';
import { DEVICE_COMMANDS, DEVICE_HELP } from './device-commands.ts';
import { findingLines } from './diagnostics.ts';
import { GROUP_INFO_COMMANDS, GROUP_INFO_HELP } from './group-info.ts';
import { LIST_AND_TOPIC_HELP, type TerminalListsAndTopics } from './lists-and-topics.ts';
import { mailboxLines, probeLine } from './mailbox-lines.ts';
import { MAILBOX_HELP, runMailboxCommand } from './mailbox.ts';
import {
  appointSuccessor,
  MEMBERSHIP_COMMANDS,
  MEMBERSHIP_HELP,
  successorRequest,
} from './membership-commands.ts';
import { RunningCommands } from './running-commands.ts';
import { shellPath } from './shell-path.ts';
import { addressLines, peerLines, printable, statusLines } from './status-lines.ts';
import { HISTORY_SHOWN, type TerminalTranscript } from './transcript.ts';
import type { FileState } from '../../../shared/status/peer.ts';
import { answerRequests } from './invite-requests.ts';

/** Most entries that one `/history` prints. */
const HISTORY_MAX = 10_000;

/** The commands that run at once: they write no record, or wait for the running commands by themselves, or must work when nothing else does. */
const UNQUEUED: ReadonlySet<string> = new Set<TerminalCommand>([
  '/check',
  '/code',
  '/come-along',
  '/compare',
  '/devices',
  '/go-on',
  '/help',
  '/history',
  '/invites',
  '/log',
  '/peers',
  '/pins',
  '/quit',
  '/result',
  '/save',
  '/status',
  '/topics',
  '/use-group-order',
]);
/** The same holds for these while they have no argument. */
const UNQUEUED_IF_BARE: ReadonlySet<string> = new Set<TerminalCommand>(['/leave', '/mailbox']);

const PIPE_HELP = `A line is sent as a message. Commands:
  /status            who leads, which epoch, whether there is a quorum, and your address
  /peers             the other peers and how well they are heard
  /history [N]       the last N entries (${HISTORY_SHOWN})
  /reply #SEQ TEXT   answers that message; @NAME mentions somebody, @all everybody
  /react #SEQ EMOJI  puts an emoji below it; /unreact takes it back
  /send PATH         sends the file at that path
  /save #SEQ PATH    writes the file of that message to a new path, and fetches it first if need be
  /edit #SEQ TEXT    gives that message of yours another text, for everybody
  /delete #SEQ       deletes that message of yours for everybody; an admin can delete anybody's
  /hide #SEQ         hides that message for everybody, if you are an admin; /unhide shows it again
${LIST_AND_TOPIC_HELP}${GROUP_INFO_HELP}  /name NAME         what the others call you from now on
  /group NAME        what the group is called from now on
  /check             why others are not reached, and whether they reach this computer
${MAILBOX_HELP}${MEMBERSHIP_HELP}${DEVICE_HELP}  /go-on             goes on without those who never come back, if too few are left for final
                     numbers; /come-along follows somebody who has done so
  /use-group-order   if the history here differs: takes the group's, and numbers the rest anew
  /help              this text
  /leave             leaves the group for good and ends; no peer starts with its data again
  /quit              leaves the group for now and ends`;

export const HELP = `${PIPE_HELP}
  /admit [NUMBER|all]  lets in a person who asks to join; /decline refuses them
  /leave NAME        makes that member an admin, then leaves for good
  /log [N]           like /history, with every entry: elections, voters, invites`;

export class SlashCommands {
  readonly #print: (line: string) => void;
  readonly #headless: HeadlessActions;
  readonly #transcript: TerminalTranscript;
  readonly #lists: TerminalListsAndTopics;
  readonly #queue: CommandQueue;
  /** For each `/save` that waits for a download: the function that resumes it, and the file's digest. */
  readonly #awaitedFiles = new Map<() => void, string>();
  readonly #awaitingReady: (() => void)[] = [];
  readonly #isInteractive: boolean;
  #hasBeenReady = false;
  #isWaitingToQuit = false;
  readonly #running = new RunningCommands({
    endsUnaided: (name) =>
      name === '/check' ||
      (this.#hasBeenReady &&
        (this.#queue.isCopying ||
          name === '/send' ||
          (name === '/save' && this.#awaitedFiles.size === 0))),
    onAbandoned: (name) => {
      const why =
        name === '/save' ? 'no member who is here has the file' : 'the group does not answer';
      this.#print(errorLine({ code: 'NOT_READY', message: `${name} did not finish: ${why}` }));
      this.#headless.markFailed();
    },
  });

  /** The command table. `#lists` has the commands for lists and topics. */
  readonly #commands: SlashCommandTable = {
    ...GROUP_INFO_COMMANDS,
    ...MEMBERSHIP_COMMANDS,
    ...DEVICE_COMMANDS,
    '/status': (peer) =>
      asNotices(
        [statusLines, mailboxLines, addressLines].flatMap((linesOf) => linesOf(peer.status())),
      ),
    '/admit': (peer, argument, name) =>
      answerRequests(new JoinRequests(peer, this.#headless.inviteRequests), argument, name),
    '/decline': (peer, argument, name) =>
      answerRequests(new JoinRequests(peer, this.#headless.inviteRequests), argument, name),
    '/mailbox': runMailboxCommand,
    '/peers': (peer) => asNotices(peerLines(peer.status())),
    '/history': (_, argument, name) => this.#history(argument, name),
    '/log': (_, argument, name) => this.#history(argument, name),
    '/send': (peer, path) => this.#sendFile(peer, path),
    '/save': (peer, argument) => this.#save(peer, argument),
    '/reply': messageCommand(async (messages, replyTo, text) => {
      const { thread } = await messages.threadOf(replyTo);
      return messages.sendText({ text, replyTo, thread, topic: this.#lists.topic });
    }),
    '/react': messageCommand((messages, message, emoji) =>
      messages.react({ message, emoji, isOn: true }),
    ),
    '/unreact': messageCommand((messages, message, emoji) =>
      messages.react({ message, emoji, isOn: false }),
    ),
    '/edit': messageCommand((messages, message, text) => messages.editMessage({ message, text })),
    '/delete': messageCommand((messages, message) => messages.deleteMessage({ message })),
    '/hide': messageCommand((messages, message) =>
      messages.hideMessage({ message, isHidden: true }),
    ),
    '/unhide': messageCommand((messages, message) =>
      messages.hideMessage({ message, isHidden: false }),
    ),
    '/name': (peer, name) => report(peer.info.renameSelf({ name })),
    '/group': (peer, name) => report(peer.info.renameGroup({ name })),
    '/check': (peer) => this.#check(peer),
    '/go-on': (peer, argument, name) => this.#fork(peer, name, argument),
    '/use-group-order': () => {
      this.#headless.fork('repair');
      return this.#nextReady().then(() => []);
    },
    '/come-along': (peer, argument, name) => this.#fork(peer, name, argument),
    '/help': () => [this.#isInteractive ? HELP : PIPE_HELP],
    '/leave': (peer, successor) => this.#leave(peer, successor),
    '/quit': () => this.#quit(),
  };

  constructor(
    { isInteractive, print }: Screen,
    headless: HeadlessActions,
    {
      lists,
      transcript,
    }: { readonly lists: TerminalListsAndTopics; readonly transcript: TerminalTranscript },
    queue: CommandQueue,
  ) {
    this.#queue = queue;
    this.#isInteractive = isInteractive;
    this.#print = print;
    this.#headless = headless;
    this.#transcript = transcript;
    this.#lists = lists;
  }

  run(line: string, isText: boolean): void {
    const peer = this.#headless.peer();
    if (peer === null || line.trim() === '') return;
    if (this.#isWaitingToQuit)
      return this.answer([
        errorLine({ code: 'NOT_READY', message: 'this peer ends once its commands have finished' }),
      ]);
    if (isText || !line.startsWith('/')) {
      if (this.#queue.isIdle) this.#sendText(peer, line);
      else this.#runInTurn('a message', () => this.#sendText(this.#headless.peer() ?? peer, line));
      return;
    }
    const [name = ''] = line.split(/\s+/, 1);
    if (!isTerminalCommand(name))
      return this.answer(usageError(`${name} is no command; /help lists them`));
    const argument = line.slice(name.length).trim();
    const start = (): Promise<void> | undefined =>
      this.#start(this.#headless.peer() ?? peer, name, argument);
    if (!UNQUEUED.has(name) && !(argument === '' && UNQUEUED_IF_BARE.has(name)))
      return this.#runInTurn(name, start);
    const running = start();
    if (running !== undefined) this.#running.add(name, running);
  }

  #runInTurn(name: string, start: () => Promise<void> | void): void {
    const running = this.#queue.run(start);
    if (!this.#queue.isIdle) this.#running.add(name, running);
  }

  #sendText({ messages }: Peer, text: string): void {
    messages.enqueueText({ text, topic: this.#lists.topic }, (outcome) => {
      if (!outcome.ok) this.answer([errorLine(outcome.error)]);
    });
  }

  /** Returns a promise unless the command is answered already. */
  #start(peer: Peer, name: TerminalCommand, argument: string): Promise<void> | undefined {
    const result =
      this.#commands[name]?.(peer, argument, name) ??
      this.#lists.runCommand(peer, name, argument) ??
      usageError(`${name} is no command; /help lists them`);
    if (result instanceof Promise) return result.then((lines) => this.answer(lines));
    this.answer(result);
    return undefined;
  }

  /** Prints the answer to a line of input. A script may not read it, so in a pipe an error also sets the exit code. */
  answer(lines: Lines): void {
    for (const text of lines) this.#print(text);
    if (!this.#isInteractive && hasError(lines)) this.#headless.markFailed();
  }

  /** Resolves once all commands have finished or stalled. */
  finish(): Promise<void> {
    return new Promise((resolve) => this.#running.whenDone(resolve));
  }

  #quit(mode?: StopMode): Lines {
    this.#isWaitingToQuit = true;
    this.#running.whenDone(() => {
      this.#isWaitingToQuit = false;
      this.#headless.quit(mode);
    });
    return [];
  }

  #leave(peer: Peer, successor: string): Lines | Promise<Lines> {
    if (!this.#isInteractive) return this.#quit('depart');
    if (successor === '') return successorRequest(peer) ?? this.#quit('depart');
    return appointSuccessor(peer, successor).then((lines) => {
      if (!hasError(lines)) this.#quit('depart');
      return lines;
    });
  }

  #history(argument: string, name: string): Lines | Promise<Lines> {
    const wanted = argument === '' ? HISTORY_SHOWN : Number(argument);
    if (!Number.isInteger(wanted) || wanted < 1)
      return usageError(`${name} takes a whole number from 1`);
    const count = Math.min(wanted, HISTORY_MAX);
    const printed =
      name === '/log' ? this.#transcript.printLog(count) : this.#transcript.printHistory(count);
    return printed.then(() => []);
  }

  async #sendFile(peer: Peer, path: string): Promise<Lines> {
    const onWarning = (message: string): void => this.#print(`!! ${message} [LOCATION_KEPT]`);
    const options = { text: '', topic: this.#lists.topic, onWarning };
    if (!this.#hasBeenReady) await this.#nextReady();
    return report(this.#queue.whileCopying(sendFileAt(peer, shellPath(path), options)));
  }

  #nextReady(): Promise<void> {
    return new Promise((resume) => this.#awaitingReady.push(resume));
  }

  onReady(): void {
    this.#hasBeenReady = true;
    // The peer emits `ready` just before `openPeer` returns it.
    for (const resume of this.#awaitingReady.splice(0)) setImmediate(resume);
  }

  /** A fork leaves members behind, so while there is a quorum the user must confirm it with "anyway". */
  #fork(peer: Peer, name: string, argument: string): Lines | Promise<Lines> {
    if (argument !== 'anyway' && peer.status().established) {
      const why =
        name === '/go-on'
          ? 'nobody who is missing holds this group up. To leave the others behind all the same'
          : 'whoever comes along leaves the others behind. To do that all the same';
      return usageError(`a quorum is up: ${why}: ${name} anyway`);
    }
    const isForked = this.#headless.fork(name === '/go-on' ? 'create' : 'follow');
    return isForked
      ? this.#nextReady().then(() => [])
      : usageError('no group has gone on without you');
  }

  async #save(peer: Peer, argument: string): Promise<Lines> {
    const [entry, typedPath] = await parseTarget(peer, argument);
    const path = shellPath(typedPath);
    await peer.files.loaded;
    const file = entry && peer.files.stateOf(entry.id);
    if (entry === null || file === null || path === '')
      return usageError('/save takes the number of a message with a file, and a path');
    peer.files.setDownloadRequested(entry.id, true);
    if (file.localBytes < file.size) {
      this.#print('-- the file is on its way');
      await new Promise<void>((resume) => this.#awaitedFiles.set(resume, file.digest));
    }
    // A fork may have replaced the peer meanwhile.
    const failure = await saveFileTo(this.#headless.peer() ?? peer, entry.id, path);
    return failure === null ? [`-- saved as ${printable(path)}`] : [errorLine(failure.error)];
  }

  /** Resumes every `/save` that has waited for this file, once it is complete. */
  onFileChanged({ digest, localBytes, size }: FileState): void {
    if ([...this.#awaitedFiles.values()].includes(digest)) this.#running.onProgress();
    if (localBytes < size) return;
    for (const [resume, awaited] of this.#awaitedFiles)
      if (awaited === digest && this.#awaitedFiles.delete(resume)) resume();
  }

  async #check(peer: Peer): Promise<Lines> {
    this.#print(`-- ${english.diagnostics.testing}`);
    const [findings, ...probes] = await Promise.all([
      peer.diagnose(),
      peer.mailbox.probeRelays(),
      peer.mailbox.probeFileServers(),
    ]);
    return asNotices([...findings.flatMap(findingLines), ...probes.flat().map(probeLine)]);
  }
}

const WITHOUT_TEXT = ['/delete', '/hide', '/unhide'];
const AUTHOR_ONLY = ['/edit', '/delete'];

/** A command whose first argument is the sequence number of a text message. */
function messageCommand(
  send: (messages: Peer['messages'], target: MessageId, text: string) => Promise<SendOutcome>,
): SlashCommand {
  return async (peer, argument, name) => {
    const [entry, text] = await parseTarget(peer, argument);
    const isText = entry !== null && payloadOf(entry.body).kind === 'text';
    const isOwn =
      isText && personOf(entry.author, peer.status().members) === personKeyOf(peer.status());
    const actsAsAdmin = name === '/delete' && selfMemberOf(peer.status())?.admin === true;
    if (AUTHOR_ONLY.includes(name) && !isOwn && !actsAsAdmin)
      return usageError(`${name} takes the number of a message of yours`);
    if (!isText) return usageError(`${name} takes the number of a message`);
    if (text === '' && !WITHOUT_TEXT.includes(name))
      return usageError(`${name} #${entry.seq} needs something more; /help says what`);
    return report(send(peer.messages, entry.id, text));
  };
}
