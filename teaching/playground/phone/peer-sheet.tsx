/** The bottom sheet with one peer's actions. */
import { MessageSquare } from 'lucide-react';
import { Button } from '../../../renderer/ui/button.tsx';
import type { PeerId } from '../../../shared/model.ts';
import { type Lane, snapshotAt } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';
import { activityText, canPeerSend } from '../../views/diagram/lane-head.tsx';
import { LinkButtons } from '../../views/link-buttons.tsx';
import { PeerMessageForm } from '../../views/message-form.tsx';
import { type PeerActions, peerActionsFor } from '../../views/peer-actions.ts';
import { usePeerDraft } from '../../views/use-draft.ts';
import { usePlaygroundState } from '../page-session.ts';
import { BottomSheet } from './sheet.tsx';

/** One sheet per peer, so that each keeps its draft; at most one is open. */
export function PeerSheets(props: {
  /** Null in read-only views, which have no sheets. */
  readonly actions: PeerActions | null;
  readonly open: PeerId | null;
  readonly onOpen: (peer: PeerId | null) => void;
}) {
  const { actions, open, onOpen } = props;
  const { timeline } = usePlaygroundState();
  if (actions === null) return null;
  return timeline.lanes.map((lane) => (
    <PeerSheet
      key={lane.id}
      lane={lane}
      actions={actions}
      isOpen={lane.id === open}
      onClose={() => onOpen(null)}
    />
  ));
}

function PeerSheet(props: {
  readonly lane: Lane;
  readonly actions: PeerActions;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}) {
  const { actions, isOpen, lane, onClose } = props;
  const { at, timeline } = usePlaygroundState();
  const { setCut } = actions;
  const snapshot = snapshotAt(lane, at);
  const title = `${lane.name} ${activityText(snapshot, timeline.nameOf)}`;
  const draft = usePeerDraft(actions.suggestText);
  return (
    <BottomSheet title={title} isOpen={isOpen} onClose={onClose}>
      {draft.text !== null && (
        <PeerMessageForm
          name={lane.name}
          draft={draft}
          canSend={canPeerSend(snapshot)}
          onSay={(text) => {
            actions.act({ kind: 'say', peer: lane.id, text });
            onClose();
          }}
        />
      )}
      {draft.text === null && canPeerSend(snapshot) && (
        <Button onClick={draft.begin}>
          <MessageSquare aria-hidden /> {texts.say(lane.name)}
        </Button>
      )}
      {peerActionsFor(lane, snapshot, actions).map(({ icon: Icon, key, label, perform }) => (
        <Button
          key={key}
          onClick={() => {
            perform();
            onClose();
          }}
        >
          <Icon aria-hidden /> {label}
        </Button>
      ))}
      {isOpen && setCut && (
        <LinkButtons
          timeline={timeline}
          at={at}
          peer={lane.id}
          setCut={(...link) => {
            setCut(...link);
            onClose();
          }}
        />
      )}
    </BottomSheet>
  );
}
