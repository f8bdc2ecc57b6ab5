/** Concise builders of logs for view tests. The records are unsigned. */
import {
  chain,
  type Content,
  epoch,
  idOf,
  keyOf,
  messageOf,
} from '../../protocol/testing/entries.ts';
import type { Entry, Message } from '../../protocol/types.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import {
  ADMISSION,
  APPOINTMENT,
  DELETION,
  EDIT,
  encodeValue,
  GROUP_NAME,
  HIDING,
  MAILBOX,
  MAILBOX_KEY,
  MEMBER_NAME,
  REACTION,
  REMOVAL,
  SEAT_NOTICE,
  TEXT,
  TEXT_WITH_REFERENCES,
  THREAD_TEXT,
} from '../../record/record-types.ts';
import { encodeRecord, SALT_BYTES, SIGNATURE_BYTES } from '../../record/record.ts';

const proof = { leafIndex: 0, path: new Uint8Array(0), signature: new Uint8Array(SIGNATURE_BYTES) };

/** A log led by peer 1: messages, voter sets (as arrays of peer ids) and elections. */
export function story(...contents: readonly Content[]): Entry[] {
  // Trimmed to the length of real hashes.
  return chain(epoch(4, 1), contents).map((entry) => ({ ...entry, hash: entry.hash.slice(-32) }));
}

/** Message number `n`, by the peer with this id. */
export function says(n: number, author: number, text: string): Message {
  return record(n, author, TEXT, encodeUtf8(text));
}

/** A reply to message number `re`. */
export function answers(n: number, author: number, re: number, text: string): Message {
  return record(
    n,
    author,
    TEXT_WITH_REFERENCES,
    encodeValue(TEXT_WITH_REFERENCES, { replyTo: idOf(re), text }),
  );
}

/** An answer that stays in the thread of message number `root`. */
export function answersInThread(n: number, author: number, root: number, text: string): Message {
  return record(n, author, THREAD_TEXT, encodeValue(THREAD_TEXT, { thread: idOf(root), text }));
}

/** An edit of message number `of`. */
export function edits(n: number, author: number, of: number, text: string): Message {
  return record(n, author, EDIT, encodeValue(EDIT, { message: idOf(of), text }));
}

/** A reaction to message number `of`. */
export function reacts(n: number, author: number, of: number, emoji: string): Message {
  return record(
    n,
    author,
    REACTION,
    encodeValue(REACTION, { message: idOf(of), emoji, isOn: true }),
  );
}

/** Hides message number `of`, or shows it again. */
export function hides(n: number, author: number, of: number, isHidden = true): Message {
  return record(n, author, HIDING, encodeValue(HIDING, { message: idOf(of), isHidden }));
}

/** Deletes message number `of`. */
export function deletes(n: number, author: number, of: number): Message {
  return record(n, author, DELETION, encodeValue(DELETION, { message: idOf(of) }));
}

export function choosesRelays(n: number, author: number, ...relays: string[]): Message {
  return record(n, author, MAILBOX, encodeValue(MAILBOX, { relays }));
}

/** The author publishes the mail keys of `who`, which carry that device's name. */
export function publishesKeys(n: number, author: number, who: number, name: string): Message {
  const key = keyOf(who);
  const keys = {
    member: { id: who, key, name, address: '' },
    nostr: key,
    box: key,
    signature: new Uint8Array(64),
  };
  return record(n, author, MAILBOX_KEY, encodeValue(MAILBOX_KEY, { keys }));
}

export function namesGroup(n: number, author: number, name: string): Message {
  return record(n, author, GROUP_NAME, encodeUtf8(name));
}

export function namesSelf(n: number, author: number, name: string): Message {
  return record(n, author, MEMBER_NAME, encodeUtf8(name));
}

/** An admission of `who`, with an invite made by the author. */
export function lets(n: number, author: number, who: number): Message {
  const signature = new Uint8Array(SIGNATURE_BYTES);
  const invite = { maker: keyOf(author), key: keyOf(100 + n), until: 0, uses: 0, signature };
  return record(
    n,
    author,
    ADMISSION,
    encodeValue(ADMISSION, { invite, joiner: keyOf(who), signature }),
  );
}

export function removes(n: number, author: number, who: number): Message {
  return record(n, author, REMOVAL, encodeValue(REMOVAL, { who: keyOf(who) }));
}

export function appoints(n: number, author: number, who: number): Message {
  return record(
    n,
    author,
    APPOINTMENT,
    encodeValue(APPOINTMENT, { who: keyOf(who), isAdmin: true }),
  );
}

export function dismisses(n: number, author: number, who: number): Message {
  return record(
    n,
    author,
    APPOINTMENT,
    encodeValue(APPOINTMENT, { who: keyOf(who), isAdmin: false }),
  );
}

export function tellsOfSeat(n: number, author: number, who: number): Message {
  return record(
    n,
    author,
    SEAT_NOTICE,
    encodeValue(SEAT_NOTICE, { message: idOf(0), who: keyOf(who) }),
  );
}

function record(n: number, author: number, type: number, content: Uint8Array): Message {
  const salt = new Uint8Array(SALT_BYTES);
  return { ...messageOf(n, author), body: encodeRecord({ type, salt, content }, proof) };
}
