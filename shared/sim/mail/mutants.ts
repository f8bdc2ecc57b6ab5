/** Each mutant removes a rule of the mailbox's state machine, which the mail simulation must notice. */
import type { SourceEdit } from '../mutants/mutant.ts';

export const MAIL_MUTANTS: Readonly<Record<string, SourceEdit>> = {
  'cursor-on-the-readers-clock': {
    file: '../mailbox/cursors.ts',
    find: '(recent.at(-1) ?? -1)',
    replace: 'secondsOf(wall)',
  },
  'events-follow-the-clock-back': {
    file: '../mailbox/machine.ts',
    find: 'this.#state.stamp + EVENT_TIME_RESOLUTION_MS',
    replace: '0',
  },
  'requests-are-never-swept': {
    file: '../mailbox/cursors.ts',
    find: 'this.#watch.invites.includes(tag) &&',
    replace: 'false &&',
  },
  'posted-is-posted-for-all': {
    file: '../mailbox/needs.ts',
    find: 'filter(({ to }) => to.includes(recipient))',
    replace: 'slice()',
  },
  'relays-are-never-checked': {
    file: '../mailbox/deposits.ts',
    find: 'if (!checks.isDue(now)) return [];',
    replace: 'return [];',
  },
  'every-sender-is-known': {
    file: '../mailbox/needs.ts',
    find: 'sender.member.key === reader.member.key ||',
    replace: 'true ||',
  },
  'expired-is-never-resent': {
    file: '../mailbox/needs.ts',
    find: 'if (isRenewed || ',
    replace: 'if (',
  },
  'requests-bring-no-welcome': {
    file: '../mailbox/machine.ts',
    find: 'else this.#trackRequest(device, relay, createdAt, now);',
    replace: '',
  },
  'no-second-copy': {
    file: '../mailbox/planner.ts',
    find: '(yield* this.#copy()) ??',
    replace: '',
  },
  'removals-are-not-counted': {
    file: '../mailbox/deliveries.ts',
    find: "!hasTrait(recordTypeOf(body), 'bookkeeping')",
    replace: 'body[0] < 64',
  },
  'every-device-reads-the-current-relays': {
    file: '../mailbox/needs.ts',
    find: 'relayListsOf(state, group, device)',
    replace: '[group.relays]',
  },
  'replaced-relays-are-not-read': {
    file: '../mailbox/machine.ts',
    find: 'relaysInUse(this.#state, this.#group)',
    replace: 'this.group.relays',
  },
  'letters-of-the-removed-count': {
    file: '../mailbox/needs.ts',
    find: 'new Set(group.devices.map(({ member }) => shortKeyOf(member.key)));',
    replace: '{ has: (from) => from !== null };',
  },
  'everybody-welcomes': {
    file: '../mailbox/machine.ts',
    find: 'this.#trackStored(believed, events, this.#contentsOf(believed, commit));',
    replace: '',
  },
  'keys-are-erased-when-replaced': {
    file: '../mailbox/key-schedule.ts',
    find: 'due >= replacedAt + OVERLAP_MS_MIN ? due : replacedAt + LIFETIME_MS',
    replace: 'replacedAt',
  },
  'keys-are-never-erased': {
    file: '../mailbox/key-schedule.ts',
    find: 'if (replacedAt === null) return Infinity;',
    replace: 'return Infinity;',
  },
};
