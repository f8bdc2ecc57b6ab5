/** What the notifier needs to know of a group. */
import { t } from '../../../shared/i18n/texts.ts';
import { notificationLevelAt } from '../../../shared/mute.ts';
import { wallNow } from '../../util/clock.ts';
import type { NotifiedGroup } from '../notifier.ts';
import type { GroupSettings } from '../settings/settings-schema.ts';

export function notificationFieldsOf(settings: GroupSettings): NotifiedGroup {
  const { ref, titleSuffix = '' } = settings;
  const title = settings.title + titleSuffix;
  const notificationLevel = notificationLevelAt(settings, wallNow());
  return { group: ref, title: title === '' ? t.common.newGroup : title, notificationLevel };
}
