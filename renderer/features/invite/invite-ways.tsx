/** The tabs of the invite dialog, one for each way to join. */
import { Tabs } from '@base-ui/react/tabs';
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { InviteReach } from '../../../shared/ipc/contract.ts';
import { useChat } from '../../store/store-context.tsx';

export type InviteWay = keyof typeof t.invite.ways;

export function InviteWays(props: {
  readonly reach: InviteReach | null;
  readonly way: InviteWay;
  readonly onWay: (way: InviteWay) => void;
  /** They stay mounted, because the QR code's panel starts the page server. */
  readonly panels: Readonly<Record<InviteWay, ReactNode>>;
}) {
  const ways: readonly InviteWay[] =
    props.reach === 'here' ? ['link', 'phones', 'address', 'nearby'] : ['link', 'address'];
  // “Here with me” makes the group discoverable, which the user must see without opening that tab.
  const isAdvertised = useChat(({ app }) =>
    app.nearby.advertised.some(({ group }) => group === app.selected),
  );
  return (
    <Tabs.Root className="invite-ways" value={props.way} onValueChange={props.onWay}>
      <Tabs.List className="dialog-tabs" aria-label={t.invite.how} activateOnFocus>
        {ways.map((way) => (
          <Tabs.Tab key={way} className="tab" value={way}>
            {way === 'nearby' && isAdvertised ? t.invite.visibleNearby : t.invite.ways[way]}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      {ways.map((way) => (
        <Tabs.Panel key={way} className="invite-way" value={way} keepMounted>
          {props.panels[way]}
        </Tabs.Panel>
      ))}
    </Tabs.Root>
  );
}
