/**
 * The right sidebar, with the tabs “People”, “Lists” and “Under the hood” (protocol status). The first and the last
 * stay mounted, so that switching tabs preserves their state. In touch mode and in a direct chat the last appears only if
 * `showsProtocol` is on, and holds the status panel.
 */
import { Tabs } from '@base-ui/react/tabs';
import { t } from '../../../shared/i18n/texts.ts';
import { useModalFocus } from '../../hooks/use-modal-focus.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { groupTitle } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { GroupOverview } from './group-overview.tsx';
import { OpenLists } from '../lists/open-lists.tsx';
import { PartnerTab } from '../people/partner-tab.tsx';
import { PeopleTab } from '../people/people.tsx';
import { OwnStatus } from '../status/own-status.tsx';
import { ProtocolPanel } from '../status/protocol-panel.tsx';
import { BackButton } from '../../ui/touch/back-button.tsx';
import './details-panel.css';

export function DetailsPanel(props: {
  readonly over: boolean;
  readonly health: GroupHealth | null;
  readonly onClose: () => void;
}) {
  const isTouch = useIsTouch();
  const isScreen = isTouch && props.over;
  const title = useChat(groupTitle);
  const isDirect = useChat(({ status }) => status?.direct !== undefined);
  const isPlain = isTouch || isDirect;
  const hasProtocolTab = useChat(({ app }) => !isPlain || app.settings.showsProtocol);
  const ownStatus = props.health !== null && <OwnStatus health={props.health} />;
  const side = useModalFocus(props.over);
  return (
    <aside
      ref={side}
      tabIndex={-1}
      className="details"
      data-over={props.over}
      aria-label={t.common.details}
    >
      {isScreen && (
        <div className="header details-head">
          <BackButton label={t.touch.back} onClick={props.onClose} />
          <h1 className="header-group header-title">
            <bdi>{isDirect ? title : t.groupInfo.title}</bdi>
          </h1>
        </div>
      )}
      {isTouch && <GroupOverview />}
      <Tabs.Root className="details-root" defaultValue="people">
        <Tabs.List className="tabs" aria-label={t.common.details} activateOnFocus>
          <Tabs.Tab className="tab" value="people">
            {isDirect ? t.direct.partner : t.people.title}
          </Tabs.Tab>
          <Tabs.Tab className="tab" value="lists">
            {t.lists.title}
          </Tabs.Tab>
          {hasProtocolTab && (
            <Tabs.Tab className="tab" value="hood">
              {t.protocolPanel.title}
            </Tabs.Tab>
          )}
        </Tabs.List>
        <Tabs.Panel className="details-body" value="people" keepMounted>
          {isDirect ? <PartnerTab health={props.health} /> : <PeopleTab health={props.health} />}
        </Tabs.Panel>
        <Tabs.Panel className="details-body" value="lists">
          <OpenLists />
        </Tabs.Panel>
        {hasProtocolTab && (
          <Tabs.Panel className="details-body" value="hood" keepMounted>
            {isPlain && ownStatus}
            <ProtocolPanel />
          </Tabs.Panel>
        )}
      </Tabs.Root>
      {!isPlain && ownStatus}
    </aside>
  );
}
