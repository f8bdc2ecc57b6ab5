/** The main pane in circle view: the peers and their frames. Pressing a peer offers its actions. */
import { useState } from 'react';
import type { PeerId } from '../../shared/model.ts';
import { PeerSheets } from './phone/peer-sheet.tsx';
import { texts } from '../i18n/index.ts';
import { PeerCircle } from '../views/circle.tsx';
import type { PaneProps } from '../views/stage.tsx';

export function CirclePane(props: PaneProps) {
  const { before, children, actions } = props;
  const [peer, setPeer] = useState<PeerId | null>(null);
  return (
    <main className="stage">
      <div className="diagram-bar">{before}</div>
      <PeerCircle {...props} onPeer={setPeer} />
      <PeerSheets actions={actions} open={peer} onOpen={setPeer} />
      {children}
    </main>
  );
}

/** Switches between the circle view and the space-time diagram of the same run. */
export function ViewPicker(props: {
  readonly isCircleView: boolean;
  readonly onChoose: (isCircleView: boolean) => void;
}) {
  const { isCircleView, onChoose } = props;
  return (
    <nav className="modes" aria-label={texts.parts.all}>
      <button type="button" aria-pressed={isCircleView} onClick={() => onChoose(true)}>
        {texts.parts.peers}
      </button>
      <button type="button" aria-pressed={!isCircleView} onClick={() => onChoose(false)}>
        {texts.parts.diagram}
      </button>
    </nav>
  );
}
