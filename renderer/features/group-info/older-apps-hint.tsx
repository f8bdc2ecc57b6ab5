/** Names the members whose app is too old to show pins, the group description and avatar pictures. */
import { FEATURE } from '../../../shared/features.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { namesWithOlderApps } from '../../store/group-info.ts';
import { useChat } from '../../store/store-context.tsx';

export function OlderAppsHint() {
  const status = useChat((state) => state.status);
  const names = namesWithOlderApps(status, FEATURE.groupInfo);
  return names.length === 0 ? null : <p className="dialog-note">{t.groupInfo.olderApps(names)}</p>;
}
