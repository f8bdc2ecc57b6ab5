/** What a person takes from a window, through the renderer's own selectors. */
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { type Delivery, deliveryOf } from '../../../renderer/store/conversation/delivery.ts';
import type { ShownMessage } from '../../../renderer/store/conversation/rows.ts';
import { type PanelState, panelStateOf } from '../../../renderer/store/panel-state.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export interface Readings {
  readonly tickOf: (screen: ChatState, row: ShownMessage) => Delivery['kind'] | undefined;
  readonly panelOf: (status: PeerStatus) => PanelState;
}

export const READINGS: Readings = {
  tickOf: (screen, row) => deliveryOf(screen, row)?.kind,
  panelOf: panelStateOf,
};
