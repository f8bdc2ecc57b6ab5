/** The bottom sheet with one peer's actions. */
import { MessageSquare } from 'lucide-react';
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
  readonly looks: readonly (PeerSnapshot | undefined)[];
  readonly hand: PeerActions;
  readonly nameOf: NameOf;
  readonly open: PeerId | null;
  readonly onClose: () => void;
}) {
  const { lanes, looks, open, ...rest } = props;
  return lanes.map((lane, index) => (
    <PeerSheet key={lane.id} {...rest} lane={lane} look={looks[index]} isOpen={lane.id === open} />
  ));
}

function PeerSheet(props: {
  readonly lane: Lane;
  readonly look: PeerSnapshot | undefined;
  readonly hand: PeerActions;
  readonly nameOf: NameOf;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}) {
  const { hand, isOpen, lane, look, nameOf, onClose } = props;
  const draft = usePeerDraft(hand.proposal);
  const leader = look?.standing?.leader ?? null;
  const doing = texts.doing(look?.doing ?? 'gone', leader === null ? null : nameOf(leader));
  return (
    <BottomSheet title={`${lane.name} ${doing}`} isOpen={isOpen} onClose={onClose}>
      {draft.text !== null && (
        <PeerMessageForm
          name={lane.name}
          draft={draft}
          canSend={canPeerSend(look)}
          onSay={(text) => {
            hand.say(lane, text);
            onClose();
          }}
        />
      )}
      {draft.text === null && canPeerSend(look) && (
        <button type="button" className="button" onClick={draft.begin}>
          <MessageSquare aria-hidden /> {texts.say(lane.name)}
        </button>
      )}
      {hand.actionsFor(lane, look).map(({ icon: Icon, label, perform }) => (
        <button
          key={label}
          type="button"
          className="button"
          onClick={() => {
            perform();
            onClose();
          }}
        >
          <Icon aria-hidden /> {label}
        </button>
      ))}
    </BottomSheet>
  );
}
