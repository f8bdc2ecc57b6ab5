/**
 * Forwards a file message to another group by copying the blob locally. Members download the file in the target group even if they have it
 * in another group. If blobs were shared across groups, a member who knows a digest could obtain the file by naming that digest.
 */
import { t } from '../../shared/i18n/texts.ts';
import { type ResponseTo, type Args, REQUESTS } from '../../shared/ipc/requests.ts';
import type { GroupManager } from '../groups/group-manager.ts';

export async function forwardFile(
  manager: Pick<GroupManager, 'get'>,
  { from, message, text, to }: Args<'forwardFile'>,
): Promise<ResponseTo<'forwardFile'>> {
  const source = manager.get(from)?.openGroup ?? null;
  const session = manager.get(to);
  const target = session?.closing.isClosed === false ? session.openGroup : null;
  if (source === null || target === null) return REQUESTS.forwardFile.fallback(t.errors.notOpen);
  const attachment = await source.queries.fileOf(message);
  const file = source.files.completeFile(message);
  if (attachment === null || file === null) return REQUESTS.forwardFile.fallback(t.files.notHere);
  return target.files.forward(attachment, file, text);
}
