/** The actions that the user can apply to a simulated peer. */
import { Play, Power, Snowflake, Unplug } from 'lucide-react';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../shared/trace/timeline.ts';
import type { PlaygroundSession } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { crash } from './tour.ts';
import type { PeerAction, PeerActions } from '../views/diagram/lane-head.tsx';

export function simulatedPeerActions(session: PlaygroundSession): PeerActions {
  return {
    actionsFor: (lane, look) => deedsOn(session, lane, look),
    say: ({ id }, text) => session.act({ kind: 'say', host: id - 1, text }),
    proposal: () => {
      const { acts } = session.store.getState().run;
      const said = acts.filter(({ act }) => act.kind === 'say').length;
      return texts.phrases[said % texts.phrases.length] ?? '';
    },
  };
}

function deedsOn(
  session: PlaygroundSession,
  { id, name }: Lane,
  look: PeerSnapshot | undefined,
): readonly PeerAction[] {
  const { acts } = texts;
  const host = id - 1;
  if (look === undefined || look.doing === 'gone') {
    return [
      {
        word: acts.start,
        label: texts.start(name),
        icon: Play,
        perform: () => session.act({ kind: 'start', host }),
      },
    ];
  }
  const isFrozen = look.doing === 'frozen';
  const isBeyond = look.side > 0;
  return [
    {
      word: acts.crash,
      label: texts.crash(name),
      icon: Power,
      perform: () => session.act(crash(host)),
    },
    {
      word: isFrozen ? acts.thaw : acts.freeze,
      label: isFrozen ? texts.thaw(name) : texts.freeze(name),
      icon: Snowflake,
      isOn: isFrozen,
      perform: () => session.act({ kind: isFrozen ? 'resume' : 'pause', host }),
    },
    {
      word: isBeyond ? acts.reconnect : acts.cutOff,
      label: isBeyond ? texts.reconnect(name) : texts.cutOff(name),
      icon: Unplug,
      isOn: isBeyond,
      perform: () => session.moveAcross(id),
    },
  ];
}
