/** The actions that the user can apply to a simulated peer. */
import type { PeerActions } from '../views/peer-actions.ts';
import { session } from './page-session.ts';
import { texts } from '../i18n/index.ts';
import { crash } from './tour.ts';

export const simulatedPeerActions: PeerActions = {
  act: ({ peer, ...action }) => {
    if (action.kind === 'cross') session.moveAcross(peer);
    else if (action.kind === 'kill') session.act(crash(peer - 1));
    else if (action.kind === 'say') session.act({ kind: 'say', host: peer - 1, text: action.text });
    else session.act({ kind: action.kind, host: peer - 1 });
  },
  setCut: (a, b, isCut) =>
    session.act({ kind: isCut ? 'cut' : 'mend', a: Math.min(a, b) - 1, b: Math.max(a, b) - 1 }),
  canPause: true,
  suggestText: () => {
    const { acts } = session.store.getState().run;
    const said = acts.filter(({ act }) => act.kind === 'say').length;
    return texts.phrases[said % texts.phrases.length] ?? '';
  },
};
