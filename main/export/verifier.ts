/**
 * Verifies a JSON export line by line: the hash chain from the first entry to the last, that the readable fields match
 * the records, and the signatures. It needs no peer and no key.
 */
import type { Seq } from '../../shared/model.ts';
import { bytesEqual, type Entry } from '../../shared/protocol/types.ts';
import { groupHash } from '../../shared/protocol/wire/codec.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { sha256 } from '../peer/keys/identity.ts';
import { chainHash, RecordVerifier } from '../peer/record/verification.ts';
import { escapeJsonControls } from './json-writer.ts';
import {
  EXPORT_LAST_LINE,
  parseExportEntry,
  parseExportHeader,
  exportHeaderLine,
  exportEntryLine,
  undecodedEntryLine,
} from './json.ts';
import { LinkedAuthors } from './linked-authors.ts';
import { WithheldRecords } from './withheld-records.ts';
import { isHole } from '../../shared/holes/holes.ts';
import { isPremature } from '../../shared/record/expiry.ts';
import { wallNow } from '../util/clock.ts';

export interface VerifiedConversation {
  /** The last sequence number, and the hash chain's value there. */
  readonly seq: Seq;
  readonly hash: string;
  readonly messages: number;
  /** Sequence numbers of the messages that their authors have not signed. */
  readonly unsigned: readonly Seq[];
  /** Those of the messages that were erased as expired, though their time has not come; absent if there is none. */
  readonly premature?: readonly Seq[];
}

/** Takes every line of a file; `end` returns the verdict. */
export class ExportVerifier {
  #signatures: RecordVerifier | null = null;
  #authors: LinkedAuthors | null = null;
  readonly #withheld = new WithheldRecords();
  #hash: Uint8Array = new Uint8Array(0);
  #seq: Seq = 0;
  #messages = 0;
  readonly #unsigned: Seq[] = [];
  readonly #premature: Seq[] = [];
  #isComplete = false;
  /** The last entry ended with a comma, so another must follow. */
  #expectsEntry = true;
  /** The first error; later lines are ignored. */
  #error: string | null = null;

  feed(line: string): void {
    if (this.#error === null && line !== '') this.#error = this.#read(line);
  }

  /** Call at the end of the file. The error is a message for the user. */
  end(): Result<VerifiedConversation, string> {
    if (this.#error !== null) return err(this.#error);
    if (!this.#isComplete) return err(`The file ends too early, after #${this.#seq}.`);
    const withheld = this.#signatures && this.#withheld.first(this.#signatures);
    if (withheld !== null)
      return err(`The content of #${withheld} is missing, and no admin has deleted it.`);
    const hash = Buffer.from(this.#hash).toString('hex');
    const seq = this.#seq;
    const messages = this.#messages;
    const unsigned = this.#unsigned;
    const premature = this.#premature;
    return ok({ seq, hash, messages, unsigned, ...(premature.length > 0 && { premature }) });
  }

  /** Returns an error message if the line is invalid. */
  #read(line: string): string | null {
    if (this.#isComplete) return 'Something stands behind the end of the conversation.';
    if (this.#signatures === null) return this.#begin(line);
    const hasComma = line.endsWith(',');
    if (line === EXPORT_LAST_LINE && (!this.#expectsEntry || this.#seq === 0)) {
      this.#isComplete = true;
      return null;
    }
    const text = hasComma ? line.slice(0, -1) : line;
    const entry = this.#expectsEntry ? parseExportEntry(text) : null;
    this.#expectsEntry = hasComma;
    const expected = this.#seq + 1;
    if (entry === null) return `What stands in the place of #${expected} is no entry.`;
    if (entry.seq !== expected) return `#${entry.seq} stands where #${expected} should.`;
    const error = this.#errorIn(entry, text, this.#signatures);
    this.#seq = entry.seq;
    this.#hash = entry.hash;
    return error;
  }

  #begin(line: string): string | null {
    const head = parseExportHeader(line);
    if (head === 'newer') return 'A newer Lockstep has written this file.';
    if (head === null) return 'This is no conversation that Lockstep has exported as JSON.';
    if (line !== exportHeaderLine(head.group)) return 'Something was put in before #1.';
    const group = Buffer.from(head.group, 'hex');
    this.#signatures = new RecordVerifier(group);
    this.#authors = new LinkedAuthors(this.#signatures);
    this.#hash = groupHash(sha256, group);
    return null;
  }

  #errorIn(entry: Entry, text: string, signatures: RecordVerifier): string | null {
    const { kind, seq } = entry;
    if (isHole(entry))
      return `#${seq} is missing, as after damage to a disk. The fingerprint can't prove the entries before it.`;
    if (!bytesEqual(chainHash(this.#hash, entry), entry.hash)) {
      return `The chain breaks at #${seq}: something was changed there, or left out before it.`;
    }
    // Older versions left some control characters unescaped.
    const line = escapeJsonControls(text);
    const person = this.#authors?.apply(entry) ?? null;
    if (exportEntryLine(entry, person) !== line && undecodedEntryLine(entry, person) !== line)
      return `What can be read at #${seq} is not what was recorded.`;
    this.#withheld.track(entry);
    if (kind !== 'message') return null;
    if (!signatures.isIntact(entry)) return `The content of #${seq} does not belong to its id.`;
    this.#messages += 1;
    if (!signatures.isSignedByAuthor(entry)) this.#unsigned.push(seq);
    if (isPremature(entry.body, wallNow())) this.#premature.push(seq);
    return null;
  }
}
