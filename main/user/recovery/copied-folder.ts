/** Turns a copied data folder into a new device of the user, after an id conflict with the original. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { rekeyFolder } from '../../peer/data-folder/rekey.ts';
import { rejectionText, notReady } from '../../groups/error-text.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';

export async function rekeyCopy(
  session: GroupSession,
  settingsStore: Pick<SettingsStore, 'folderOf' | 'saveGroup'>,
): Promise<Result<null, PeerError>> {
  const { lastStatus: last, phase, ref, settings: stored } = session;
  const isCopy = phase.kind === 'ended' && phase.error?.code === 'ID_IN_USE';
  if (!isCopy || stored === null || last === null) return notReady(t.errors.notOpen);
  await session.opener.stopPeer();
  const id = await rekeyFolder(settingsStore.folderOf(ref), personKeyOf(last));
  if (!id.ok) return notReady(rejectionText(id.error));
  settingsStore.saveGroup({ ...stored, id: id.value });
  return ok(null);
}
