/**
 * The terminal interface: what is typed is sent, what becomes final is printed with its number. What
 * others wrote is untrusted: control characters never reach the terminal.
 */
import {
  type FileState,
  type MemberEntry,
  type MemberView,
  type MessageId,
  type NodeError,
  type NodeStatus,
  type PeerId,
  type PeerKey,
  personOf,
  type SendOutcome,
  type Seq,
  type TopicId,
  type WaitingMessage,
} from '../../../shared/model.ts';
import { assertNever } from '../../../shared/assert.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { LIST, needsAdmin } from '../../../shared/record/record.ts';
import { filingIn, type Payload, saidBy, payloadOf } from '../../../shared/record/payload.ts';
import { type Filings, topicOf } from '../../../shared/record/topic.ts';
import { english } from '../../../shared/i18n/en.ts';
import type { ListResult } from '../../peer/node/commands/list-commands.ts';
import type { Peer } from '../../peer/node/peer.ts';
import { membersOf } from '../../peer/node/runtime/status.ts';
import { belong, BELONGING_COMMANDS, BELONGING_HELP } from './membership-commands.ts';
import { saveFileTo, sendFileAt } from '../files.ts';
import { findingLines } from './diagnostics.ts';
import { namesAtTerminal, peerLines, printable, statusLines } from './status-lines.ts';
import { TerminalTogether, TOGETHER_HELP, wordsTogether } from './lists-and-topics.ts';
import type { SessionActions, ShownEvent, UserInterface } from '../user-interface.ts';

/** Entries of earlier conversation shown at the start, and by `/history` without a number. */
const HISTORY_SHOWN = 10;
/** `/history` gives at most this many at once. */
const HISTORY_MAX = 10_000;

/**
 * A message that is final within this time is printed once, milliseconds: on a healthy group every
 * line would otherwise appear twice.
 */
const MARK_AFTER_MS = 250;

/** The terminal remembers the numbers of this many of the last messages. */
const NUMBERS_KEPT = 10_000;

/** What `/help` prints. */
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
${TOGETHER_HELP}  /name NAME         what the others call you from now on
  /group NAME        what the group is called from now on
  /check             why others are not reached, and whether they reach this computer
${BELONGING_HELP}  /go-on             goes on without those who never come back, if too few are left for final
                     numbers; /come-along follows somebody who has done so
  /help              this text
  /leave             leaves the group for good and ends; no peer starts with its data again
  /quit              leaves the group for now and ends`;

/** Talks with a person. */
export class TerminalInterface implements UserInterface {
  readonly #print: (line: string) => void;
  readonly #session: SessionActions;
  /** Names by id, and by the key that their messages carry. */
  readonly #names = new Map<PeerId | PeerKey, string>();
  readonly #ids = new Map<PeerKey, PeerId>();
  /** Messages that are not final: a timer until they are marked, then null. */
  readonly #open = new Map<MessageId, NodeJS.Timeout | null>();
  /** Numbers of the messages that were printed last: edits, answers and reactions name them. */
  readonly #numbers = new Map<MessageId, Seq>();
  /** Where files go as soon as they are here, by their digests. */
  readonly #toSave = new Map<string, { readonly message: MessageId; readonly path: string }>();
  readonly #together = new TerminalTogether((who) => this.#authorOf(who));
  /** The topics of messages that are not final yet. */
  readonly #filings: Filings = {};
  /** The last line about how this peer stands. */
  #told: string | null = null;

  /** `print` puts one line, without its newline, on the screen. */
  constructor(print: (line: string) => void, session: SessionActions) {
    this.#print = print;
    this.#session = session;
  }

  show(event: ShownEvent): void {
    switch (event.kind) {
      case 'ready':
        this.#print(`-- peer ${event.id} listens at ${event.host}:${event.port}; /help for help`);
        if (event.commit > 0) this.#showHistory(HISTORY_SHOWN);
        return;
      case 'accepted':
      case 'provisional':
        this.#markLater(event.message);
        return;
      case 'status':
        this.#onStatus(event.status);
        return;
      case 'file':
        this.#saveIfHere(event);
        return;
      case 'progress':
        this.#print(`-- catching up: ${event.at} of ${event.target}`);
        return;
      case 'gone-on': {
        const by = this.#names.get(event.by);
        const news =
          by === undefined
            ? 'the group has gone on'
            : `${printable(by)} has gone on with the group`;
        const offer = event.isHere ? 'you come along' : '/come-along joins them; /quit stays out';
        this.#print(`-- ${news}: ${offer}`);
        return;
      }
      case 'error':
        this.showError(event.error);
        return;
    }
  }

  showFinal(entries: readonly Entry[]): void {
    const peer = this.#session.peer();
    if (peer === null) return;
    for (const entry of entries) {
      const timer = this.#open.get(entry.id);
      if (timer) clearTimeout(timer);
      this.#open.delete(entry.id);
      this.#printEntry(entry, peer, this.#filings);
      this.#printOptions(entry, peer);
    }
  }

  /** A record that only names the topic of the next message has no line: the name stands in that message's. */
  #printEntry(entry: Entry, peer: Peer, filings: Filings): void {
    const filing = entry.kind === 'message' ? filingIn(entry.body) : null;
    const topic = entry.kind === 'message' ? topicOf(filings, entry, filing) : undefined;
    if (filing !== null) return;
    const label = topic === undefined ? '' : `[${this.#topicName(topic)}] `;
    this.#print(`#${entry.seq} ${label}${this.#describe(entry, peer)}`);
  }

  /** The options of a list that has just come. */
  #printOptions(entry: Entry, peer: Peer): void {
    const said =
      isList(entry) && peer.history.hiderOf(entry.id) === null ? payloadOf(entry.body) : null;
    if (said?.kind === 'text' && said.list)
      this.#together.linesOf(said.list).forEach((line) => this.#print(line));
  }

  #topicName(topic: TopicId): string {
    const known = this.#session
      .peer()
      ?.status()
      .topics?.find(({ id }) => id === topic);
    return printable(known?.name ?? 'a new topic');
  }

  showError(error: NodeError): void {
    this.#print(`!! ${printable(error.message)} [${error.code}]`);
  }

  takeLine(line: string): void {
    const peer = this.#session.peer();
    if (peer === null || line.trim() === '') return;
    if (line.startsWith('/')) this.#command(line.trim());
    else peer.messages.send(line, undefined, { topic: this.#together.topic });
  }

  #command(line: string): void {
    const [name] = line.split(/\s+/, 1);
    const argument = line.slice(name?.length).trim();
    const peer = this.#session.peer();
    switch (name) {
      case '/status':
        if (peer !== null) this.#printAll(statusLines(peer.status()));
        return;
      case '/peers':
        if (peer !== null) this.#printAll(peerLines(peer.status()));
        return;
      case '/history': {
        const count = argument === '' ? HISTORY_SHOWN : Number(argument);
        if (Number.isInteger(count) && count > 0) this.#showHistory(Math.min(count, HISTORY_MAX));
        else this.#print('!! /history takes a whole number from 1 [BAD_COMMAND]');
        return;
      }
      case '/send':
        if (peer !== null) {
          const onWarning = (message: string): void => this.#print(`!! ${message} [LOCATION_KEPT]`);
          const said = { text: '', topic: this.#together.topic, onWarning };
          void this.#tellIfRefused(sendFileAt(peer, argument, said, undefined));
        }
        return;
      case '/save':
        if (peer !== null) void this.#save(peer, argument);
        return;
      case '/reply':
      case '/react':
      case '/unreact':
      case '/edit':
      case '/delete':
      case '/hide':
      case '/unhide':
        if (peer !== null) void this.#sayAbout(peer, name, argument);
        return;
      case '/name':
        if (peer !== null) void this.#tellIfRefused(peer.messages.nameSelf({ name: argument }));
        return;
      case '/group':
        if (peer !== null) void this.#tellIfRefused(peer.messages.nameGroup({ name: argument }));
        return;
      case '/check':
        if (peer !== null) void this.#check(peer);
        return;
      case '/go-on':
      case '/come-along':
        this.#goOn(name, argument === 'anyway' || peer?.status().established !== true);
        return;
      case '/help':
        this.#print(HELP);
        return;
      case '/quit':
        this.#session.quit();
        return;
      case '/leave':
        this.#session.quit('for-good');
        return;
      default:
        if (peer !== null) void this.#otherCommand(peer, name ?? '', argument);
    }
  }

  /** Carries out a command about members, lists or topics. */
  async #otherCommand(peer: Peer, name: string, argument: string): Promise<void> {
    const decided = this.#together.take(peer, name, argument);
    if (decided !== null) {
      const answer = await decided;
      if (answer.ok) answer.value.forEach((line) => this.#print(line));
      else this.showError(answer.error);
    } else if (BELONGING_COMMANDS.has(name)) {
      this.#print(printable(await belong(peer, name, argument)));
    } else this.#print(`!! ${printable(name)} is no command; /help lists them [BAD_COMMAND]`);
  }

  /** Going on leaves members behind. While a quorum is up, the user has to say that this is meant. */
  #goOn(name: '/go-on' | '/come-along', isMeant: boolean): void {
    if (!isMeant) {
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
    this.#saveIfHere(file);
    if (this.#toSave.has(file.digest)) this.#print('-- the file is on its way');
  }

  /** Writes a file that somebody has asked for, once all of it is here. */
  #saveIfHere({ digest, here, size }: FileState): void {
    const [peer, wish] = [this.#session.peer(), this.#toSave.get(digest)];
    if (peer === null || wish === undefined || here < size) return;
    this.#toSave.delete(digest);
    void saveFileTo(peer, wish.message, wish.path).then((failure) => {
      this.#print(
        failure === null
          ? `-- saved as ${printable(wish.path)}`
          : `!! ${printable(failure)} [BAD_COMMAND]`,
      );
    });
  }

  async #check(peer: Peer): Promise<void> {
    this.#print(`-- ${english.ways.testing}`);
    for (const finding of await peer.diagnose()) this.#printAll(findingLines(finding));
  }

  /** Carries out a command about an earlier message. */
  async #sayAbout(peer: Peer, name: AboutMessage, argument: string): Promise<void> {
    const [, number = '', words = ''] = /^#?(\d{1,15})(?:\s+([^]+))?$/.exec(argument) ?? [];
    const seq = Number(number);
    const [entry] = seq > 0 ? await peer.history.entries(seq, 1) : [];
    const isText = entry?.kind === 'message' && payloadOf(entry.body).kind === 'text';
    const isOwn = entry !== undefined && personOf(entry.author) === personOf(peer.status().key);
    const needsWords = !WITHOUT_WORDS.has(name);
    if (!isText || (isForAuthors(name) && !isOwn)) {
      const whose = isForAuthors(name) ? 'a message of yours' : 'a message';
      this.#print(`!! ${name} takes the number of ${whose} [BAD_COMMAND]`);
    } else if (needsWords && words === '') {
      this.#print(`!! ${name} #${seq} needs something more; /help says what [BAD_COMMAND]`);
    } else if (name === '/reply') {
      await this.#tellIfRefused(
        peer.messages.sendMessage(words, { re: entry.id, topic: this.#together.topic }),
      );
    } else await this.#tellIfRefused(sayAbout(peer, name, entry.id, words));
  }

  async #tellIfRefused(outcome: Promise<SendOutcome>): Promise<void> {
    const settled = await outcome;
    if (!settled.ok) this.showError(settled.error);
  }

  #printAll(lines: readonly string[]): void {
    for (const line of lines) this.#print(`-- ${line}`);
  }

  #showHistory(count: number): void {
    const peer = this.#session.peer();
    if (peer === null) {
      // The peer says that it is ready a moment before the session has it.
      setImmediate(() => {
        if (this.#session.peer() !== null) this.#showHistory(count);
      });
      return;
    }
    const { commit, members } = peer.status();
    this.#learnMembers(members);
    const from = Math.max(1, commit - count + 1);
    void peer.history.entries(from, count).then((entries) => this.#printPast(entries, peer));
  }

  /** Lists stand there with their results. */
  async #printPast(entries: readonly Entry[], peer: Peer): Promise<void> {
    const results = new Map<MessageId, ListResult | null>();
    for (const { id } of entries.filter(isList)) results.set(id, await peer.lists.resultOf(id));
    const filings: Filings = {};
    for (const entry of entries) {
      this.#printEntry(entry, peer, filings);
      const list = results.get(entry.id)?.list;
      if (list !== undefined) this.#together.linesOf(list).forEach((line) => this.#print(line));
    }
  }

  #onStatus(status: NodeStatus): void {
    this.#learnMembers(status.members);
    const now = this.#standing(status);
    if (now === this.#told || now === null) return;
    this.#told = now;
    this.#print(`-- ${now}`);
  }

  /** The leader, in words; null while the group is not known. */
  #standing({ established, leader, role }: NodeStatus): string | null {
    if (role === 'joining') return null;
    if (leader === null) return 'nobody leads';
    return `${this.#nameOf(leader)} leads${established ? '' : ' without a quorum'}`;
  }

  #markLater(message: WaitingMessage): void {
    const { id } = message;
    if (this.#open.has(id) || message.said.kind === 'filing') return;
    const timer = setTimeout(() => {
      this.#open.set(id, null);
      this.#print(`#… ${this.#lineOf(message)} (not final yet)`);
    }, MARK_AFTER_MS);
    this.#open.set(id, timer);
  }

  /** The line of an entry, without its number. */
  #describe(entry: Entry, peer: Peer): string {
    const { epoch, id, seq } = entry;
    switch (entry.kind) {
      case 'message':
        this.#noteNumber(id, seq);
        return this.#lineOfFinal(entry, peer);
      case 'leader':
        return `-- ${this.#nameOf(epoch.leader)} leads, epoch ${epoch.number}`;
      default: {
        const voters = membersOf(entry);
        // A list has the names of an earlier time.
        this.#learnNames(voters.filter(({ key }) => !this.#names.has(key)));
        return `-- voters: ${voters.map((voter) => this.#nameOf(voter.id)).join(', ')}`;
      }
    }
  }

  #lineOfFinal(entry: Entry, peer: Peer): string {
    const { author, id, seq } = entry;
    const said = saidBy(entry, peer.history.isSigned);
    const hider = said.kind === 'text' ? peer.history.hiderOf(id) : null;
    if (hider !== null) return `${this.#authorOf(author)}: (hidden by ${this.#authorOf(hider)})`;
    const isVoid = needsAdmin(entry.body) && !peer.decidedFrom(seq).byAdmins.has(seq);
    return this.#lineOf({ author, said: isVoid ? { kind: 'void' } : said });
  }

  #noteNumber(message: MessageId, seq: Seq): void {
    this.#numbers.set(message, seq);
    const [oldest] = this.#numbers.size > NUMBERS_KEPT ? this.#numbers.keys() : [];
    if (oldest !== undefined) this.#numbers.delete(oldest);
  }

  #numberOf(message: MessageId): string {
    const seq = this.#numbers.get(message);
    return seq === undefined ? 'an earlier message' : `#${seq}`;
  }

  /** A message as people read it. Who takes another name is told by number: by now others may know them by that name. */
  #lineOf({ author, said }: Pick<WaitingMessage, 'author' | 'said'>): string {
    const id = this.#ids.get(author);
    return said.kind === 'member-name' && id !== undefined
      ? `-- peer ${id} is called ${printable(said.name)}`
      : `${this.#authorOf(author)}${this.#wordsOf(said)}`;
  }

  /** What stands after the author's name. */
  #wordsOf(said: Payload): string {
    switch (said.kind) {
      case 'text': {
        const answers = said.re === undefined ? '' : ` (to ${this.#numberOf(said.re)})`;
        const head = `${answers}${said.isUnsigned ? ' (not signed)' : ''}:`;
        if (said.file === undefined) return `${head} ${printable(said.text)}`;
        const { name, size } = said.file;
        const file = `${head} [${printable(name)}, ${english.files.size(size)}]`;
        return said.text === '' ? file : `${file} ${printable(said.text)}`;
      }
      case 'edit':
        return ` edited ${this.#numberOf(said.message)}: ${printable(said.text)}`;
      case 'reaction': {
        const about = this.#numberOf(said.message);
        return said.isOn ? ` ${said.emoji} to ${about}` : ` took back ${said.emoji} from ${about}`;
      }
      case 'link-preview': {
        const { message, preview } = said;
        return ` added a preview to ${this.#numberOf(message)}: ${printable(preview.title)}`;
      }
      case 'deletion':
        return ` deleted ${this.#numberOf(said.message)}`;
      case 'hiding':
        return ` ${said.isHidden ? 'has hidden' : 'shows again'} ${this.#numberOf(said.message)}`;
      case 'pick':
      case 'option':
      case 'closing':
      case 'filing':
      case 'move':
      case 'topic':
        return wordsTogether(said, {
          numberOf: (id) => this.#numberOf(id),
          topicName: (id) => this.#topicName(id),
        });
      case 'erased':
        return ': (deleted)';
      case 'group-name':
        return ` named the group ${printable(said.name)}`;
      case 'member-name':
        return ` took the name ${printable(said.name)}`;
      case 'departure':
        return ' has left the group for good';
      case 'invite':
        return ' made an invite';
      case 'admission':
        return ' let somebody in';
      case 'revocation':
        return ' took back an invite';
      case 'removal':
        return ' removed somebody';
      case 'appointment':
        return ' changed who is an admin';
      case 'features':
        return ' told the group what their Lockstep can read';
      case 'unknown':
        return ' sent something that needs a newer Lockstep';
      case 'void':
        return ' sent something that has no effect here';
      default:
        return assertNever(said, 'record');
    }
  }

  #learnMembers(members: readonly MemberEntry[]): void {
    const names = namesAtTerminal(members);
    this.#learnNames(members.map((one) => ({ ...one, name: names.get(one.key) ?? one.name })));
  }

  #learnNames(members: readonly MemberView[]): void {
    for (const { id, key, name } of members) {
      this.#names.set(id, name).set(key, name);
      this.#ids.set(key, id);
    }
  }

  #authorOf(key: PeerKey): string {
    return printable(this.#names.get(key) ?? 'somebody');
  }

  #nameOf(id: PeerId): string {
    return printable(this.#names.get(id) ?? `peer_${id}`);
  }
}

type AboutMessage = '/reply' | '/react' | '/unreact' | '/edit' | '/delete' | '/hide' | '/unhide';

const WITHOUT_WORDS: ReadonlySet<AboutMessage> = new Set(['/delete', '/hide', '/unhide']);

function isList({ body, kind }: Entry): boolean {
  return kind === 'message' && body[0] === LIST;
}

function isForAuthors(name: AboutMessage): boolean {
  return name === '/edit' || name === '/delete';
}

function sayAbout(
  peer: Peer,
  name: Exclude<AboutMessage, '/reply'>,
  message: MessageId,
  words: string,
): Promise<SendOutcome> {
  switch (name) {
    case '/edit':
      return peer.messages.editMessage({ message, text: words });
    case '/delete':
      return peer.messages.deleteMessage({ message });
    case '/hide':
    case '/unhide':
      return peer.messages.hideMessage({ message, isHidden: name === '/hide' });
    default:
      return peer.messages.react({ message, emoji: words, isOn: name === '/react' });
  }
}
