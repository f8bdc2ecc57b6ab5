/** Faults of one group: a corrupt database, a falsified log, and a bug. */
import { closeSync, openSync, statSync, writeSync } from 'node:fs';
import { chainHash } from '../../main/peer/record/verification.ts';
import type { EntryKind } from '../../shared/protocol/types.ts';
import { readUuid } from '../../shared/protocol/wire/uuid.ts';
import { unsignedText } from '../../shared/record/testing/unsigned.ts';
import { openStoredRows } from '../stored-rows.ts';
import { PROVOKED_BUG } from './electron-app.ts';

export const POISON = 'A message that sets off a bug';

/** A script that throws once, when a conversation first keeps {@link POISON} among its pending messages. */
export const PLANT_BUG = `{
  const { set } = Map.prototype;
  Map.prototype.set = function (key, value) {
    if (value?.payload?.text !== '${POISON}') return set.call(this, key, value);
    Map.prototype.set = set;
    throw new Error('${PROVOKED_BUG}');
  };
  null;
}`;

/** Overwrites everything after the first page of a database. */
export function corruptDatabaseFile(path: string): void {
  const { size } = statSync(path);
  const file = openSync(path, 'r+');
  const noise = Buffer.alloc(1024, 0x5a);
  for (let at = 4096; at < size; at += noise.length) writeSync(file, noise, 0, noise.length, at);
  closeSync(file);
}

const KINDS: readonly EntryKind[] = ['message', 'voters', 'leader'];

interface StoredEntry {
  readonly seq: number;
  readonly epoch_number: number;
  readonly epoch_leader: number;
  readonly kind: number;
  readonly id: Buffer;
  readonly author: Buffer;
  readonly after: Buffer | null;
  readonly sent_at: number;
  readonly body: Buffer;
  readonly hash: Buffer;
}

/** Changes the text of the message at `from`, and recomputes the hash chain from there. */
export function falsify(folder: string, from: number, text: string): void {
  const db = openStoredRows(folder);
  const triggers = db
    .prepare(
      "SELECT sql FROM sqlite_master WHERE name IN ('log_keeps_entries', 'log_keeps_bodies')",
    )
    .pluck()
    .all() as string[];
  db.exec('DROP TRIGGER log_keeps_entries; DROP TRIGGER log_keeps_bodies');
  db.prepare('UPDATE log SET body = ? WHERE seq = ?').run(unsignedText(Buffer.from(text)), from);
  const before = db.prepare('SELECT hash FROM log WHERE seq = ?').pluck();
  const entries = db.prepare('SELECT * FROM log WHERE seq >= ? ORDER BY seq').all(from);
  for (const entry of entries as readonly StoredEntry[]) {
    const hash = chainHash(before.get(entry.seq - 1) as Buffer, {
      seq: entry.seq,
      epoch: { number: entry.epoch_number, leader: entry.epoch_leader },
      kind: KINDS[entry.kind] ?? 'message',
      id: readUuid(entry.id, 0) ?? '',
      author: entry.author.toString('hex'),
      after: entry.after === null ? null : readUuid(entry.after, 0),
      sentAt: entry.sent_at,
      body: entry.body,
    });
    db.prepare('UPDATE log SET hash = ? WHERE seq = ?').run(hash, entry.seq);
  }
  for (const trigger of triggers) db.exec(trigger);
  db.close();
}
