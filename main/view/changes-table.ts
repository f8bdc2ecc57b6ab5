/**
 * The table of edits, link previews, reduced pictures and current reactions. Message rows are not updated in place,
 * because a change may precede its message, and an author may delete an edit.
 */
import type { SqlDatabase } from '#platform/sql';
import type { MessageId, Seq } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { readKey } from '../../shared/protocol/wire/key.ts';
import type { Payload, PayloadOfKind } from '../../shared/record/payload.ts';
import { EDIT, LINK_PREVIEW, REACTION, REDUCED_PICTURE } from '../../shared/record/record-types.ts';
import type { MessageChange } from '../../shared/view/changes.ts';
import type { MessageVersion } from '../../shared/view/query-results.ts';
import {
  AUTHOR,
  typeAndContentOf,
  idBytes,
  idOf,
  keyBytes,
  payloadIn,
  TEXT_ROW,
  textOf,
} from './stored-row.ts';

/** `type` is the record type. A reaction has an emoji; the others have a body. */
export const CHANGES_LAYOUT = `
CREATE TABLE changes (
  seq     INTEGER PRIMARY KEY,
  id      BLOB    NOT NULL UNIQUE,
  message BLOB    NOT NULL,
  author  BLOB    NOT NULL,
  sent_at INTEGER NOT NULL,
  type    INTEGER NOT NULL,
  emoji   TEXT,
  body    BLOB
) STRICT;
CREATE INDEX changes_of ON changes (message, author, type, seq);
`;

/** SQL for the bodies of the last edit and the last link preview of a message in `rows`, each null if there is none. */
export const LAST_BODIES = [EDIT, LINK_PREVIEW]
  .map(
    (type) => `(
  SELECT body FROM changes WHERE message = rows.id AND author = ${AUTHOR} AND type = ${type}
  ORDER BY seq DESC LIMIT 1)`,
  )
  .join(', ');

/** Edits stored per message; the oldest are dropped. */
const VERSIONS_KEPT = 200;

/** The record type of each change with a body, and how many are stored. Only the last link preview or picture is shown. */
const STORED = {
  edit: [EDIT, VERSIONS_KEPT],
  'link-preview': [LINK_PREVIEW, 1],
  'reduced-picture': [REDUCED_PICTURE, 1],
} as const;

/** Reactions per person and message; further ones are ignored. */
const REACTIONS_PER_PERSON_MAX = 40;

/**
 * A message with this many changes ignores further reactions. A malicious member can invent any number of identities,
 * and every read of the message goes through all of its reactions.
 */
const CHANGES_MAX = 2_000;

type ChangeColumns = [
  author: Uint8Array,
  emoji: string | null,
  body: Uint8Array | null,
  seq: number,
];

type StoredEdit = PayloadOfKind<'edit'> & { readonly id: MessageId };

export class ChangesTable {
  readonly #sql: ReturnType<typeof prepare>;

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  add(
    change: Extract<MessageChange, { readonly kind: keyof typeof STORED | 'reaction' }>,
    { body, id, sentAt, seq }: Entry,
  ): void {
    const message = idBytes(change.message);
    const author = keyBytes(change.author);
    const columns = [seq, idBytes(id), message, author, sentAt] as const;
    if (change.kind !== 'reaction') {
      const [type, kept] = STORED[change.kind];
      this.#sql.addVersion.run(...columns, type, typeAndContentOf(body));
      this.#sql.pruneVersions.run(message, author, type, message, author, type, kept);
    } else if (change.isOn) this.#sql.react.run(...columns, change.emoji, message, author, message);
    else this.#sql.deleteReaction.run(message, author, change.emoji);
  }

  /** The effective changes of a message: its reactions, and its author's last edit, link preview and reduced picture. */
  of(id: MessageId, author: Uint8Array): readonly MessageChange[] {
    const message = idBytes(id);
    const key = [message, author];
    const stored = this.#sql.of.all(key, key, key) as ChangeColumns[];
    // An ORDER BY would set up SQLite's sorter for each row that is shown, which costs more than reading the row.
    stored.sort((a, b) => a[3] - b[3]);
    return stored.flatMap((columns) => changeOf(id, columns) ?? []);
  }

  /** The newest edits after a seq, the newest first. */
  editsAfter(after: Seq, limit: number): readonly StoredEdit[] {
    const stored = this.#sql.editsAfter.all(after, limit) as [Uint8Array, Uint8Array][];
    return stored.flatMap(([id, body]) => {
      const edit = payloadIn(body);
      return edit.kind === 'edit' ? { ...edit, id: idOf(id) } : [];
    });
  }

  /** A message's text as of a seq, with its mentions. */
  versionAt(id: MessageId, seq: Seq): Payload | null {
    const body = this.#sql.versionAt.get(seq, idBytes(id)) as Uint8Array | null | undefined;
    return body ? payloadIn(body) : null;
  }

  /** The edit history of a message, oldest first. */
  versions(id: MessageId): readonly MessageVersion[] {
    const message = idBytes(id);
    const stored = this.#sql.versions.all(message, message) as [number, Uint8Array][];
    return stored.map(([sentAt, body]) => ({ sentAt, text: textOf(body) }));
  }

  /** The id of the message that change `id` targets; null unless `author` made that change. */
  messageOf(id: Uint8Array, author: Uint8Array): Uint8Array | null {
    return (this.#sql.messageOf.get(id, author) as Uint8Array | undefined) ?? null;
  }

  remove(id: Uint8Array): void {
    this.#sql.remove.run(id);
  }

  removeAllOf(message: Uint8Array): void {
    this.#sql.removeAllOf.run(message);
  }
}

function changeOf(messageId: MessageId, [by, emoji, body]: ChangeColumns): MessageChange | null {
  const author = readKey(by, 0);
  if (emoji !== null) return { kind: 'reaction', author, message: messageId, emoji, isOn: true };
  const payload = body === null ? null : payloadIn(body);
  const isStored =
    payload?.kind === 'edit' ||
    payload?.kind === 'link-preview' ||
    payload?.kind === 'reduced-picture';
  return isStored ? { ...payload, author } : null;
}

function prepare(db: SqlDatabase) {
  return {
    addVersion: db.prepare(
      'INSERT INTO changes (seq, id, message, author, sent_at, type, body) VALUES (?, ?, ?, ?, ?, ?, ?)',
    ),
    pruneVersions: db.prepare(
      `DELETE FROM changes WHERE message = ? AND author = ? AND type = ? AND seq <= (
         SELECT seq FROM changes WHERE message = ? AND author = ? AND type = ?
         ORDER BY seq DESC LIMIT 1 OFFSET ?)`,
    ),
    react: db.prepare(
      `INSERT INTO changes (seq, id, message, author, sent_at, type, emoji)
       SELECT ?, ?, ?, ?, ?, ${REACTION}, ?
       WHERE ${REACTIONS_PER_PERSON_MAX} > (
         SELECT count(*) FROM changes WHERE message = ? AND author = ? AND type = ${REACTION})
       AND ${CHANGES_MAX} > (
         SELECT count(*) FROM (SELECT 1 FROM changes WHERE message = ? LIMIT ${CHANGES_MAX}))`,
    ),
    deleteReaction: db.prepare(
      'DELETE FROM changes WHERE message = ? AND author = ? AND emoji = ?',
    ),
    of: db
      .prepare(
        `SELECT author, emoji, body, seq FROM changes WHERE message = ? AND (type = ${REACTION}
         OR (type = ${REDUCED_PICTURE} AND author = ?) OR seq IN (
           (SELECT max(seq) FROM changes WHERE message = ? AND author = ? AND type = ${EDIT}),
           (SELECT max(seq) FROM changes WHERE message = ? AND author = ? AND type = ${LINK_PREVIEW})))`,
      )
      .raw(),
    versions: db
      .prepare(
        `SELECT sent_at, body FROM rows WHERE id = ? AND kind = ${TEXT_ROW} UNION ALL
         SELECT * FROM (
           SELECT changes.sent_at, changes.body FROM changes JOIN rows ON rows.id = message
           WHERE message = ? AND changes.author = ${AUTHOR} AND type = ${EDIT} ORDER BY changes.seq)`,
      )
      .raw(),
    editsAfter: db
      .prepare(
        `SELECT id, body FROM changes WHERE seq > ? AND type = ${EDIT} ORDER BY seq DESC LIMIT ?`,
      )
      .raw(),
    versionAt: db
      .prepare(
        `SELECT coalesce((
           SELECT body FROM changes WHERE message = rows.id AND author = ${AUTHOR} AND type = ${EDIT} AND seq <= ?
           ORDER BY seq DESC LIMIT 1), body) FROM rows WHERE id = ?`,
      )
      .pluck(),
    messageOf: db.prepare('SELECT message FROM changes WHERE id = ? AND author = ?').pluck(),
    remove: db.prepare('DELETE FROM changes WHERE id = ?'),
    removeAllOf: db.prepare('DELETE FROM changes WHERE message = ?'),
  };
}
