/**
 * Forwards a file message to another group by copying the blob locally. Members download the file in the target group even if they have it
 * in another group. If blobs were shared across groups, a member who knows a digest could obtain the file by naming that digest.
 */
import { t } from '../../shared/i18n/texts.ts';
import { type ResponseTo, type Args, REQUESTS } from '../../shared/ipc/requests.ts';
import { ok } from '../../shared/util/result.ts';
import type { GroupManager } from '../groups/group-manager.ts';

export async function forwardFile(
  manager: Pick<GroupManager, 'get'>,
  { from, group, message, tap, text }: Args<'forwardFile'>,
): Promise<ResponseTo<'forwardFile'>> {
  const notOpen = REQUESTS.forwardFile.fallback(t.errors.notOpen);
  const session = manager.get(group);
  const target = session?.closing.isClosed === false ? session.openGroup : null;
  if (target === null) return notOpen;
  // A repeated tap succeeds even if the original is gone by now.
  const sent = await target.files.findSentFile({ tap });
  if (sent !== null) return ok(sent);
  const origin = manager.get(from);
  await origin?.opener.afterOpening(() => undefined);
  const source = origin?.openGroup ?? null;
  if (source === null) return notOpen;
  // The second waits until the states of the files are loaded.
  const [attachment] = await Promise.all([
    source.queries.fileOf(message),
    source.files.getFile({ message }),
  ]);
  const file = source.files.completeFile(message);
  if (attachment === null || file === null) return REQUESTS.forwardFile.fallback(t.files.notHere);
  return target.files.forward(attachment, file, { tap, text });
}
