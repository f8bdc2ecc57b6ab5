/**
 * The machine interface: one JSON object a line, both ways. Field names are a contract with programs:
 * fields may be added, none may change.
 */
import {
  MESSAGE_ID,
  type MessageId,
  type NodeError,
  personOf,
  type SendOutcome,
  type Seq,
  type WaitingMessage,
} from '../../../shared/model.ts';
import { assertNever } from '../../../shared/assert.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { USES_MAX } from '../../../shared/record/membership.ts';
import type { Attachment } from '../../../shared/record/attachment.ts';
import type { List } from '../../../shared/record/list.ts';
import type { LinkPreview } from '../../../shared/record/link-preview.ts';
import { OPTION, textIn } from '../../../shared/record/record.ts';
import { filingIn, type Payload, payloadOf } from '../../../shared/record/payload.ts';
import { type Filings, topicOf } from '../../../shared/record/topic.ts';
import type { Telling } from '../../../shared/trace/events.ts';
import type { Peer } from '../../peer/node/peer.ts';
import { membersOf } from '../../peer/node/runtime/status.ts';
import { saveFileTo, sendFileAt } from '../files.ts';
import { type JsonBytes, withoutControls } from './json-writer.ts';
import { decideTogether, TOGETHER_COMMANDS, wantedTopic } from './lists-and-topics.ts';
import type { Output } from '../output.ts';
import { StatusThrottle } from './status-throttle.ts';
import { Turns } from '../serial-queue.ts';
import type { SessionActions, ShownEvent, UserInterface } from '../user-interface.ts';

/** Half of a surrogate pair: no text, and no bytes could carry it. */
const HALF_CHARACTER = /\p{Surrogate}/u;

const COMMANDS =
  'send, fetch, save, free, edit, react, preview, delete, hide, list, pick, add-option, close-list, result, move, rename-topic, close-topic, name-self, name-group, invite, invites, revoke, code, group-code, remove, admin, go-on, come-along, status, check, history, leave, quit';

/** Commands that say something about an earlier message, … */
const SAID_ABOUT: ReadonlySet<unknown> = new Set([
  'send',
  'edit',
  'react',
  'preview',
  'delete',
  'hide',
]);

/** and those among them that only its author may use. */
const FOR_AUTHORS: ReadonlySet<unknown> = new Set(['edit', 'preview', 'delete']);
/** Commands that wait until a peer that has just started knows its files. */
const ABOUT_FILES: ReadonlySet<unknown> = new Set(['fetch', 'save', 'free']);

const HOUR_MS = 3_600_000;
/** A hundred years. */
const HOURS_MAX = 876_000;

/** Entries of one `history` answer unless asked otherwise. */
const HISTORY_LIMIT = 500;
/** Entries of it that are read at once, 16 MiB at most. */
const HISTORY_PART = 256;

/** Speaks JSON lines. */
export class JsonInterface implements UserInterface {
  readonly #output: Output;
  readonly #session: SessionActions;
  readonly #verifies: boolean;
  /** A command about an earlier message waits until the log has been asked for that, and the next ones wait with it. */
  readonly #turns = new Turns();
  /** The topics of messages that are not final yet. */
  readonly #filings: Filings = {};
  readonly #statuses = new StatusThrottle(
    (status) => this.#output.line(lineOf({ kind: 'status', status })),
    () => this.#session.peer()?.status(),
  );

  /** `verifies`: final messages say whether their authors have signed them, which costs time. */
  constructor(output: Output, session: SessionActions, verifies = false) {
    this.#output = output;
    this.#session = session;
    this.#verifies = verifies;
  }

  show(event: ShownEvent): void {
    if (event.kind === 'accepted') this.#showAccepted(event);
    else if (event.kind === 'status') this.#statuses.offer(event.status);
    else this.#output.line(lineOf(event));
  }

  flush(): void {
    this.#statuses.flush();
  }

  #showAccepted({ message, ref }: Extract<ShownEvent, { kind: 'accepted' }>): void {
    this.#output.lines((bytes) => {
      bytes.ascii('{"event":"accepted","message":"');
      bytes.ascii(message.id);
      bytes.ascii('"');
      bytes.raw(refField(ref));
      bytes.ascii('}\n');
    });
  }

  showFinal(entries: readonly Entry[]): void {
    const peer = this.#verifies ? this.#session.peer() : null;
    this.#output.lines((bytes) => {
      for (const entry of entries) {
        bytes.ascii('{"event":"final",');
        writeFields(bytes, entry);
        writeTopic(bytes, this.#filings, entry);
        if (peer !== null && entry.kind === 'message') {
          bytes.ascii(peer.history.isSigned(entry) ? ',"signed":true' : ',"signed":false');
        }
        bytes.ascii('}\n');
      }
    });
  }

  showError(error: NodeError, ref?: unknown): void {
    this.#output.line(lineOf({ kind: 'error', error, ref }));
  }

  showFacts(facts: readonly Telling[]): void {
    this.#output.line(JSON.stringify({ event: 'facts', facts }));
  }

  takeLine(line: string): void {
    this.#turns.take(() => this.#take(line));
  }

  settled(): Promise<void> | null {
    return this.#turns.done();
  }

  /** Null if the line is carried out when this returns. */
  #take(line: string): Promise<void> | null {
    if (line.trim() === '') return null;
    const command = parseObject(line);
    if (command === null) {
      this.#refuse('not a JSON object', undefined);
      return null;
    }
    const ref = echoOf(command.ref);
    if (ref === NO_ECHO) {
      this.#refuse('"ref" is nested too deep to be echoed', undefined);
      return null;
    }
    const peer = this.#session.peer();
    if (peer === null) return null;
    if (TOGETHER_COMMANDS.includes(command.cmd)) return this.#decide(peer, command, ref);
    const about = command.cmd === 'send' ? command.re : command.message;
    const isAboutMessage = SAID_ABOUT.has(command.cmd) && isMessageId(about);
    if (isAboutMessage) return this.#sayAbout(peer, about, command, ref);
    if (ABOUT_FILES.has(command.cmd)) {
      return peer.files.loaded.then(() => this.#carryOut(peer, command, ref));
    }
    this.#carryOut(peer, command, ref);
    return null;
  }

  async #decide(peer: Peer, command: Command, ref: unknown): Promise<void> {
    const answer = await decideTogether(peer, command, ref);
    if (!answer.ok) this.showError(answer.error, ref);
    else if (answer.value !== null) this.#tell('result', answer.value, ref);
  }

  /** Carries out a command about an earlier message, if this peer may say that of it. */
  async #sayAbout(peer: Peer, about: MessageId, command: Command, ref: unknown): Promise<void> {
    const message = await peer.history.find(about);
    if (message === null && !peer.history.mayCome(about)) {
      this.#refuse('this peer has no message with that id', ref);
    } else if (
      message !== null &&
      FOR_AUTHORS.has(command.cmd) &&
      personOf(message.author) !== personOf(peer.status().key)
    ) {
      this.#refuse('somebody else has written that message', ref);
    } else if (command.cmd === 'delete' && message?.body[0] === OPTION) {
      this.#refuse('an option goes only with its list: people may be on it', ref);
    } else this.#carryOut(peer, command, ref);
  }

  #carryOut(peer: Peer, command: Command, ref: unknown): void {
    switch (command['cmd']) {
      case 'send':
        this.#send(peer, command, ref);
        return;
      case 'fetch':
      case 'save':
      case 'free':
        void this.#takeFile(peer, command, ref);
        return;
      case 'edit':
      case 'react':
      case 'preview':
      case 'delete':
      case 'hide':
        this.#change(peer, command, ref);
        return;
      case 'name-self':
      case 'name-group':
        this.#name(peer, command, ref);
        return;
      case 'invite':
        void this.#invite(peer, command, ref);
        return;
      case 'invites':
        this.#tell('invites', { invites: peer.membership.invites() }, ref);
        return;
      case 'code':
        void this.#makeCode(peer, ref);
        return;
      case 'group-code':
        this.#tell('group-code', peer.membership.groupCode(), ref);
        return;
      case 'revoke':
      case 'remove':
      case 'admin':
        this.#belong(peer, command, ref);
        return;
      case 'go-on':
      case 'come-along':
        if (!this.#session.goOn(command.cmd === 'go-on' ? 'alone' : 'along')) {
          this.#refuse('no group has gone on without this peer', ref);
        }
        return;
      case 'status':
        this.#statuses.print(peer.status());
        return;
      case 'check':
        void peer.diagnose().then((findings) => this.#tell('findings', { findings }, ref));
        return;
      case 'history':
        this.#history(command, ref);
        return;
      case 'quit':
        this.#session.quit();
        return;
      case 'leave':
        this.#session.quit('for-good');
        return;
      default:
        this.#refuse(`"cmd" is none of ${COMMANDS}`, ref);
    }
  }

  #send(
    peer: Peer,
    {
      file,
      re,
      text = file === undefined ? undefined : '',
      strict = false,
      topic: named,
      unchanged = false,
    }: Command,
    ref: unknown,
  ): void {
    const topic = typeof named === 'string' ? wantedTopic(peer, named) : undefined;
    if (typeof text !== 'string') this.#refuse('"send" needs a "text"', ref);
    else if (HALF_CHARACTER.test(text)) this.#refuse('"text" is not well-formed Unicode', ref);
    else if (re !== undefined && !isMessageId(re)) {
      this.#refuse('"re" is not the id of a message', ref);
    } else if (named !== undefined && topic === undefined) this.#refuse('"topic" is a text', ref);
    else if (file === undefined) peer.messages.send(text, ref, { re, topic });
    else if (typeof file !== 'string') this.#refuse('"file" is not a path', ref);
    else if (typeof strict !== 'boolean') this.#refuse('"strict" is true or false', ref);
    else {
      // Without the `ref`: programs take the first event that has it for the answer.
      const onWarning = (message: string): void =>
        this.#tell('warning', { code: 'LOCATION_KEPT', file, message }, undefined);
      const said = {
        text,
        isUnchanged: unchanged === true,
        isStrict: strict,
        onWarning,
        re,
        topic,
      };
      this.#answer(sendFileAt(peer, file, said, ref), ref);
    }
  }

  /** Fetches the file of a message, writes it to a path, or takes it off this disk. */
  async #takeFile(
    peer: Peer,
    { cmd, evenLast = false, message, on = true, to }: Command,
    ref: unknown,
  ): Promise<void> {
    if (!isMessageId(message) || peer.files.stateOf(message) === null) {
      this.#refuse(`"${String(cmd)}" needs the id of a "message" with a file`, ref);
    } else if (cmd === 'fetch') {
      if (typeof on === 'boolean') peer.files.want(message, on);
      else this.#refuse('"on" is true or false', ref);
    } else if (cmd === 'free') {
      const isGone = await peer.files.free(message, evenLast === true);
      if (!isGone)
        this.#refuse('nobody else who is here has all of that file, or only newcomers', ref);
    } else if (typeof to === 'string') {
      const failure = await saveFileTo(peer, message, to);
      if (failure === null) this.#tell('saved', { message, to }, ref);
      else this.#refuse(failure, ref);
    } else this.#refuse('"save" needs a path in "to"', ref);
  }

  /** Carries out a command about an earlier message. */
  #change(peer: Peer, command: Command, ref: unknown): void {
    const { cmd, emoji, message, on = true, text } = command;
    if (!isMessageId(message)) {
      this.#refuse(`"${String(cmd)}" needs the id of a "message"`, ref);
    } else if (cmd === 'delete') {
      this.#answer(peer.messages.deleteMessage({ message }, ref), ref);
    } else if (cmd === 'edit') {
      if (typeof text !== 'string') this.#refuse('"edit" needs a "text"', ref);
      else if (HALF_CHARACTER.test(text)) this.#refuse('"text" is not well-formed Unicode', ref);
      else this.#answer(peer.messages.editMessage({ message, text }, ref), ref);
    } else if (cmd === 'preview') {
      const preview = previewIn(command);
      if (preview === null) this.#refuse(PREVIEW_NEEDS, ref);
      else this.#answer(peer.messages.addLinkPreview({ message, preview }, ref), ref);
    } else if (cmd === 'hide') {
      if (typeof on !== 'boolean') this.#refuse('"on" is true or false', ref);
      else this.#answer(peer.messages.hideMessage({ message, isHidden: on }, ref), ref);
    } else if (typeof emoji !== 'string' || typeof on !== 'boolean') {
      this.#refuse('"react" needs an "emoji", and "on" is true or false', ref);
    } else this.#answer(peer.messages.react({ message, emoji, isOn: on }, ref), ref);
  }

  #name(peer: Peer, { cmd, name }: Command, ref: unknown): void {
    if (typeof name !== 'string') this.#refuse(`"${String(cmd)}" needs a "name"`, ref);
    else if (cmd === 'name-self') this.#answer(peer.messages.nameSelf({ name }, ref), ref);
    else this.#answer(peer.messages.nameGroup({ name }, ref), ref);
  }

  async #invite(peer: Peer, { hours = 24, uses = 1 }: Command, ref: unknown): Promise<void> {
    const isCounted = typeof uses === 'number' && Number.isInteger(uses) && uses >= 0;
    const isTimed = typeof hours === 'number' && hours >= 0 && hours <= HOURS_MAX;
    if (!isCounted || uses > USES_MAX || !isTimed) {
      this.#refuse('"uses" is a whole number, "hours" a number, and 0 means no limit', ref);
      return;
    }
    const until = hours === 0 ? 0 : Math.round(Date.now() + hours * HOUR_MS);
    const made = await peer.membership.makeInvite({ uses, until });
    if (made.ok) this.#tell('invite', made.value, ref);
    else this.showError(made.error, ref);
  }

  async #makeCode(peer: Peer, ref: unknown): Promise<void> {
    const made = await peer.membership.makeCode();
    if (made.ok) this.#tell('code', made.value, ref);
    else this.showError(made.error, ref);
  }

  /** Carries out a command about an invite or a member, both known by their keys. */
  #belong(peer: Peer, command: Command, ref: unknown): void {
    const { cmd, endsInvites = false, invite, member, on = true } = command;
    const key = cmd === 'revoke' ? invite : member;
    if (typeof endsInvites !== 'boolean') {
      this.#refuse('"endsInvites" is true or false', ref);
    } else if (typeof key !== 'string' || typeof on !== 'boolean') {
      const name = cmd === 'revoke' ? 'invite' : 'member';
      this.#refuse(
        `"${String(cmd)}" needs the key of ${name === 'invite' ? 'an' : 'a'} "${name}"`,
        ref,
      );
    } else if (cmd === 'revoke')
      this.#answer(peer.membership.revokeInvite({ invite: key }, ref), ref);
    else if (cmd === 'remove') {
      this.#answer(peer.membership.removeMember({ who: key, endsInvites }, ref), ref);
    } else this.#answer(peer.membership.appoint({ who: key, isAdmin: on }, ref), ref);
  }

  #tell(event: string, fields: object, ref: unknown): void {
    this.#output.line(`${safeJson({ event, ...fields }).slice(0, -1)}${refField(ref)}}`);
  }

  /** What went well is told as `accepted`. */
  #answer(outcome: Promise<SendOutcome>, ref: unknown): void {
    void outcome.then((settled) => {
      if (!settled.ok) this.showError(settled.error, ref);
    });
  }

  #history(command: Command, ref: unknown): void {
    const { from = 1, limit = HISTORY_LIMIT } = command;
    const peer = this.#session.peer();
    if (!isCount(from) || !isCount(limit)) {
      this.#refuse('"from" and "limit" are whole numbers from 1', ref);
    } else if (peer !== null) {
      this.#output.longLine(() => historyLine(peer, { from, limit, ref }));
    }
  }

  #refuse(message: string, ref: unknown): void {
    this.showError({ code: 'BAD_COMMAND', message, fatal: false }, ref);
  }
}

/** The answer to `history` in parts: it may be longer than memory should be. */
async function* historyLine(
  peer: Peer,
  asked: { readonly from: Seq; readonly limit: number; readonly ref: unknown },
): AsyncGenerator<(bytes: JsonBytes) => void> {
  const { from, limit, ref } = asked;
  const last = Math.min(from + limit - 1, peer.status().commit);
  yield (bytes) => bytes.ascii('{"event":"history","entries":[');
  const filings: Filings = {};
  let next = from;
  while (next <= last) {
    const entries = await peer.history.entries(next, Math.min(HISTORY_PART, last - next + 1));
    if (entries.length === 0) break;
    yield (bytes) => {
      for (const entry of entries) {
        bytes.ascii(entry.seq === from ? '{' : ',{');
        writeFields(bytes, entry);
        writeTopic(bytes, filings, entry);
        bytes.ascii('}');
      }
    };
    next += entries.length;
  }
  // The peer has ended meanwhile: what is missing must not look as if it were not there.
  const cut = next <= last ? ',"cut":true' : '';
  yield (bytes) => bytes.raw(`]${cut}${refField(ref)}}\n`);
}

interface Command {
  readonly cmd?: unknown;
  readonly name?: unknown;
  readonly text?: unknown;
  readonly message?: unknown;
  readonly re?: unknown;
  readonly topic?: unknown;
  readonly file?: unknown;
  readonly to?: unknown;
  readonly emoji?: unknown;
  readonly address?: unknown;
  readonly title?: unknown;
  readonly site?: unknown;
  readonly on?: unknown;
  readonly uses?: unknown;
  readonly hours?: unknown;
  readonly invite?: unknown;
  readonly member?: unknown;
  readonly evenLast?: unknown;
  readonly unchanged?: unknown;
  readonly strict?: unknown;
  readonly endsInvites?: unknown;
  readonly ref?: unknown;
  readonly from?: unknown;
  readonly limit?: unknown;
}

function parseObject(line: string): Command | null {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch {
    // Any line may come; the sender is told.
    return null;
  }
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : null;
}

const PREVIEW_NEEDS = '"preview" needs an "address" and a "title", and "site" is a text';

/** The preview that a program has made of a page. This peer asks no site for anything. */
function previewIn({ address, site = '', title }: Command): LinkPreview | null {
  const isWhole = typeof address === 'string' && typeof title === 'string';
  if (!isWhole || typeof site !== 'string' || HALF_CHARACTER.test(title + site)) return null;
  return { address, site, title, picture: new Uint8Array(0) };
}

function isMessageId(value: unknown): value is MessageId {
  return typeof value === 'string' && MESSAGE_ID.test(value);
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 1;
}

function lineOf(event: Exclude<ShownEvent, { kind: 'accepted' }>): string {
  switch (event.kind) {
    case 'ready': {
      const { kind, ...fields } = event;
      return JSON.stringify({ event: kind, ...fields });
    }
    case 'provisional':
      return provisionalLine(event.message);
    case 'status':
      return JSON.stringify({ event: 'status', ...event.status });
    case 'file': {
      const { digest, here, isHeldBack, isWanted, size, sources } = event;
      return JSON.stringify({ event: 'file', digest, size, here, isWanted, sources, isHeldBack });
    }
    case 'progress':
      return JSON.stringify({ event: 'progress', at: event.at, target: event.target });
    case 'gone-on':
      return JSON.stringify({ event: 'gone-on', by: event.by, isHere: event.isHere });
    case 'error': {
      const { code, message } = event.error;
      return `{"event":"error","code":"${code}","message":${JSON.stringify(message)}${refField(event.ref)}}`;
    }
    default:
      return assertNever(event, 'event');
  }
}

function provisionalLine({ author, id: message, n, said }: WaitingMessage): string {
  const { text = null, ...others } = fieldsOf(said);
  return safeJson({ event: 'provisional', message, author, text, ...others, n });
}

/** A `ref` that is an object or a list, as the JSON text that goes back. */
class RawJson {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const NO_ECHO = Symbol('a ref that cannot be echoed');

/** A `ref` in the form in which it is kept; whether it can be echoed is found out before anything is sent. */
function echoOf(ref: unknown): unknown {
  if (typeof ref !== 'object' || ref === null) return ref;
  try {
    return new RawJson(JSON.stringify(ref));
  } catch {
    // Nested deeper than JSON.stringify goes, though JSON.parse went there.
    return NO_ECHO;
  }
}

function refField(ref: unknown): string {
  if (ref === undefined) return '';
  return `,"ref":${ref instanceof RawJson ? ref.text : JSON.stringify(ref)}`;
}

/**
 * The fields of an entry as JSON without braces, straight from what the protocol holds: this is the line
 * that a busy peer prints most. Ids are hex digits and dashes.
 */
export function writeFields(bytes: JsonBytes, entry: Entry): void {
  bytes.ascii('"seq":');
  bytes.integer(entry.seq);
  bytes.ascii(',"epoch":[');
  bytes.integer(entry.epoch.number);
  bytes.ascii(',');
  bytes.integer(entry.epoch.leader);
  bytes.ascii('],"kind":"');
  bytes.ascii(entry.kind);
  bytes.ascii('","message":"');
  bytes.ascii(entry.id);
  bytes.ascii('","author":"');
  bytes.ascii(entry.author);
  bytes.ascii('","text":');
  const text = entry.kind === 'message' ? textIn(entry.body) : null;
  if (text !== null) bytes.string(text);
  else if (entry.kind === 'message') writeSaid(bytes, payloadOf(entry.body));
  else bytes.ascii('null');
  bytes.ascii(',"sentAt":');
  bytes.integer(entry.sentAt);
  bytes.ascii(',"hash":"');
  bytes.hex(entry.hash);
  bytes.ascii('"');
  if (entry.kind === 'voters') bytes.raw(`,"voters":${safeJson(membersOf(entry))}`);
}

/** Takes each entry in order, and adds the topic to a message that has one. */
function writeTopic(bytes: JsonBytes, filings: Filings, entry: Entry): void {
  const topic =
    entry.kind === 'message' ? topicOf(filings, entry, filingIn(entry.body)) : undefined;
  if (topic !== undefined) bytes.ascii(`,"topic":"${topic}"`);
}

/** The text and further fields of a message that is no plain text. */
function writeSaid(bytes: JsonBytes, said: Payload): void {
  const { text = null, ...others } = fieldsOf(said);
  bytes.raw(safeJson(text));
  for (const [name, value] of Object.entries(others)) {
    if (value !== undefined) bytes.raw(`,"${name}":${safeJson(value)}`);
  }
}

/** JSON that a terminal can print. */
function safeJson(value: unknown): string {
  return withoutControls(JSON.stringify(value));
}

/** What programs are told of a file; its preview is for windows. */
function fileFields(file: Attachment | undefined): object | undefined {
  if (file === undefined) return undefined;
  const { digest, media, name, size } = file;
  return { name, size, media, digest };
}

/** A list as it was made. */
function listFields(list: List | undefined): object | undefined {
  if (list === undefined) return undefined;
  const options = list.options.map(({ label, number, seats }) => ({ number, label, seats }));
  return { look: list.look, single: list.isSingle, options };
}

/** What README.md documents. */
function fieldsOf(said: Payload): { readonly text?: string; readonly [name: string]: unknown } {
  switch (said.kind) {
    case 'text': {
      const { file, list, mentions, re, text } = said;
      return { text, re, mentions, file: fileFields(file), list: listFields(list) };
    }
    case 'pick':
      return { picks: { message: said.message, option: said.option, on: said.isOn } };
    case 'option': {
      const { kind: _, ...addsOption } = said;
      return { addsOption };
    }
    case 'closing':
      return { closes: { message: said.message, asAdmin: said.asAdmin } };
    case 'filing':
      return { nextTopic: said.topic };
    case 'move':
      return { moves: { message: said.message, topic: said.topic, asAdmin: said.asAdmin } };
    case 'topic': {
      const { kind: _, ...topicAct } = said;
      return { topicAct };
    }
    case 'edit': {
      const { kind: _, ...edits } = said;
      return { edits };
    }
    case 'reaction':
      return { reacts: { message: said.message, emoji: said.emoji, on: said.isOn } };
    case 'link-preview': {
      const { address, site, title } = said.preview;
      return { previews: { message: said.message, address, title, site } };
    }
    case 'deletion':
      return { deletes: said.message };
    case 'hiding':
      return { hides: { message: said.message, on: said.isHidden } };
    case 'group-name':
      return { groupName: said.name };
    case 'member-name':
      return { memberName: said.name };
    case 'departure':
      return { departs: true };
    case 'invite':
    case 'admission':
    case 'revocation':
    case 'removal':
    case 'appointment':
      return { belonging: said.kind };
    case 'features':
      return { features: said.features };
    case 'erased':
    case 'unknown':
    case 'void':
      return {};
    default:
      return assertNever(said, 'record');
  }
}
