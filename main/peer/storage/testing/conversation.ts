/** Authors of signed records, and logs built from them, for tests of stored messages. */
import type { MessageId, PeerKey } from '../../../../shared/model.ts';
import type { WriteOp } from '../../../../shared/protocol/ready.ts';
import type { Entry, Message, UnhashedEntry } from '../../../../shared/protocol/types.ts';
import { groupHash } from '../../../../shared/protocol/wire/codec.ts';
import { type Identity, sha256 } from '../../keys/identity.ts';
import { RecordWriter } from '../../record/record-writer.ts';
import { chainHash } from '../../record/verification.ts';
import type { LogDatabase } from '../database.ts';
import { packOps } from '../write-codec.ts';

/** The timestamp of all messages, milliseconds since 1970. */
const SENT_AT = 1_800_000_000_000;

/** Writes a chain of signed messages. */
export class Author {
  readonly key: PeerKey;
  readonly #writer: RecordWriter;
  #last: MessageId | null;

  /** `name`: the author to claim, if not its own; `last`: the previous message. */
  constructor(
    origin: Uint8Array,
    identity: Identity,
    { name = identity.publicKey, last = null }: { name?: PeerKey; last?: MessageId | null } = {},
  ) {
    this.key = name;
    this.#writer = new RecordWriter(origin, { ...identity, publicKey: name }, last);
    this.#last = last;
  }

  write(type: number, content: Uint8Array): Message {
    const [made] = this.#writer.write([{ sentAt: SENT_AT, type, content }]);
    if (made === undefined) throw new Error('one request makes one record');
    const { id, sentAt, body } = made;
    const after = this.#last;
    this.#last = id;
    return { id, author: this.key, after, sentAt, body };
  }
}

/** A log with these entries, from 1 on; those without a kind are messages. */
export function logOf(
  origin: Uint8Array,
  contents: readonly (Message & Partial<Pick<Entry, 'kind' | 'epoch'>>)[],
): Entry[] {
  let hash = groupHash(sha256, origin);
  return contents.map((content, i) => {
    const place = { seq: i + 1, epoch: { number: 1, leader: 1 }, kind: 'message' } as const;
    const unhashed: UnhashedEntry = { ...place, ...content };
    hash = chainHash(hash, unhashed);
    return { ...unhashed, hash };
  });
}

/** Stores operations of the core in one transaction. */
export function store(db: LogDatabase, ...ops: readonly WriteOp[]): void {
  const error = db.transaction(() => db.apply(packOps(ops)));
  if (error !== null) throw new Error(error.message);
}
