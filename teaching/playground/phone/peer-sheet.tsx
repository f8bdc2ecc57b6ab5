/** The bottom sheet with one peer's actions. */
import { MessageSquare } from 'lucide-react';
import type { PeerId } from '../../../shared/model.ts';
import type { Look } from '../../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../../i18n/index.ts';
import { type Hand, canSpeak } from '../../views/diagram/lane-head.tsx';
import { SayForm } from '../../views/message-form.tsx';
import { useDraft } from '../../views/use-draft.ts';
import { Sheet } from './sheet.tsx';

/** One sheet per peer, so that each keeps its draft; at most one is open. */
export function PeerSheets(props: {
  readonly lanes: readonly Lane[];
  /** One snapshot per lane, in the same order. */
  readonly looks: readonly (Look | undefined)[];
  readonly hand: Hand;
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
  readonly look: Look | undefined;
  readonly hand: Hand;
  readonly nameOf: NameOf;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}) {
  const { hand, isOpen, lane, look, nameOf, onClose } = props;
  const draft = useDraft(hand.proposal);
  const leader = look?.standing?.leader ?? null;
  const doing = texts.doing(look?.doing ?? 'gone', leader === null ? null : nameOf(leader));
  return (
    <Sheet title={`${lane.name} ${doing}`} isOpen={isOpen} onClose={onClose}>
      {draft.text !== null && (
        <SayForm
          name={lane.name}
          draft={draft}
          canSend={canSpeak(look)}
          onSay={(text) => {
            hand.say(lane, text);
            onClose();
          }}
        />
      )}
      {draft.text === null && canSpeak(look) && (
        <button type="button" className="button" onClick={draft.begin}>
          <MessageSquare aria-hidden /> {texts.say(lane.name)}
        </button>
      )}
      {hand.deedsOn(lane, look).map(({ icon: Icon, label, perform }) => (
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
    </Sheet>
  );
}
