/**
 * Splits the author's name off each message of a WhatsApp export. The format escapes nothing: a system notice may contain a colon
 * (`Ada added you to a group in the community: Lake`), and so may a contact's name (`Choir: Ada: hello`). A single line is
 * ambiguous, so a first pass collects statistics on all lines. A wrong guess only misplaces the split, and loses no words. Pure.
 */
import { lazy } from '../util/lazy.ts';
import { archivedName, NAME_LENGTH_MAX } from './archive.ts';
import {
  type AuthoredText,
  isSystemText,
  type RawMessage,
  startsWithMark,
} from './whatsapp-message.ts';

/** Statistics on all lines that share a *head*: the text before their first colon. */
interface Head {
  readonly name: string;
  readonly isFirst: boolean;
  readonly firstText: string;
  hasOtherTexts: boolean;
  /** Some message under this head lacks the invisible mark with which WhatsApp begins its own texts. */
  hasTyped: boolean;
  /** Occurrences of each *label*: the text between the first and second colon, if it could be the rest of a name. */
  readonly labels: Map<string, number>;
  /** Labels that are followed by text that WhatsApp generated, which proves that they are part of the name. */
  readonly proven: Set<string>;
  /** The texts without a label. */
  readonly plain: string[];
}

interface AuthorGuess {
  readonly isNotice: boolean;
  /** The labels that belong to names. */
  readonly labels: ReadonlySet<string>;
  /** The head is only a prefix of names, like `Choir` in `Choir: Ada`, and never a whole name. */
  readonly isPrefix: boolean;
  readonly isDoubtful: boolean;
}

const COLON = /:(?:[ \u00a0]|(?=\n)|$)/;
const EITHER_COLON = new RegExp(`${COLON.source}|：`);
const LABEL_WORDS_MAX = 4;
const LABEL = new RegExp(
  String.raw`^[^\s[<\u200e\u200f]+(?: [^\s\u200e\u200f]+){0,${LABEL_WORDS_MAX - 1}} ?$`,
);
/**
 * The number of uncapitalised words from which a head counts as a sentence rather than a name. `likely` applies if the same text
 * always follows the head, `certain` otherwise.
 */
const SENTENCE_WORDS = { likely: 5, certain: 8 };

const segmenter = lazy(() => new Intl.Segmenter(undefined, { granularity: 'word' }));

export class WhatsAppAuthors {
  readonly #colon: RegExp;
  readonly #heads = new Map<string, Head>();
  readonly #verdicts = new Map<Head, AuthorGuess>();
  readonly #names = new Map<string, string>();
  readonly #reported = new Set<string>();

  /** Detects from the first messages whether the export puts an ASCII or a full-width colon after names. */
  constructor(messages: readonly RawMessage[]) {
    const colons = messages.slice(0, 1_000).flatMap(({ rest }) => EITHER_COLON.exec(rest) ?? []);
    const wide = colons.filter((colon) => colon === '：').length;
    this.#colon = wide * 2 < colons.length ? COLON : EITHER_COLON;
  }

  /** The first pass: adds a message to the statistics. Call it for all messages before {@link split}. */
  survey(message: RawMessage): void {
    const [name, text] = this.#splitOffHead(message);
    if (name === '') return;
    const head = this.#heads.get(name) ?? {
      name,
      isFirst: this.#heads.size === 0,
      firstText: text,
      hasOtherTexts: false,
      hasTyped: false,
      labels: new Map<string, number>(),
      proven: new Set<string>(),
      plain: [],
    };
    this.#heads.set(name, head);
    head.hasOtherTexts ||= text !== head.firstText;
    const [label, after] = this.#splitAtColon(text);
    const isLabel = LABEL.test(label);
    head.hasTyped ||= !startsWithMark(isLabel ? after : text);
    if (!isLabel) return void head.plain.push(text);
    head.labels.set(label, (head.labels.get(label) ?? 0) + 1);
    // An iPhone puts an attachment's placeholder after the caption, which may end with a colon.
    if (!message.isMarked && isSystemText(after, message.isIphone)) head.proven.add(label);
  }

  split(message: RawMessage): AuthoredText {
    const { rest } = message;
    const [name, text] = this.#splitOffHead(message);
    const head = this.#heads.get(name);
    if (head === undefined) return { author: '', text: rest, isDoubtful: false };
    const verdict = this.#verdictOn(head);
    const [label, after] = verdict.labels.size > 0 ? this.#splitAtColon(text) : ['', text];
    const isLabelled = verdict.labels.has(label);
    // A prefix without a known label starts a notice: `Choir: Ada left`.
    if (!isLabelled && verdict.isPrefix) return { author: '', text: rest, isDoubtful: false };
    const author = isLabelled ? `${name}: ${this.#nameOf(label)}` : name;
    const isDoubtful = verdict.isDoubtful && !this.#reported.has(author);
    if (isDoubtful) this.#reported.add(author);
    if (verdict.isNotice) return { author: '', text: rest, isDoubtful };
    // In a two-person chat, an iPhone writes notices under the other person's name instead of a group's.
    const isGroup = head.isFirst && !head.hasTyped && this.#heads.size > 2;
    return { author: this.#nameOf(author), text: isLabelled ? after : text, isGroup, isDoubtful };
  }

  #verdictOn(head: Head): AuthorGuess {
    const cached = this.#verdicts.get(head);
    if (cached !== undefined) return cached;
    const parts = head.name.split(' ');
    const hasOneText = !head.hasOtherTexts;
    const beginsWithName = parts.some(
      (next, at) => this.#heads.has(parts.slice(0, at).join(' ')) && /^[\p{Ll}\p{Lo}]/u.test(next),
    );
    // The first head is likelier to be a notice: an export often begins with “Ada added you”.
    const words = uncapitalisedWords(head.name) + (head.isFirst && beginsWithName ? 2 : 0);
    const isSentence = words >= SENTENCE_WORDS[hasOneText ? 'likely' : 'certain'];
    // A notice can end in a name that contains a colon: `Ben added Choir: Ada`.
    const endsInName = parts.some((_, at) => {
      const other = at > 0 ? this.#heads.get(parts.slice(at).join(' ')) : undefined;
      if (other === undefined || head.labels.size > 0) return false;
      const { isPrefix, labels } = this.#verdictOn(other);
      return (isPrefix && beginsWithName) || head.plain.every((text) => beginsWith(labels, text));
    });
    const names = namesUnder(head);
    const isDoubtful =
      !endsInName && (isSentence || (hasOneText && beginsWithName) || names.isDoubtful);
    const verdict = { ...names, isNotice: isSentence || endsInName, isDoubtful };
    this.#verdicts.set(head, verdict);
    return verdict;
  }

  /** A notice may have a colon inside quotation marks: `Ada created group "Trip: May"`. */
  #splitOffHead({ isIphone, rest }: RawMessage): readonly [name: string, text: string] {
    const [name, text] = this.#splitAtColon(rest);
    const isQuoted = (name.match(/["“”„«»「」]/g)?.length ?? 0) % 2 === 1;
    if (isQuoted && (!isIphone || /["“”«»」]\.?$/.test(text))) return ['', rest];
    return [this.#nameOf(name), text];
  }

  #splitAtColon(text: string): readonly [before: string, after: string] {
    const colon = this.#colon.exec(text.slice(0, NAME_LENGTH_MAX + 16));
    const before = text.slice(0, colon?.index ?? 0);
    if (colon === null || before.includes('\n')) return ['', text];
    return [before, text.slice(colon.index + colon[0].length)];
  }

  #nameOf(written: string): string {
    const name = this.#names.get(written) ?? archivedName(written);
    this.#names.set(written, name);
    return name;
  }
}

/**
 * Decides whether a head's labels are parts of names. A person may begin some messages with `PS:`, but hardly all of them. Many
 * labels that never repeat, such as weekdays, are taken as one person's message text.
 */
function namesUnder({ labels, plain, proven }: Head): Omit<AuthorGuess, 'isNotice'> {
  const labelled = [...labels.values()].reduce((sum, count) => sum + count, 0);
  const areNames =
    proven.size > 0 ||
    labels.size < labelled ||
    (labelled >= 2 && labelled <= 3 && [...labels.keys()].some((label) => !/^\p{Ll}/u.test(label)));
  const isPrefix = areNames && plain.every((text) => beginsWith(labels, text));
  return {
    labels: isPrefix ? new Set(labels.keys()) : proven,
    isPrefix,
    isDoubtful: proven.size > 0 ? !isPrefix : labelled >= 2 && labelled > plain.length,
  };
}

function beginsWith(labels: Pick<ReadonlySet<string>, 'has'>, text: string): boolean {
  const words = text.split(/[ ,]/, LABEL_WORDS_MAX);
  return words.some((_, at) => labels.has(words.slice(0, at + 1).join(' ')));
}

/** Counts the uncapitalised words. In a script without case, names cannot be told from other words, so each word has a lower weight. */
function uncapitalisedWords(name: string): number {
  let count = 0;
  for (const { segment } of segmenter().segment(name)) {
    count += /^\p{Ll}/u.test(segment) ? 1 : /^\p{Lo}/u.test(segment) ? 0.75 : 0;
  }
  return count;
}
