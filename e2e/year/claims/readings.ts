/** What a person takes from a window, through the renderer's own selectors. */
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { type Delivery, deliveryOf } from '../../../renderer/store/conversation/delivery.ts';
import type { ShownMessage } from '../../../renderer/store/conversation/rows.ts';
import { describeGroupHealth } from '../../../renderer/store/group-health.ts';
import { describeLeader, describeQuorum } from '../../../renderer/store/role.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerId } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export interface PanelReading {
  readonly hasQuorum: boolean;
  readonly leader: PeerId | null;
  readonly isElecting: boolean;
  readonly words: string;
}

export interface Readings {
  readonly tickOf: (screen: ChatState, row: ShownMessage) => Delivery['kind'] | undefined;
  readonly panelOf: (status: PeerStatus) => PanelReading;
}

export const READINGS: Readings = {
  tickOf: (screen, row) => deliveryOf(screen, row)?.kind,
  panelOf(status) {
    const [quorum, { headline }] = [describeQuorum(status), describeGroupHealth(status)];
    return {
      hasQuorum: quorum.startsWith(t.status.quorum(true)),
      leader: status.leader,
      isElecting: headline === t.health.electing,
      words: `Quorum: ${quorum} · Leader: ${describeLeader(status)} · ${headline}`,
    };
  },
};
