/** Texts of the status panel, and of gaps in the numbers. */
import type { SeqGapCause } from '../../view/seq-gap.ts';
import { grammarOf } from '../grammar.ts';

const { and, count, plural } = grammarOf('en-GB');

const CAUSES: Readonly<Record<SeqGapCause, readonly [one: string, other: string]>> = {
  message: ['message in another topic', 'messages in other topics'],
  reaction: ['reaction', 'reactions'],
  edit: ['edit', 'edits'],
  deletion: ['deletion', 'deletions'],
  list: ['step in a list', 'steps in lists'],
  topic: ['change of a topic', 'changes of topics'],
  invite: ['change of an invitation', 'changes of invitations'],
  member: ['change of a member', 'changes of members'],
  election: ['choice of a leader', 'choices of a leader'],
  voters: ['change of who has a vote', 'changes of who has a vote'],
  features: ['note of what an app can read', 'notes of what an app can read'],
  housekeeping: ['automatic entry of an app', 'automatic entries of apps'],
  other: ['other entry', 'other entries'],
};

function precedes(who: string | null, id: number | null, rank: string): string {
  if (id === null) return `${who ?? 'You'} would come first`;
  return `${who === null ? 'You have' : `${who} has`} ${rank} id (${id})`;
}

export const status = {
  status: {
    title: 'Status',
    address: 'Address',
    otherAddresses: 'Other addresses',
    copyAddress: 'Copy address',
    addressCopied: 'Address copied',
    quorum: (isThere: boolean): string => (isThere ? 'Yes' : 'No'),
    voters: (there: number, all: number) => `${there} of ${all}`,
    tookOver: (who: string, from: string, when: string) => `${who} took over from ${from}, ${when}`,
    changedDevice: (who: string, when: string) => `${who}’s other device took over, ${when}`,
    /** For a device that is connected to no quorum, and gets mail. */
    byMail: {
      messages: 'Messages arrive by mail',
      numbers: 'Numbers arrive by mail',
      lastAt: (time: string) => `The last ones came at ${time}.`,
      /** `names` is empty if they are unknown. */
      follow: (names: string) => `Numbers follow when ${names || 'a quorum'} is connected.`,
      followAll: (names: string) => `Numbers follow when more of these are connected: ${names}.`,
      role: 'Not connected',
      quorum: 'Not here',
    },
    slow: 'The network is slow.',
    id: (id: number) => `id ${id}`,
    online: 'online',
    /** The window title when several peers run side by side: “Peer 3 · leader”. */
    windowTitle: (name: string, role: string) => `${name} · ${role.toLowerCase()}`,
    /** The panel's headline. Here and in `why`, `who` is null for this device. */
    leads: (who: string | null) => (who === null ? 'You lead' : `${who} leads`),
    forNow: (leads: string) => `${leads} for now`,
    ownDevice: 'Your other device',
    withoutLeader: {
      opening: 'Connecting…',
      electing: 'Choosing a leader…',
      waiting: 'Nobody leads',
    },
    /** `id` is null in a group whose ids were drawn, and so mean nothing to its members. */
    why: {
      highest: (id: number | null) =>
        id === null ? 'first choice of those online' : `highest id online: ${id}`,
      'highest-voter': (id: number | null) =>
        id === null
          ? 'first choice of the computers online'
          : `highest id of the computers online: ${id}`,
      electing: (hasIds: boolean): string =>
        hasIds ? 'the highest id online wins' : 'the first choice of those online takes over',
      /** `cause` is one of the next five. */
      higher: (who: string | null, id: number | null, cause: string) =>
        `${precedes(who, id, 'a higher')}, but ${cause}.`,
      new: (who: string | null, time: string | null) =>
        `${who === null ? 'are new, and take' : 'is new, and takes'} the lead ${time === null ? 'within an hour' : `at ${time}`}`,
      'cut-off': (who: string | null) =>
        `${who === null ? 'reach' : 'reaches'} too few of the others`,
      'catching-up': (who: string | null) => `${who === null ? 'are' : 'is'} still catching up`,
      'no-vote': (who: string | null) => `${who === null ? 'have' : 'has'} no vote`,
      unexplained: (who: string | null) => `${who === null ? 'don’t' : 'doesn’t'} lead yet`,
      unstable: (who: string | null, id: number | null, breaks: number, minutes: number) =>
        `${precedes(who, id, 'the highest')}, but the connection broke ` +
        `${plural(breaks, { one: 'once', other: `${count(breaks)} times` })}. ${who === null ? 'You lead' : `${who} leads`} again ` +
        `${minutes === 0 ? 'in a moment' : plural(minutes, { one: 'in a minute', other: `in ${count(minutes)} minutes` })}.`,
      /** `names` is empty if they are unknown. */
      waits: (names: string, isChoice: boolean) =>
        `Message numbers wait${names && ` for ${isChoice ? 'some of ' : ''}${names}`}.`,
    },
  },

  gap: {
    cause: (cause: SeqGapCause, times: number) =>
      `${count(times)} ${plural(times, { one: CAUSES[cause][0], other: CAUSES[cause][1] })}`,
    explained: (from: number, to: number, causes: readonly string[]) =>
      `${from === to ? `#${from}` : `#${from} to #${to}`} went to ${and(causes)}.`,
  },
};
