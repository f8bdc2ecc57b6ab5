/** The actions that the user can apply to a simulated peer. */
import { peerActionsFor } from '../views/peer-actions.ts';
import type { PlaygroundSession } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { crash } from './tour.ts';
import type { PeerActions } from '../views/diagram/lane-head.tsx';

export function simulatedPeerActions(session: PlaygroundSession): PeerActions {
  return {
    actionsFor: ({ id, name }, snapshot) =>
      peerActionsFor(name, snapshot, (kind) => {
        if (kind === 'cross') session.moveAcross(id);
        else session.act(kind === 'kill' ? crash(id - 1) : { kind, host: id - 1 });
      }),
    say: ({ id }, text) => session.act({ kind: 'say', host: id - 1, text }),
    suggestText: () => {
      const { acts } = session.store.getState().run;
      const said = acts.filter(({ act }) => act.kind === 'say').length;
      return texts.phrases[said % texts.phrases.length] ?? '';
    },
  };
}
