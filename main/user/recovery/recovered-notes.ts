/** Has each service read the notes that the user's earlier devices have sealed for the recovery file. */
import type { MessageId, Seq } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { ReadRecovered } from '../common/note-bus.ts';
import { decodeNote } from '../common/note-format.ts';
import type { RecoveryContext, RestoreInProgress } from './recovery-file-store.ts';

interface Cursor {
  readonly restoring: RestoreInProgress;
  /** The final notes before it are applied. */
  readonly from: Seq;
  /** A pending note is read each time. Applying it again would cause the next reconciliation, without end. */
  readonly applied: ReadonlySet<MessageId>;
}

/** Not stored: a note bears being applied again after a restart. */
const cursors = new WeakMap<Peer, Cursor>();

/** The authors are lost, or about to be retired, so the services' own note buses would ignore them. */
export async function applyRecoveredNotes(
  { devices, noteServices }: RecoveryContext,
  group: ActiveMembership,
  restoring: RestoreInProgress,
): Promise<void> {
  const { peer, status } = group;
  const known = cursors.get(peer);
  const cursor = known?.restoring === restoring ? known : undefined;
  const applied = new Set(cursor?.applied);
  const query = { secret: bytesOfHex(restoring.secret), from: cursor?.from ?? 1 };
  const own = devicesOf(personKeyOf(status), status.members);
  const read: ReadRecovered = async (channel, schema) =>
    (await peer.notes.read(channel, query)).flatMap((note) => {
      const author = own.find(({ key }) => key === note.author && key !== status.key);
      const content = decodeNote(schema, note.content);
      if (author === undefined || content === null || applied.has(note.id)) return [];
      applied.add(note.id);
      return { author, content };
    });
  for (const service of [await devices.load(), ...noteServices])
    await service.applyRecovered(group, read);
  cursors.set(peer, { restoring, from: status.commit + 1, applied });
}
