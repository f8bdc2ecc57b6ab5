/** The top of a group's info in touch mode, above its members: picture, name, description, media and coming events. */
import { Images, Settings2 } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';
import { ListLinks, useOpenLists } from '../lists/open-lists.tsx';
import { GroupPortrait } from '../group-info/avatars.tsx';

export function GroupOverview() {
  const { run } = useActions();
  const group = useChat(({ app }) => selectedGroup(app));
  const events = useOpenLists().open.filter(({ list }) => list.event !== undefined);
  if (group === undefined || group.isDirect === true) return null;
  return (
    <div className="group-overview">
      <GroupPortrait group={group}>
        {group.description !== undefined && (
          <PreviewLine className="info-small" text={group.description} />
        )}
      </GroupPortrait>
      <div>
        <ListButton Icon={Images} label={t.gallery.title} onClick={() => run('gallery')} />
        <ListButton
          Icon={Settings2}
          label={t.groupInfo.settings}
          onClick={() => run('group-info')}
        />
      </div>
      {events.length > 0 && (
        <>
          <h2 className="section-title">{t.groupInfo.events}</h2>
          <ListLinks lists={events} />
        </>
      )}
    </div>
  );
}
