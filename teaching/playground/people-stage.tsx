/** The main pane in circle view: the peers and their frames. Pressing a peer offers its actions. */
import { type ReactNode, useState } from 'react';
import type { PeerId } from '../../shared/model.ts';
import { PeerSheets } from './phone/peer-sheet.tsx';
import { texts } from '../i18n/index.ts';
import { PeerCircle, type PeerCircleProps } from '../views/circle.tsx';
import type { PeerActions } from '../views/diagram/lane-head.tsx';

export function CirclePane(
  props: Omit<PeerCircleProps, 'onPeer'> & {
    readonly actions: PeerActions | null;
    readonly before: ReactNode;
    readonly children: ReactNode;
  },
) {
  const { before, children, actions, ...seen } = props;
  const { snapshots, nameOf, timeline } = seen;
  const [peer, setPeer] = useState<PeerId | null>(null);
  return (
    <main className="stage">
      <div className="diagram-bar">{before}</div>
      <PeerCircle {...seen} onPeer={setPeer} />
      {actions !== null && (
        <PeerSheets
          lanes={timeline.lanes}
          snapshots={snapshots}
          actions={actions}
          nameOf={nameOf}
          open={peer}
          onClose={() => setPeer(null)}
        />
      )}
      {children}
    </main>
  );
}

/** Switches between the circle view and the space-time diagram of the same run. */
export function ViewPicker(props: {
  readonly isPeople: boolean;
  readonly onChoose: (isPeople: boolean) => void;
}) {
  const { isPeople, onChoose } = props;
  return (
    <nav className="modes" aria-label={texts.parts.all}>
      <button type="button" aria-pressed={isPeople} onClick={() => onChoose(true)}>
        {texts.parts.peers}
      </button>
      <button type="button" aria-pressed={!isPeople} onClick={() => onChoose(false)}>
        {texts.parts.diagram}
      </button>
    </nav>
  );
}
