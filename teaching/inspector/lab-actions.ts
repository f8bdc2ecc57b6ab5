/** The actions that the user can apply to a lab's real peers. */
import { Play, Power, Snowflake, Unplug } from 'lucide-react';
import { texts } from '../i18n/index.ts';
import type { PeerAction, PeerActions } from '../views/diagram/lane-head.tsx';
import type { LabAction } from '../../shared/ipc/inspector.ts';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../shared/trace/timeline.ts';

export function labPeerActions(onAct: (act: LabAction) => void, canPause: boolean): PeerActions {
  let said = 0;
  const act = (what: LabAction) => () => onAct(what);
  const deedsOn = (
    { id: peer, name }: Lane,
    look: PeerSnapshot | undefined,
  ): readonly PeerAction[] => {
    const { acts } = texts;
    if (look === undefined || look.doing === 'gone') {
      const perform = act({ kind: 'start', peer });
      return [{ word: acts.start, label: texts.start(name), icon: Play, perform }];
    }
    const isFrozen = look.doing === 'frozen';
    const isBeyond = look.side > 0;
    const kill: PeerAction = {
      word: acts.crash,
      label: texts.crash(name),
      icon: Power,
      perform: act({ kind: 'kill', peer }),
    };
    const pause: PeerAction = {
      word: isFrozen ? acts.thaw : acts.freeze,
      label: isFrozen ? texts.thaw(name) : texts.freeze(name),
      icon: Snowflake,
      isOn: isFrozen,
      perform: act({ kind: isFrozen ? 'resume' : 'pause', peer }),
    };
    const cross: PeerAction = {
      word: isBeyond ? acts.reconnect : acts.cutOff,
      label: isBeyond ? texts.reconnect(name) : texts.cutOff(name),
      icon: Unplug,
      isOn: isBeyond,
      perform: act({ kind: 'cross', peer }),
    };
    return canPause ? [kill, pause, cross] : [kill, cross];
  };
  return {
    actionsFor: deedsOn,
    say: ({ id: peer }, text) => act({ kind: 'say', peer, text })(),
    proposal: () => {
      said += 1;
      return texts.phrases[(said - 1) % texts.phrases.length] ?? '';
    },
  };
}
