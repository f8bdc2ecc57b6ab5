/** The bottom sheet with one peer's actions. */
import { MessageSquare } from 'lucide-react';
import { Button } from '../../../renderer/ui/button.tsx';
import type { PeerId } from '../../../shared/model.ts';
import type { PeerSnapshot } from '../../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../../i18n/index.ts';
import { type PeerActions, canPeerSend } from '../../views/diagram/lane-head.tsx';
import { PeerMessageForm } from '../../views/message-form.tsx';
import { usePeerDraft } from '../../views/use-draft.ts';
import { BottomSheet } from './sheet.tsx';

/** One sheet per peer, so that each keeps its draft; at most one is open. */
export function PeerSheets(props: {
  readonly lanes: readonly Lane[];
  /** One snapshot per lane, in the same order. */
  readonly snapshots: readonly (PeerSnapshot | undefined)[];
  readonly actions: PeerActions;
  readonly nameOf: NameOf;
  readonly open: PeerId | null;
  readonly onClose: () => void;
}) {
  const { lanes, snapshots, open, ...rest } = props;
  return lanes.map((lane, index) => (
    <PeerSheet
      key={lane.id}
      {...rest}
      lane={lane}
      snapshot={snapshots[index]}
      isOpen={lane.id === open}
    />
  ));
}

function PeerSheet(props: {
  readonly lane: Lane;
  readonly snapshot: PeerSnapshot | undefined;
  readonly actions: PeerActions;
  readonly nameOf: NameOf;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}) {
  const { actions, isOpen, lane, snapshot, nameOf, onClose } = props;
  const draft = usePeerDraft(actions.proposal);
  const leader = snapshot?.status?.leader ?? null;
  const doing = texts.doing(snapshot?.doing ?? 'gone', leader === null ? null : nameOf(leader));
  return (
    <BottomSheet title={`${lane.name} ${doing}`} isOpen={isOpen} onClose={onClose}>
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
