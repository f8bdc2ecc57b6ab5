/**
 * Bulk insert of packed messages (write-codec.ts). SQLite slices the columns out of one BLOB with `substr`, and gets
 * only numbers per row: allocating a buffer per column would cost as much as storing it.
 */
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import { HASH_BYTES } from '../../../shared/protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';
import { type PackedSpan, endOf, FIXED_BYTES } from './write-codec.ts';

/** Rows per INSERT; larger batches are no faster. */
const ROWS_AT_ONCE = 32;

/** SQL for `length` bytes at `offset` from the start of a packed message. `column1` to `column4` hold its `MessageSpan`. */
function packedBytes(offset: string | number, length: string | number): string {
  return `substr(@bytes, column1 - @before + ${offset}, ${length})`;
}

/** The columns of a message, in SQL. */
export const PACKED = {
  id: packedBytes(0, UUID_BYTES),
  after: `CASE WHEN column2 THEN ${packedBytes(UUID_BYTES + 1, UUID_BYTES)} END`,
  author: packedBytes(`column2 + ${UUID_BYTES + 1}`, KEY_BYTES),
  sent_at: 'column3',
  body: packedBytes(`column2 + ${FIXED_BYTES}`, 'column4'),
};

/** The hash of an entry, in SQL. It precedes the entry's message. */
export const PACKED_HASH = packedBytes(-HASH_BYTES, HASH_BYTES);

/** `(?, ?), (?, ?)`: the values of `rows` rows. */
export function placeholders(columns: number, rows: number): string {
  const row = `(${Array<string>(columns).fill('?').join(', ')})`;
  return Array<string>(rows).fill(row).join(', ');
}

/** A rejected row leaves the earlier rows in the table, so the caller must roll back its transaction. */
export class PackedInsert<Span extends PackedSpan> {
  readonly #width: number;
  readonly #insertOne: SqlStatement;
  readonly #insertMany: SqlStatement;

  /** `columns`: the SQL expression for each column, over the first `width` numbers of a span and the parameters that all rows share. */
  constructor(
    db: SqlDatabase,
    into: { table: string; width: number; columns: Readonly<Record<string, string>> },
  ) {
    const { columns, table, width } = into;
    const insert = (rows: number): SqlStatement =>
      db.prepare(
        `INSERT OR FAIL INTO ${table} (${Object.keys(columns).join()})
         SELECT ${Object.values(columns).join()} FROM (VALUES ${placeholders(width, rows)})`,
      );
    this.#width = width;
    this.#insertOne = insert(1);
    this.#insertMany = insert(ROWS_AT_ONCE);
  }

  /** `spans` must be in ascending order of offset. */
  run(
    packed: Uint8Array,
    spans: readonly Span[],
    shared: Readonly<Record<string, number>> = {},
  ): void {
    for (let at = 0; at < spans.length;) {
      const count = spans.length - at >= ROWS_AT_ONCE ? ROWS_AT_ONCE : 1;
      const from = Math.max(0, (spans[at] as Span)[0] - HASH_BYTES);
      const bytes = packed.subarray(from, endOf(spans[at + count - 1] as Span));
      const numbers: number[] = [];
      for (const end = at + count; at < end; at++) {
        const span = spans[at] as Span;
        for (let i = 0; i < this.#width; i++) numbers.push(span[i] as number);
      }
      // SQL counts bytes from 1.
      (count === 1 ? this.#insertOne : this.#insertMany).run(...numbers, {
        bytes,
        before: from - 1,
        ...shared,
      });
    }
  }
}
