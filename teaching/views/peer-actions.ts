/** The faults that the user can inject into a peer, simulated or real, and the actions that end them. */
import { Play, Power, Snowflake, Unplug } from 'lucide-react';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import { texts } from '../i18n/index.ts';
import type { PeerAction } from './diagram/lane-head.tsx';

/** The actions that fit the peer's state. `cross` moves it to the other side of the network partition. */
export function peerActionsFor(
  name: string,
  snapshot: PeerSnapshot | undefined,
  act: (kind: 'start' | 'kill' | 'pause' | 'resume' | 'cross') => void,
  canPause = true,
): readonly PeerAction[] {
  const { acts } = texts;
  if (snapshot === undefined || snapshot.doing === 'gone') {
    const perform = (): void => act('start');
    return [{ word: acts.start, label: texts.start(name), icon: Play, perform }];
  }
  const isFrozen = snapshot.doing === 'frozen';
  const isPartitioned = snapshot.side > 0;
  const kill: PeerAction = {
    word: acts.crash,
    label: texts.crash(name),
    icon: Power,
    perform: () => act('kill'),
  };
  const pause: PeerAction = {
    word: isFrozen ? acts.thaw : acts.freeze,
    label: isFrozen ? texts.thaw(name) : texts.freeze(name),
    icon: Snowflake,
    isOn: isFrozen,
    perform: () => act(isFrozen ? 'resume' : 'pause'),
  };
  const cross: PeerAction = {
    word: isPartitioned ? acts.reconnect : acts.cutOff,
    label: isPartitioned ? texts.reconnect(name) : texts.cutOff(name),
    icon: Unplug,
    isOn: isPartitioned,
    perform: () => act('cross'),
  };
  return canPause ? [kill, pause, cross] : [kill, cross];
}
