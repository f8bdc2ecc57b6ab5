/** The actions that the user can apply to a lab's real peers. */
import { texts } from '../i18n/index.ts';
import type { PeerActions } from '../views/diagram/lane-head.tsx';
import type { LabAction } from '../../shared/ipc/inspector.ts';
import { peerActionsFor } from '../views/peer-actions.ts';

export function labPeerActions(onAct: (act: LabAction) => void, canPause: boolean): PeerActions {
  let said = 0;
  return {
    actionsFor: ({ id: peer, name }, snapshot) =>
      peerActionsFor(name, snapshot, (kind) => onAct({ kind, peer }), canPause),
    say: ({ id: peer }, text) => onAct({ kind: 'say', peer, text }),
    suggestText: () => texts.phrases[said++ % texts.phrases.length] ?? '',
  };
}
