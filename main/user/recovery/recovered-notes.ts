/** Merges the synced values in the notes that the user's earlier devices have sealed for the recovery file. */
import type { MessageId, Seq } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import type { NoteChannel } from '../../peer/note.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { decodeNote } from '../common/note-format.ts';
import { deviceNote } from '../devices/device-note.ts';
import {
  oldDirectNote,
  oldPeopleNotes,
  rowsOfChoices,
  rowsOfDirectNote,
  rowsOfPeopleNote,
} from '../../groups/synced/old-formats.ts';
import * as v from 'valibot';
import type { RecoveryContext, RestoreInProgress } from './recovery-file-store.ts';

interface Cursor {
  /** Names the restore. */
  readonly restore: string;
  /** The final notes before it are applied. */
  readonly from: Seq;
  /** A pending note is read each time. Applying it again would cause the next reconciliation, without end. */
  readonly applied: ReadonlySet<MessageId>;
}

/** Not stored: a note bears being applied again after a restart. */
const cursors = new WeakMap<Peer, Cursor>();

/** The authors are lost, or about to be retired, so the devices' note bus would ignore them. */
export async function applyRecoveredNotes(
  { devices }: RecoveryContext,
  group: ActiveMembership,
  restoring: RestoreInProgress,
): Promise<void> {
  const { origin, peer, status } = group;
  const known = cursors.get(peer);
  const restore = `${restoring.since} ${restoring.secret}`;
  const cursor = known?.restore === restore ? known : undefined;
  const applied = new Set(cursor?.applied);
  const query = { secret: bytesOfHex(restoring.secret), from: cursor?.from ?? 1 };
  const own = devicesOf(personKeyOf(status), status.members);
  const read = async <Content>(
    channel: NoteChannel,
    schema: v.GenericSchema<unknown, Content>,
  ): Promise<Content[]> =>
    (await peer.notes.read(channel, query)).flatMap((note) => {
      const author = own.find(({ key }) => key === note.author && key !== status.key);
      const content = decodeNote(schema, note.content);
      if (author === undefined || content === null || applied.has(note.id)) return [];
      applied.add(note.id);
      return [content];
    });
  const rows = [
    ...(await read('devices', deviceNote)).flatMap((note) => {
      if (note.kind === 'values') return note.values;
      return note.kind === 'state' ? rowsOfChoices(origin, note.choices) : [];
    }),
    ...(await read('direct', oldDirectNote)).flatMap((note) => rowsOfDirectNote(origin, note)),
    ...(await read('people', v.variant('kind', oldPeopleNotes))).flatMap((note) =>
      rowsOfPeopleNote(origin, note),
    ),
  ];
  (await devices.load()).applyRecovered(group, rows);
  cursors.set(peer, { restore, from: status.commit + 1, applied });
}
