/** The tabs beside the diagram: narrative, elections, message journeys and connections. */
import './side-tabs.css';
import { Tabs } from '@base-ui/react/tabs';
import { useEffect, useState } from 'react';
import type { MessageId } from '../../shared/model.ts';
import { lastStop } from '../../shared/trace/timeline.ts';
import { teachingLanguage, texts } from '../i18n/index.ts';
import { ElectionsPanel } from './elections.tsx';
import { JourneysPanel } from './journeys.tsx';
import { type SetConnectionCondition, ConnectionsPanel } from './connections.tsx';
import { NarrativePanel } from './narrative.tsx';
import { DisksPanel } from './program/disks.tsx';
import type { SetCut } from './peer-actions.ts';
import type { TimelineProps } from './timeline-props.ts';

const TABS = ['story', 'elections', 'ways', 'links'] as const;
/** The other tabs explain Lockstep's protocol. */
const PROGRAM_TABS = ['story', 'disks'] as const;

type Tab = (typeof TABS | typeof PROGRAM_TABS)[number];

export function SideTabs(
  props: TimelineProps & {
    readonly onGo: (at: number) => void;
    readonly treat?: SetConnectionCondition;
    readonly setCut?: SetCut | undefined;
    /** The message whose journey to show. */
    readonly message?: MessageId | null;
  },
) {
  const { at, message = null, onGo, setCut, timeline, since, treat = null } = props;
  const [wanted, setTab] = useState<Tab>('story');
  const tabs: readonly Tab[] = timeline.isProgram ? PROGRAM_TABS : TABS;
  const tab = tabs.includes(wanted) ? wanted : 'story';
  const [chosen, setChosen] = useState<MessageId | null>(null);
  useEffect(() => {
    if (message === null) return;
    setChosen(message);
    setTab('ways');
  }, [message]);
  const timelineProps = { timeline, since, at, onGo };
  return (
    <Tabs.Root className="side-tabs" value={tab} onValueChange={setTab}>
      <Tabs.List className="side-tabs-list" aria-label={texts.side} activateOnFocus>
        {tabs.map((name) => (
          <Tabs.Tab key={name} className="tab side-tab" value={name}>
            {name === 'disks' ? texts.program.disks : texts.tabs[name]}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      <Tabs.Panel className="side-panel" value="story" tabIndex={-1}>
        <NarrativePanel key={teachingLanguage} {...timelineProps} at={lastStop(timeline, at)} />
      </Tabs.Panel>
      <Tabs.Panel className="side-panel side-panel-padded" value="elections">
        <ElectionsPanel {...timelineProps} />
      </Tabs.Panel>
      <Tabs.Panel className="side-panel side-panel-padded" value="ways">
        <JourneysPanel {...timelineProps} chosen={chosen} onChoose={setChosen} />
      </Tabs.Panel>
      <Tabs.Panel className="side-panel side-panel-padded" value="links">
        <ConnectionsPanel timeline={timeline} at={at} treat={treat} setCut={setCut} />
      </Tabs.Panel>
      <Tabs.Panel className="side-panel side-panel-padded" value="disks">
        <DisksPanel {...timelineProps} at={lastStop(timeline, at)} />
      </Tabs.Panel>
    </Tabs.Root>
  );
}
