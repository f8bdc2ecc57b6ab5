/** The head of a lane: the peer's name, its status, and buttons for its actions. */
import './lane-head.css';
import { MessageSquare } from 'lucide-react';
import { memo } from 'react';
import { Avatar } from '../../../renderer/ui/avatar.tsx';
import type { PeerSnapshot } from '../../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../../i18n/index.ts';
import { PeerMessageForm } from '../message-form.tsx';
import { type PeerAction, type PeerActions, peerActionsFor } from '../peer-actions.ts';
import { usePeerDraft } from '../use-draft.ts';

interface Props {
  readonly lane: Lane;
  readonly snapshot: PeerSnapshot | undefined;
  readonly colour: number;
  readonly nameOf: NameOf;
  /** The peer is a judged program. */
  readonly isProgram?: boolean;
  readonly size: 'large' | 'small' | 'tiny' | 'crowded';
  /** Null in read-only views. */
  readonly actions: PeerActions | null;
}

/** The head's size variant for a lane of this width in pixels. */
export function laneHeadSize(laneWidth: number): Props['size'] {
  if (laneWidth > 128) return laneWidth > 195 ? 'large' : 'small';
  return laneWidth >= 96 ? 'tiny' : 'crowded';
}

export const LaneHead = memo(function LaneHead(props: Props) {
  const { lane, snapshot, colour, nameOf, size, actions } = props;
  const draft = usePeerDraft(() => actions?.suggestText() ?? '');
  const doing = snapshot?.doing ?? 'gone';
  const buttonFor = ({ key, word, label, icon: Icon, isOn = false, perform }: PeerAction) => (
    <button
      key={key}
      type="button"
      className="lane-act"
      title={label}
      aria-label={label}
      data-on={isOn}
      onClick={perform}
    >
      {size === 'large' ? word : <Icon />}
    </button>
  );
  return (
    <div className="lane-head" data-size={size} data-doing={doing}>
      <div className="lane-who">
        {(size === 'large' || size === 'small') && (
          <Avatar name={lane.name} colour={colour} size="large" />
        )}
        <div>
          <strong>{lane.name}</strong>{' '}
          <span className="lane-number" title={texts.peer(lane.id)}>
            {lane.id}
          </span>
          <span className="lane-doing">{activityText(snapshot, nameOf, props.isProgram)}</span>
        </div>
      </div>
      {actions !== null && (
        <div className="lane-acts">
          {canPeerSend(snapshot) &&
            buttonFor({
              key: 'say',
              word: texts.acts.say,
              label: texts.say(lane.name),
              icon: MessageSquare,
              perform: draft.begin,
            })}
          {peerActionsFor(lane, snapshot, actions).map(buttonFor)}
        </div>
      )}
      {actions !== null && draft.text !== null && (
        <PeerMessageForm
          name={lane.name}
          draft={draft}
          canSend={canPeerSend(snapshot)}
          onSay={(text) => actions.act({ kind: 'say', peer: lane.id, text })}
        />
      )}
    </div>
  );
});

/** What a peer is doing, in words: “leads”, “follows Cleo”. */
export function activityText(
  snapshot: PeerSnapshot | undefined,
  nameOf: NameOf,
  isProgram = false,
): string {
  if (isProgram && snapshot?.doing === 'seeks') return texts.program.namesNobody;
  const leader = snapshot?.status?.leader ?? snapshot?.named ?? null;
  return texts.doing(snapshot?.doing ?? 'gone', leader === null ? null : nameOf(leader));
}

/** A peer that is down or frozen cannot send. */
export function canPeerSend(snapshot: PeerSnapshot | undefined): boolean {
  return snapshot !== undefined && snapshot.doing !== 'gone' && snapshot.doing !== 'frozen';
}
