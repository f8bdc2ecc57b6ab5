/** Texts about the mailbox. People see relays as “servers”. */
import { grammarOf } from '../grammar.ts';

const { and, count, or, plural } = grammarOf('en-GB');

/** Who can let a joining user in. */
function admitter(by: string): string {
  return by === '' ? 'a member' : `${by} or another member`;
}

export const mailbox = {
  club: {
    readsAlong: 'whoever runs it reads along',
    removing: {
      stays:
        'The server keeps what it has, and reads nothing new. It still serves the page and the mailbox, so you still have to trust whoever runs it.',
      lost: 'The group loses its member that is always on: newcomers wait until one of you is online, messages may wait for their numbers, and the server’s invitations end. Only whoever runs it can bring it back.',
    },
    dismissing: {
      title: (name: string) => `Remove admin rights from ${name}?`,
      body: 'Whoever runs it can then no longer remove anybody, or name a new admin if yours are lost. The server still reads along, lets people in, and serves the page and the mailbox.',
    },
    admits: 'You can write already. The group’s server lets you in as soon as it answers.',
    otherServer:
      'That group doesn’t use this page’s server. Open the link itself in your browser, or in the app for computers.',
    name: { question: 'What is your group called?', button: 'Give it a name' },
    lost: {
      since: 'No contact with the group’s server for over a day.',
      inPage: 'If it is gone for good, a backup takes your chats to the next one.',
      inApp: 'If the group has moved, open a new invitation to it.',
      button: 'Make a backup',
    },
    move: {
      offer: (server: string) =>
        `Is your group’s server gone for good? Then ${server} can take its place.`,
      button: (group: string) => `Move “${group}” here`,
      question: (group: string) => `Move “${group}” for good?`,
      trust: (server: string) =>
        `Whoever runs ${server} can then read the whole group, and is an admin.`,
      noWayBack:
        'If the old server comes back, the group splits in two. So ask whoever runs that one first.',
      confirm: 'Move the group',
      orNew: 'Or start anew, with an empty group:',
      running: 'The group is moving. Keep Lockstep open, then send everybody a new invitation.',
      wasMember: 'Were you in this club?',
      asBefore: 'It has moved to a new server. With your backup you are the same person as before.',
      restore: 'Yes, restore my backup',
      asNew: 'Join as a new person',
      leftBehind: (group: string, server: string) =>
        `“${group}” is still on the old server. Move it to ${server}, then send its members a new invitation.`,
      follow: (group: string) => `Move “${group}” too`,
      notPossible: 'Only an admin can move a group, and only while its server is gone.',
      refused:
        'The new server is in use already, or its link has run out. Ask whoever runs it for a new link.',
      unreachable: 'The new server does not answer. Try again later.',
    },
  },
  mailbox: {
    title: 'Mailbox',
    /** Shown wherever the mailbox can be switched on with the default servers. */
    explained:
      'Messages for people who are away wait sealed on volunteers’ public servers, usually for up to six weeks.',
    explainedWithFiles:
      'Messages and files for people who are away wait sealed on volunteers’ public servers, usually for two to six weeks.',
    explainedOn: (servers: string) => `Messages for people who are away wait sealed on ${servers}.`,
    explainedUnknown: 'Messages for people who are away wait sealed on the group’s servers.',
    club: {
      sees: 'The server sees internet addresses, and who exchanges mail with whom. If it is a member of the group, it also reads the messages.',
      offer:
        'You can use the server of one of your groups, if you trust whoever runs it. Invitations then lead there.',
      use: (server: string) => `Use ${server}`,
    },
    serversSee:
      'The servers see internet addresses, who exchanges mail with whom, when and how much, but no names and no messages.',
    noPromise: 'A server may lose what it is given. That arrives when members are online together.',
    switchOn: 'Switch the mailbox on',
    switchOff: 'Switch it off for everybody',
    chooseAgain: 'Choose servers again',
    probing: 'Trying the mailbox’s servers…',
    nonePasses:
      'No mailbox server works from here right now. Until one does, messages arrive only while people are online together.',
    onlyAdmins: (admins: readonly string[]) =>
      `Only ${admins.length === 0 ? 'an admin' : or(admins)} can change this for the group.`,
    endOptOut: 'Use the mailbox again',
    unavailable: 'Lockstep was started without the mailbox.',
    standing: {
      off: 'Off. Messages arrive while people are online together.',
      on: 'On. Messages wait for people who are away.',
      down: 'No server works right now. Lockstep keeps trying.',
      unanswered: 'The group uses it. Your app will once you agree to public servers.',
      out: 'The group uses it, but your app stays out.',
    },
    unposted: (messages: number) =>
      plural(messages, {
        one: '1 of your messages is not in it yet.',
        other: `${count(messages)} of your messages are not in it yet.`,
      }),
    unreachable: (names: readonly string[]) =>
      `The mailbox doesn’t reach ${and(names)}. They may not have agreed to it, or not have been online with another member yet.`,
    servers: 'Servers',
    replaced: 'replaced, and kept for those who don’t know yet',
    relay: {
      connecting: 'connecting…',
      ok: 'connected',
      keeps: 'keeps what it is given',
      unreachable: 'does not answer',
      refusing: 'refuses messages',
      dropping: 'accepts messages, but does not keep them',
      forbidden: 'is not contacted: its address is not a public wss:// one',
    },
    refusal: {
      'rate-limit': 'takes no more for the moment',
      clock: 'refuses because this computer’s clock seems wrong. Check its date and time',
      'too-large': 'refuses messages of this size',
      restricted: 'is only for its own users',
    },
    own: {
      title: 'Use servers of your own',
      field: 'Addresses of Nostr relays',
      hint: 'Like wss://relay.example, with spaces between them. Name at least two.',
      use: 'Use these',
      malformed: (text: string) =>
        `“${text}” is no server’s address. One looks like wss://relay.example.`,
      tooMany: (most: number) => `A group can have ${count(most)} servers at most.`,
    },
    files: {
      title: 'File servers',
      on: 'Files up to 100 MB and earlier messages wait sealed on these servers.',
      off: 'Off. Files arrive while people are online together.',
      offer:
        'Photos, voice messages, files and earlier messages can wait for people who are away, too: sealed, on volunteers’ public file servers.',
      switchOn: 'Switch file servers on',
      switchOff: 'Switch file servers off',
      chooseAgain: 'Choose file servers again',
      own: {
        title: 'Use file servers of your own',
        field: 'Addresses of Blossom servers',
        hint: 'Like https://files.example, with spaces between them. Name at least two.',
      },
    },
    /** The connection diagnostics. */
    probed: (keeping: number, all: number) =>
      `Mailbox: ${count(keeping)} of ${count(all)} ${plural(all, { one: 'server', other: 'servers' })} passed the test.`,

    row: {
      on: (who: string) => `${who} switched the mailbox on: sealed messages wait on servers`,
      off: (who: string) => `${who} switched the mailbox off`,
    },
    invite: {
      anyTime: 'Guests can write at once, but wait to join while every member’s app is closed.',
      anyTimeAsking: 'Guests can ask at any time. You see their requests when you open Lockstep.',
      nextStep: 'Next: take the group with you',
      addPhone: 'Add my phone, and let guests in from there',
      graceAsking:
        'Requests wait for three more days after the invitation’s end, unless you take it back.',
      grace:
        'So that no request comes too late, the invitation lets people in for three more days after its end, unless you take it back.',
      privacy:
        'Your request and the group’s messages also wait sealed on the servers that the invitation names.',
    },
    joining: {
      welcome: 'Welcome to the group',
      next: (by: string) =>
        `You can write already. You get the full chat when ${admitter(by)} opens Lockstep.`,
      notified: (names: readonly string[], unnamed: number) => {
        const members = `${count(unnamed)} ${names.length > 0 ? 'other ' : ''}${plural(unnamed, { one: 'member', other: 'members' })}`;
        return `${and(unnamed > 0 ? [...names, members] : names)} ${plural(names.length + unnamed, { one: 'has', other: 'have' })} been notified.`;
      },
      comeBack:
        'You are a guest until a member’s app lets you in. That happens by itself, also while you are offline. Open Lockstep again in the next days.',
      tell: (by: string) => `Ask ${by || 'a member'} to open Lockstep`,
      toSend: (group: string) =>
        `I have accepted your invitation to “${group}”. Open Lockstep for a moment, and I’m in.`,
      full: {
        body: (by: string) =>
          `This group is full. Ask ${by || 'the person who invited you'} to make room and invite you again.`,
        ask: 'Ask for a place',
        toSend: 'Lockstep says that the group is full. Could you make room, and invite me again?',
      },
      ended: {
        body: (by: string) =>
          `It has run out, or was taken back. Ask ${by || 'the person who sent it'} for a new one.`,
        ask: 'Ask for a new one',
        toSend: 'Your invitation to Lockstep no longer works. Could you send me a new one?',
      },
    },
    fetching: 'Updating…',
    stillSending: 'Still sending: keep this open',
    admitting: (guests: number) =>
      `Letting ${count(guests)} ${plural(guests, { one: 'guest', other: 'guests' })} in. Keep Lockstep open for a few minutes.`,
    expired:
      'Messages from over two weeks ago may be missing. They arrive when a member opens Lockstep.',
    closing: 'Lockstep is still trying to leave that in the mailbox.',
  },
};
