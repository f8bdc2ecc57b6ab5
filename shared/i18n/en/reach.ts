/** Texts about where a group works, and why a member is alone. */
import { grammarOf } from '../grammar.ts';

const { and, or, plural } = grammarOf('en-GB');

const anAdmin = (admins: readonly string[]): string => or(admins) || 'an admin';

export const reach = {
  reach: {
    title: 'Where the group works',
    menu: 'Where it works…',
    /** The status panel's row. */
    works: 'Works',
    short: {
      local: 'In this network',
      anywhere: 'From anywhere',
      unanswered: 'Waits for your yes',
      out: 'You stay out',
    },
    change: 'Change where the group works',
    standing: {
      local: 'Works in this network only.',
      anywhere: 'Works from anywhere.',
      together: 'Works between networks only while you are online together.',
      unanswered: 'Until you agree, you reach only people in your network.',
      out: 'You stay out, so you reach only people in your network.',
    },
    reveals: 'Members and public servers see your internet address. No server sees your messages.',
    wouldReveal:
      'Now it works only in this network. From anywhere, members and public servers see everybody’s internet address, and messages wait sealed on those servers.',
    /** Beside the yes, where no question precedes it. */
    yesReveals:
      'To work from anywhere, it shows everybody’s internet address to members and public servers. Messages wait sealed on those servers.',
    question: 'Should this group also work from home?',
    yes: 'Work from anywhere',
    notNow: 'Not now',
    no: 'Work in this network only',
    noHint: 'Members who are away learn of it when they are back.',
    askAdmin: (admins: readonly string[]) => `Ask ${anAdmin(admins)} to change that.`,
    preparing: 'Looking for servers…',
    lacksMailbox:
      'No server for mail answers yet, so people must be online together. Lockstep keeps trying.',
    consent: {
      question:
        'To reach this and your other groups from anywhere, may Lockstep use public servers, which see your internet address but not your messages?',
      yes: 'Use public servers',
    },
    stayOut: 'Stay out',
    stayOutHint:
      'Your devices then use no server for this group, or for your chats with its members.',
    stayOutInBrowser: 'This browser may then reach nobody.',
    advanced: 'Advanced',
    row: {
      anywhere: (who: string) => `${who} made this group work from anywhere.`,
      local: (who: string) => `${who} made this group work in one network only.`,
    },
    uninformed: {
      who: (names: readonly string[]) =>
        `${and(names)} may not know yet that the group works from anywhere, or ${plural(names.length, { one: 'hasn’t', other: 'haven’t' })} agreed to it.`,
      copy: 'Copy a link for them',
      copied: 'Copied. Send it to them by email or in another chat.',
      toSend: (group: string) =>
        `${group === '' ? 'Our group' : `“${group}”`} now works from anywhere. Paste this into Lockstep, and you are back:`,
    },
    /** Why nobody else is connected. `who` names the absent members, and may be empty. */
    alone: {
      'no-network': 'This computer is not in a network. Your messages wait here.',
      'other-network': (admins: readonly string[]) =>
        `The others were last in another network, and this group works only within one. Go back, or ask ${anAdmin(admins)} for a link that works from anywhere.`,
      otherNetworkForAdmin:
        'The others were last in another network, and this group works only within one. Go back, or make it work from anywhere and send them a link.',
      local: (who: string) =>
        `The others are offline, or in another network. Your messages are sent once ${who || 'somebody'} is here.`,
      unanswered: 'You reach only people in this network until you agree to public servers.',
      'stays-out': 'You reach only people in this network, because you stay out of public servers.',
      'no-relay': 'No internet, or this network blocks Lockstep. Your messages wait here.',
      'no-ipv4':
        'This network has only IPv6, and Lockstep needs IPv4 to reach people elsewhere. Your messages wait here.',
      'no-ipv4-by-mail':
        'This network has only IPv6, so you don’t see who is online elsewhere. Your messages go through the mailbox.',
      returning: 'You are back as soon as a member opens Lockstep.',
    },
  },
};
