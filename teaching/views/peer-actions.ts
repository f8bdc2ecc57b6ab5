/** The faults that the user can inject into a peer, simulated or real, and the actions that end them. */
import { type LucideIcon, Play, Power, Snowflake, Unplug } from 'lucide-react';
import type { LabAction } from '../../shared/ipc/inspector.ts';
import type { PeerId } from '../../shared/model.ts';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';

/** Cuts the link between two peers in both directions, or mends it. */
export type SetCut = (a: PeerId, b: PeerId, isCut: boolean) => void;

/** Carries out the user's actions on a view's peers. */
export interface PeerActions {
  readonly act: (action: Extract<LabAction, { peer: PeerId }>) => void;
  /** Absent in the lab, whose connections panel has more conditions. */
  readonly setCut?: SetCut;
  readonly canPause: boolean;
  /** A suggested text for the next message. */
  readonly suggestText: () => string;
}

/** The button for one action. */
export interface PeerAction {
  /** Shared by an action and the one that ends it, so that their button keeps the focus. */
  readonly key: string;
  readonly word: string;
  readonly label: string;
  readonly icon: LucideIcon;
  readonly isOn?: boolean;
  readonly perform: () => void;
}

/** The actions that fit the peer's state. `cross` moves it to the other side of the network partition. */
export function peerActionsFor(
  { id: peer, name }: Lane,
  snapshot: PeerSnapshot | undefined,
  { act, canPause }: PeerActions,
): readonly PeerAction[] {
  const { acts } = texts;
  if (snapshot === undefined || snapshot.doing === 'gone') {
    const perform = (): void => act({ kind: 'start', peer });
    return [{ key: 'power', word: acts.start, label: texts.start(name), icon: Play, perform }];
  }
  const isFrozen = snapshot.doing === 'frozen';
  const isPartitioned = snapshot.side > 0;
  const kill: PeerAction = {
    key: 'power',
    word: acts.crash,
    label: texts.crash(name),
    icon: Power,
    perform: () => act({ kind: 'kill', peer }),
  };
  const pause: PeerAction = {
    key: 'pause',
    word: isFrozen ? acts.thaw : acts.freeze,
    label: isFrozen ? texts.thaw(name) : texts.freeze(name),
    icon: Snowflake,
    isOn: isFrozen,
    perform: () => act({ kind: isFrozen ? 'resume' : 'pause', peer }),
  };
  const cross: PeerAction = {
    key: 'cross',
    word: isPartitioned ? acts.reconnect : acts.cutOff,
    label: isPartitioned ? texts.reconnect(name) : texts.cutOff(name),
    icon: Unplug,
    isOn: isPartitioned,
    perform: () => act({ kind: 'cross', peer }),
  };
  return canPause ? [kill, pause, cross] : [kill, cross];
}
