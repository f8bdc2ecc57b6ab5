/**
 * Classifies the text after a timestamp in a WhatsApp export: a person's message, an attachment's placeholder, or a system notice.
 * WhatsApp writes in the phone's language, so the rules rely on punctuation and invisible marks where they can. A placeholder keeps
 * its text, so a wrong guess loses nothing. Pure.
 */
import type { ArchivedMessage } from './archive.ts';
import { MARKS } from './timestamp.ts';

/** Bidi control characters that WhatsApp puts around its own texts, numbers and mentions. */
const BIDI_CONTROLS = /[\u200e\u202a-\u202e\u2066-\u2069\ufeff]|^\u200f+/g;

/** Android without media: `<Media omitted>`. */
const PLACEHOLDER = /^<[^<>\d\n]{2,60}>$/;
const MEDIA_WORD =
  /m[eéí]e?di|medya|omit|omis|медиа|медіа|мулти|μέσ|وسائط|رسانه|میڈیا|מדיה|メディア|미디어|媒[体體]|影音|สื่อ|मीडिया|মিডিয়া|phương tiện/iu;

/** With media. Android: `IMG-20240305-WA0001.jpg (file attached)`. iPhone: `<attached: 00000012-PHOTO-….jpg>`. */
const ATTACHED =
  /^(?:[A-Z]{3}-\d{8}-WA\d+\S* \([^()\n]+\)(?:\n|$))|<[^<>\n]{0,40}\d{8}-[^<>\n]{1,255}>/;
/**
 * An attached document keeps its original file name, so it is recognised by the words in parentheses: they must match
 * `ATTACHED_WORD`, or equal those after the export's photos.
 */
const ATTACHED_DOCUMENT = /^[^\n]{1,255}\.\w{1,5} \(([^()\n]{2,40})\)(?:\n|$)/;
const ATTACHED_WORD =
  /attached|angehängt|adjunto|anexado|joint|allegato|bijgevoegd|файл|ekli|مرفق|מצורף/iu;

/** iPhone without media: `image omitted`, after a mark. */
const OMITTED_WORD =
  /\u200e[^\u200e\n]{1,30}(?:omitted|weggelassen|omitid[oa]|ocultad[oa]|absente?|omis|omess[oa]|weggelaten|отсутствует)$/iu;

/** An iPhone marks a shared location like a notice: `Location: https://…`. */
const LOCATION = /: https?:\/\/\S+$/;

const STARTS_WITH_MARK = new RegExp(`^[${MARKS}]`);

export interface RawMessage {
  /** Everything after the timestamp, with the following lines. */
  readonly rest: string;
  readonly isIphone: boolean;
  /** The line has an invisible mark before its timestamp, which an iPhone writes for attachments. */
  readonly isMarked: boolean;
}

export interface AuthoredText {
  /** Empty for a notice. */
  readonly author: string;
  readonly text: string;
  /** The author is the group, under whose name an iPhone writes notices. */
  readonly isGroup?: boolean;
  /** The author's name is ambiguous. Set only on the first message with that name. */
  readonly isDoubtful: boolean;
}

/** Whether WhatsApp has put this text right after a name: Android's placeholder, or an iPhone's notice. */
export function isSystemText(text: string, isIphone: boolean): boolean {
  if (!isIphone) return PLACEHOLDER.test(text) && MEDIA_WORD.test(text);
  return /^\u200e\p{L}/u.test(text) && !OMITTED_WORD.test(text);
}

export function startsWithMark(line: string): boolean {
  return STARTS_WITH_MARK.test(line);
}

/** Classifies the messages of one export, in their order. */
export class WhatsAppMessages {
  /** The name under which an iPhone writes its notices: the group's, or the other person's. Empty if unknown. */
  chatName = '';
  /** The bidi mark with which an iPhone begins system texts. It depends on the writing direction of the phone's language. */
  #noticeMark = '\u200e';
  #isFirst = true;
  readonly #attachedWords = new Set<string>();

  read(
    { isIphone, isMarked }: RawMessage,
    { author, isGroup = false, text: raw }: AuthoredText,
  ): Omit<ArchivedMessage, 'time'> {
    const text = raw.replaceAll(BIDI_CONTROLS, '').trimEnd();
    const isFirst = this.#isFirst;
    this.#isFirst = false;
    if (author === '') return { author, text, hadAttachment: false };
    if (isIphone && isFirst && !isMarked && /^[\u200e\u200f].{80}/.test(raw)) {
      // An export begins with the long notice about encryption.
      this.chatName = author;
      this.#noticeMark = raw.charAt(0);
      return { author: '', text, hadAttachment: false };
    }
    if (isGroup && author === this.chatName) return { author: '', text, hadAttachment: isMarked };
    const isOmitted =
      isIphone && ((isMarked && /[\u200e\u200f]/.test(raw)) || OMITTED_WORD.test(raw));
    if (isOmitted || this.#isAttachment(text)) return { author, text, hadAttachment: true };
    if (!isIphone || !raw.startsWith(this.#noticeMark) || LOCATION.test(text))
      return { author, text, hadAttachment: false };
    // Calls, polls and deleted messages have the same mark as notices, so prepend the author's name unless the text begins with it.
    const isNamed = !text.includes('\n') && text.startsWith(`${author} `);
    return { author: '', text: isNamed ? text : `${author}: ${text}`, hadAttachment: false };
  }

  #isAttachment(text: string): boolean {
    const [first = ''] = text.split('\n', 1);
    if (PLACEHOLDER.test(first) && MEDIA_WORD.test(first)) return true;
    // Android writes nothing, or `null`, for a photo that could be viewed once.
    if (text === '' || text === 'null') return true;
    const words = ATTACHED_DOCUMENT.exec(text)?.[1] ?? '';
    if (!ATTACHED.test(text)) return ATTACHED_WORD.test(words) || this.#attachedWords.has(words);
    if (words !== '') this.#attachedWords.add(words);
    return true;
  }
}
