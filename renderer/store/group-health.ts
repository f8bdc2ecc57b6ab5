/** Words a {@link PanelState} in everyday words, for the header, the banners and the composer. Pure. */
import { partnerOf } from '../../shared/direct-partner.ts';
import { t } from '../../shared/i18n/texts.ts';
import { usesMailbox } from '../../shared/mailbox/availability.ts';
import { personKeyOf, retirementOf } from '../../shared/persons.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { describeAlone } from './alone.ts';
import { type PanelState, panelStateOf } from './panel-state.ts';
import { peopleOf, removerName, listedMembersOf } from './selectors.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

/** `calm`: healthy. `busy`: in transition. `waiting`: messages stay pending until others return. `alarm`: stopped. */
export type HealthTone = 'calm' | 'busy' | 'waiting' | 'alarm';

export interface GroupHealth {
  readonly kind:
    | 'diverged'
    | 'removed'
    | 'closed'
    | 'opening'
    | 'alone'
    | 'few'
    | 'catching-up'
    | 'established'
    | 'electing';
  readonly tone: HealthTone;
  /** A few words for the header. */
  readonly label: string;
  /** A short sentence about a change or a fault. Falls back to `label`. */
  readonly headline: string;
  /** The consequence for the user; empty if there is none. */
  readonly detail: string;
  /** What the composer says about new messages; empty unless they stay on this device. */
  readonly composerHint: string;
  readonly progress: Progress | null;
  /** What these words rest on. While a state is kept on screen, so is its status. */
  readonly state: PanelState;
  readonly status: PeerStatus;
}

type Progress = NonNullable<PeerStatus['progress']>;

const DEFAULTS = { composerHint: '', progress: null };

/** A {@link GroupHealth} that may omit its headline and the fields of {@link DEFAULTS}. */
type HealthCase = Pick<GroupHealth, 'kind' | 'tone' | 'label' | 'detail'> & Partial<GroupHealth>;

/** `partnerSeen`: “last seen …” of the other person in a direct chat; empty if it is unknown. */
export function describeGroupHealth(status: PeerStatus, partnerSeen = ''): GroupHealth {
  const state = panelStateOf(status);
  const words = describeState(state, status, partnerSeen);
  const health = { ...DEFAULTS, headline: words.label, ...words, state, status };
  const direct = state.kind === 'stopped' ? null : describeChatWithoutPartner(status);
  if (direct !== null) return { ...health, ...direct, tone: 'calm', composerHint: '' };
  // With the mailbox, being alone or without a quorum is normal.
  const isNormal =
    health.kind === 'alone' ? health.detail === '' : health.kind === 'few' && usesMailbox(status);
  return isNormal ? { ...health, tone: 'calm', detail: '', composerHint: '' } : health;
}

/** A direct chat that the other person has not joined; null for any other group. */
function describeChatWithoutPartner(
  status: PeerStatus,
): Pick<GroupHealth, 'detail' | 'headline' | 'label'> | null {
  if (status.direct === undefined) return null;
  if (partnerOf(status) !== null || status.direct.founder !== personKeyOf(status)) return null;
  const { empty } = t.direct;
  return { label: '', headline: empty.title(sanitizeLine(status.direct.to)), detail: empty.body };
}

function describeState(state: PanelState, status: PeerStatus, partnerSeen: string): HealthCase {
  if (state.kind === 'stopped') return describeStop(state.why, status);
  const { progress } = status;
  const busy = { tone: 'busy', detail: t.health.keepWriting } as const;
  if (progress !== null && progress.at < progress.target) {
    const label = t.conversation.earlierLoading(Math.floor((progress.at / progress.target) * 100));
    return { ...busy, kind: 'catching-up', label, progress };
  }
  const { offline, online } = peopleOf(status);
  const partnerPresence = state.isAlone ? partnerSeen : t.status.online;
  const label =
    status.direct === undefined
      ? t.health.members(online.length + offline.length, online.length)
      : partnerPresence;
  // A single member can be a quorum: its messages are then final although no other member has them.
  if (state.isAlone && (state.kind !== 'led' || listedMembersOf(status).offline.length > 0)) {
    const detail = describeAlone(status);
    return { kind: 'alone', tone: 'waiting', label, detail, composerHint: detail };
  }
  switch (state.kind) {
    case 'led': {
      const detail = state.isAlone ? t.health.established.onlyYou : '';
      return { kind: 'established', tone: 'calm', label, detail };
    }
    case 'opening':
      return { ...busy, kind: 'opening', label, headline: t.conversation.earlierLoading(0) };
    case 'electing':
      return { ...busy, kind: 'electing', label, headline: t.health.electing };
    case 'mailed':
    case 'waiting': {
      const detail = state.why === 'absent' ? t.health.few : t.health.keepWriting;
      return { kind: 'few', tone: 'calm', label, detail };
    }
  }
}

function describeStop(why: 'removed' | 'diverged' | 'closed', status: PeerStatus): HealthCase {
  if (why === 'closed') {
    const label = status.closed ? t.closed.labels[status.closed] : t.health.diverged.label;
    return { kind: why, tone: 'calm', label, detail: '' };
  }
  if (why === 'diverged') {
    const { composer, ...texts } = t.health.diverged;
    return { ...texts, kind: why, tone: 'alarm', composerHint: composer };
  }
  const how = t.health[retirementOf(status) ?? 'removed'];
  const { detail, headline, label } = { ...t.health.removed, ...how };
  return { kind: why, tone: 'alarm', label, headline: headline(removerName(status) ?? ''), detail };
}
