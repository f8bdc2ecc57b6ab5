/** The bottom sheet with one peer's actions. */
import { MessageSquare } from 'lucide-react';
import { Button } from '../../../renderer/ui/button.tsx';
import type { PeerId } from '../../../shared/model.ts';
import type { PeerSnapshot } from '../../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';
import { type PeerActions, activityText, canPeerSend } from '../../views/diagram/lane-head.tsx';
import { PeerMessageForm } from '../../views/message-form.tsx';
import { usePeerDraft } from '../../views/use-draft.ts';
import { usePlaygroundState } from '../use-view.ts';
import { BottomSheet } from './sheet.tsx';

/** One sheet per peer, so that each keeps its draft; at most one is open. */
export function PeerSheets(props: {
  /** One snapshot per lane, in the same order. */
  readonly snapshots: readonly (PeerSnapshot | undefined)[];
  /** Null in read-only views, which have no sheets. */
  readonly actions: PeerActions | null;
  readonly open: PeerId | null;
  readonly onOpen: (peer: PeerId | null) => void;
}) {
  const { actions, snapshots, open, onOpen } = props;
  const { timeline } = usePlaygroundState();
  if (actions === null) return null;
  return timeline.lanes.map((lane, index) => (
    <PeerSheet
      key={lane.id}
      lane={lane}
      snapshot={snapshots[index]}
      title={`${lane.name} ${activityText(snapshots[index], timeline.nameOf)}`}
      actions={actions}
      isOpen={lane.id === open}
      onClose={() => onOpen(null)}
    />
  ));
}

function PeerSheet(props: {
  readonly lane: Lane;
  readonly snapshot: PeerSnapshot | undefined;
  readonly title: string;
  readonly actions: PeerActions;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}) {
  const { actions, isOpen, lane, snapshot, title, onClose } = props;
  const draft = usePeerDraft(actions.suggestText);
  return (
    <BottomSheet title={title} isOpen={isOpen} onClose={onClose}>
      {draft.text !== null && (
        <PeerMessageForm
          name={lane.name}
          draft={draft}
          canSend={canPeerSend(snapshot)}
          onSay={(text) => {
            actions.say(lane, text);
            onClose();
          }}
        />
      )}
      {draft.text === null && canPeerSend(snapshot) && (
        <Button onClick={draft.begin}>
          <MessageSquare aria-hidden /> {texts.say(lane.name)}
        </Button>
      )}
      {actions.actionsFor(lane, snapshot).map(({ icon: Icon, label, perform }) => (
        <Button
          key={label}
          onClick={() => {
            perform();
            onClose();
          }}
        >
          <Icon aria-hidden /> {label}
        </Button>
      ))}
    </BottomSheet>
  );
}
