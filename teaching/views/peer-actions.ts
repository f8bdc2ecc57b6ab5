/** The faults that the user can inject into a peer, simulated or real, and the actions that end them. */
import { Play, Power, Snowflake, Unplug } from 'lucide-react';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import { texts } from '../i18n/index.ts';
import type { PeerAction } from './diagram/lane-head.tsx';

/** The actions that fit the peer's state. `cross` moves it to the other side of the network partition. */
export function peerActionsFor(
  name: string,
  look: PeerSnapshot | undefined,
  act: (kind: 'start' | 'kill' | 'pause' | 'resume' | 'cross') => void,
  canPause = true,
): readonly PeerAction[] {
  const { acts } = texts;
  if (look === undefined || look.doing === 'gone') {
    const perform = (): void => act('start');
    return [{ word: acts.start, label: texts.start(name), icon: Play, perform }];
  }
  const isFrozen = look.doing === 'frozen';
  const isBeyond = look.side > 0;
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
    word: isBeyond ? acts.reconnect : acts.cutOff,
    label: isBeyond ? texts.reconnect(name) : texts.cutOff(name),
    icon: Unplug,
    isOn: isBeyond,
    perform: () => act('cross'),
  };
  return canPause ? [kill, pause, cross] : [kill, cross];
}
