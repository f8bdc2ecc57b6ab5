/**
 * Describes the group's health in everyday words; protocol terms belong in the “Under the hood” tab. Pure. It must
 * never claim more than the status shows, nor name a cause that the status does not carry.
 */
import { partnerOf } from '../../shared/direct-partner.ts';
import { t } from '../../shared/i18n/texts.ts';
import { canPostMail, usesMailbox } from '../../shared/mailbox/availability.ts';
import { statusQuorumOf } from '../../shared/quorum-view.ts';
import { personKeyOf } from '../../shared/persons.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import {
  offlineNamesText,
  peopleOf,
  type Person,
  removerName,
  listedMembersOf,
} from './selectors.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

/** `calm`: healthy. `busy`: in transition. `waiting`: messages stay pending until others return. `alarm`: stopped. */
export type HealthTone = 'calm' | 'busy' | 'waiting' | 'alarm';

export interface GroupHealth {
  readonly kind:
    | 'diverged'
    | 'removed'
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
  /** Delay before this state is shown, milliseconds, since it is often short-lived. */
  readonly displayDelayMs: number;
}

type Progress = NonNullable<PeerStatus['progress']>;

/** An election usually completes within this time, too fast to be worth showing. */
const TRANSIENT_MS = 300;

/** Grace period at start, while the connections to the other peers are established. */
const CONNECT_GRACE_MS = 1_000;

const DEFAULTS = { composerHint: '', progress: null, displayDelayMs: TRANSIENT_MS };

/** A {@link GroupHealth} that may omit its headline and the fields of {@link DEFAULTS}. */
type HealthCase = Pick<GroupHealth, 'kind' | 'tone' | 'label' | 'detail'> & Partial<GroupHealth>;

/** `partnerSeen`: “last seen …” of the other person in a direct chat; empty if it is unknown. */
export function describeGroupHealth(status: PeerStatus, partnerSeen = ''): GroupHealth {
  const connections = describeConnections(status, partnerSeen);
  const health = { ...DEFAULTS, headline: connections.label, ...connections };
  const direct = health.tone === 'alarm' ? null : describeChatWithoutPartner(status);
  if (direct !== null) return { ...health, ...direct, tone: 'calm', composerHint: '' };
  // With the mailbox, being alone or without a quorum is normal.
  const isNormal =
    health.kind === 'alone' ? canPostMail(status) : health.kind === 'few' && usesMailbox(status);
  return isNormal ? { ...health, tone: 'calm', detail: '', composerHint: '' } : health;
}

/** A direct chat without the other person; null for any other group. */
function describeChatWithoutPartner(
  status: PeerStatus,
): Pick<GroupHealth, 'detail' | 'headline' | 'label'> | null {
  if (status.direct === undefined) return null;
  const closed = t.direct.replaced.label;
  if (status.isPartnerReplaced === true) return { label: closed, headline: closed, detail: '' };
  const partner = partnerOf(status);
  if (partner === null) {
    const { empty } = t.direct;
    const name = sanitizeLine(status.direct.to);
    const isFounder = status.direct.founder === personKeyOf(status);
    return isFounder ? { label: '', headline: empty.title(name), detail: empty.body } : null;
  }
  const { detail, headline, label } = t.direct.left;
  return partner.departed === true
    ? { label, headline: headline(sanitizeLine(partner.name)), detail }
    : null;
}

function describeConnections(status: PeerStatus, partnerSeen: string): HealthCase {
  const remover = removerName(status);
  if (remover !== null) return removed(remover, status);
  if (status.diverged) return diverged();
  const { progress } = status;
  if (progress !== null && progress.at < progress.target) return catchingUp(progress);
  const { offline, online } = listedMembersOf(status);
  const people = peopleOf(status);
  const others = online.filter((person) => !person.isSelf);
  const partnerPresence = others.length > 0 ? t.status.online : partnerSeen;
  const label =
    status.direct === undefined
      ? t.health.members(people.online.length + people.offline.length, people.online.length)
      : partnerPresence;
  // A single member can be a quorum: its messages are then final although no other member has them.
  if (others.length === 0 && (offline.length > 0 || !status.established))
    return alone(label, people.offline);
  if (status.established) return established(label, others);
  const busy = { tone: 'busy', label, detail: t.health.keepWriting } as const;
  // The joining peer has reached the group, but has received none of its history yet.
  if (status.voters.length === 0)
    return { ...busy, kind: 'opening', headline: t.conversation.earlierLoading(0) };
  // From the start of an election until its winner is established.
  if (status.synchronising || statusQuorumOf(status).isQuorum)
    return { ...busy, kind: 'electing', headline: t.health.electing };
  // Others are online, but no quorum.
  return { kind: 'few', tone: 'calm', label, detail: t.health.few };
}

function diverged(): HealthCase {
  const { composer, ...texts } = t.health.diverged;
  return { ...texts, kind: 'diverged', tone: 'alarm', composerHint: composer, displayDelayMs: 0 };
}

/** An admin has removed the user, or this device is retired. */
function removed(by: string, { key, members }: PeerStatus): HealthCase {
  const isRetired = members.some((member) => member.key === key && member.retired === true);
  const { detail, headline, label } = {
    ...t.health.removed,
    ...(isRetired && t.health.retired),
  };
  return {
    kind: 'removed',
    tone: 'alarm',
    label,
    headline: headline(by),
    detail,
    displayDelayMs: 0,
  };
}

function alone(label: string, offline: readonly Person[]): HealthCase {
  const detail = t.health.alone(offlineNamesText(offline));
  return {
    kind: 'alone',
    tone: 'waiting',
    label,
    detail,
    composerHint: detail,
    displayDelayMs: CONNECT_GRACE_MS,
  };
}

function catchingUp(progress: Progress): HealthCase {
  const label = t.conversation.earlierLoading(Math.floor((progress.at / progress.target) * 100));
  const detail = t.health.keepWriting;
  return { kind: 'catching-up', tone: 'busy', label, detail, progress };
}

function established(label: string, others: readonly Person[]): HealthCase {
  const detail = others.length === 0 ? t.health.established.onlyYou : '';
  return { kind: 'established', tone: 'calm', label, detail, displayDelayMs: 0 };
}

/**
 * How long `next` must last before it replaces `shown`, milliseconds. A state that is already shown is updated without
 * delay, even if it is a transient one.
 */
export function healthDisplayDelay(next: GroupHealth | null, shown: GroupHealth | null): number {
  if (next === null || (shown === null && next.tone === 'calm')) return 0;
  const isAlreadyShown = shown !== null && shown.displayDelayMs > 0 && shown.kind === next.kind;
  return isAlreadyShown ? 0 : next.displayDelayMs;
}
