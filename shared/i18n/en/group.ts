/** Texts about a group and its members. */
import { UNREAD_MAX } from '../../view/row.ts';
import { grammarOf } from '../grammar.ts';

const { and, count, countUpTo, plural } = grammarOf('en-GB');

export const group = {
  // The group list and its actions.
  groups: {
    title: 'Groups',
    muted: 'muted',
    draft: 'Draft',
    unsent: 'Not sent yet',
    called: 'You are mentioned or answered',
    calledAloud: 'you are mentioned or answered',
    unread: (messages: number) => `${countUpTo(UNREAD_MAX, messages)} new`,
    newAloud: 'new',
    /** The window title: “(3) Lockstep”. */
    windowTitle: (unread: number, name?: string) =>
      `${unread === 0 ? '' : `(${countUpTo(UNREAD_MAX, unread)}) `}${name ?? 'Lockstep'}`,
    you: 'You',
    says: (name: string) => `${name}: `,
    noMessages: 'No messages yet',
    /** An unnamed group is named after its members. */
    ofPeople: (names: readonly string[], others: number) =>
      and(others === 0 ? names : [...names, others === 1 ? '1 other' : `${others} others`]),
  },

  group: {
    manage: 'Manage chat',
    rename: 'Rename group…',
    changeName: 'Change your name…',
    likeSettings: (choice: string) => `Default (${choice})`,
    export: 'Export…',
    leave: 'Leave group…',
  },

  renaming: {
    group: {
      title: 'Rename group',
      label: 'Name of the group',
      hint: 'Everybody in the group sees the new name.',
    },
    self: {
      title: 'Change your name',
      label: 'Your name',
      hint: 'The others see the new name, also beside what you have said.',
    },
  },

  leaving: {
    title: (group: string) => `Leave ${group}?`,
    body: 'The conversation is deleted from this device. The others keep theirs. To come back you need a new invitation.',
    unheard:
      'No other member is online. The conversation stays on this device, out of sight, until one of them has your last messages and knows that you have left.',
    notOpen:
      'This group is not open, so the others will go on seeing you as a member, and what you have not sent yet is lost.',
    waiting: {
      line: (groups: readonly string[]) =>
        `You have left ${and(groups)}. This device keeps what you sent until a member has it.`,
      giveUp: 'Delete now…',
      title: (group: string) => `Delete ${group} now?`,
      body: 'No other member is known to have everything that you sent. Your last messages and files may never arrive, and the others may go on seeing you as a member.',
      wait: 'Keep waiting',
      delete: 'Delete',
    },
    withdrawing: {
      line: (groups: readonly string[]) =>
        `Your request to join ${and(groups)} is taken back as soon as the group can be reached.`,
      giveUp: 'Stop trying…',
      title: (group: string) => `Stop trying to reach ${group}?`,
      body: 'The group may keep your request and what you wrote with it, and may still let you in.',
      delete: 'Stop trying',
    },
    last: 'Nobody else is in it, so the conversation will be gone for good.',
    exportFirst: 'Export messages and files first…',
    successor: 'Admin after you',
    underWay: 'Keep Lockstep open for a moment…',
    stay: 'Stay',
    leave: 'Leave',
    /** Shown to a member whom an admin has removed. */
    removed: {
      title: (group: string) => `Forget ${group}?`,
      body: 'The conversation is deleted from this device, and you can’t read it any more.',
      stay: 'Keep it',
      leave: 'Forget it',
    },
  },

  header: {
    invite: 'Invite',
    showDetails: 'Show details',
    hideDetails: 'Hide details',
    traceSubscribers: (names: string, count: number) =>
      `${names} ${count === 1 ? 'sees' : 'see'} how your computer takes part in the protocol`,
    dismiss: 'Dismiss',
  },

  /** Key verification: all members see the same code if they hold each other's true keys. */
  safetyNumber: {
    title: 'Is it really them?',
    body: 'Everybody in the group sees the same code here. Compare it with one person, on the phone or side by side.',
    digits: 'The code in digits',
    inWords: 'The same in English words',
    ownPlace: (place: number) => `You are number ${place}.`,
    withWhom: 'With whom are you comparing?',
    choose: 'Choose…',
    check: (name: string, place: number) =>
      `It is really ${name} if their screen shows the same code, and says “You are number ${place}”.`,
    different:
      'Another number means that you are talking to another member. If the code is different, wait until everybody is here, and compare again. If it stays different, don’t trust this group: somebody may be reading along.',
    listCheck:
      'At an earlier check, the list of members was the same. Lockstep did not note with whom you compared, so that gives nobody a shield.',
    isSame: 'It is the same',
    changed: 'The list of members has changed, so there is a new code. Compare this one.',
    done: (name: string) =>
      `Noted. ${name} now counts as checked. That says nothing about who the other members are.`,
  },

  /** Forking a group that has lost its quorum for good. */
  fork: {
    offer: 'What if they never come back?',
    title: (names: string) => `Go on without ${names}?`,
    body: 'Do this only if they never come back. Messages get their numbers again, and nothing of the conversation is lost. Somebody who turns up later is asked to come along.',
    byAdmin:
      'From now on this device puts the messages in order. Nothing is lost, and the others have nothing to do.',
    makesAdmin: 'No admin is around, so this makes you admin.',
    becomesAdmin: (who: string) => `${who} becomes admin.`,
    stalled: {
      gone: (names: string) =>
        `Seats and the order of messages aren’t final: the group still waits for ${names}.`,
      retired:
        'Seats and the order of messages aren’t final until another device takes over from your retired one.',
      silent: (names: string) =>
        `Seats and the order of messages aren’t final: there has been no sign of ${names} for a week.`,
      apart: (names: string) =>
        `Seats and the order of messages become final once you and ${names} have Lockstep open at the same time.`,
      unconfirmed:
        'Seats and the order of messages aren’t final: this device waits to hear from the others, who may have newer messages.',
      nobody:
        'Seats and the order of messages aren’t final: nobody has put them in order for a week.',
      noAdmin: 'There has been no sign of an admin for a month.',
      goOn: 'Go on…',
    },
    noAdmin: {
      title: 'Go on with you as admin?',
      body: 'Agree on this in the group first. Everybody is asked to come along, and nothing of the conversation is lost.',
    },
    goOn: 'Go on',
    /** `by` is null if this peer does not know who forked the group. */
    without: (by: string | null) =>
      `${by === null ? 'The group has gone on' : `${by} has gone on with the group`} while you were away. Come along: nothing is lost, and what you have written is sent.`,
    beside: (by: string | null) =>
      `${by === null ? 'A part of the group has gone on' : `${by} has gone on with a part of the group`}, beside you. Talk about it: whoever comes along leaves the others here behind.`,
    comeAlong: 'Come along',
    /** The data are a restored backup, or a copy that lacks a file. */
    oldCopy:
      'This is an older copy, so the newest messages may be missing. You get them when the others are online.',
    loneCopy: {
      question:
        'In this backup you are the only member. If somebody has joined since, the rest comes when they are online.',
      goOn: 'Nobody has joined',
    },
    awaits: (names: string) =>
      `This is an older copy. You can write. The order of messages becomes final once it has heard from ${names}, who may have newer messages.`,
    more: (number: number) => `${number} more`,
    healing: {
      fetching:
        'The conversation on this device was damaged. What is missing comes back from the others, if one of them has it. You can write meanwhile.',
      done: 'The conversation on this device was damaged, and Lockstep has mended it.',
      holes:
        'The conversation on this device was damaged. A part of it has not come back. The conversation shows where.',
      lost: 'The conversation on this device was damaged. One or more of the newest messages have not come back. Check whether all that you wrote last is there.',
    },
    unconfirmed: {
      waits:
        'The conversation on this device was damaged, so it can’t tell whether somebody was removed. Messages wait until a member has given back what is missing, or an admin has confirmed who belongs here.',
      mayConfirm:
        'The conversation on this device was damaged, so it can’t tell whether somebody was removed. Messages wait until a member has given back what is missing, or you have confirmed who belongs here.',
      others: (names: string) =>
        `A damaged device of ${names} can’t tell whether somebody was removed. It gets no messages for now. If no member can give back what it lacks, an admin has to confirm who belongs here.`,
      confirmedBy: (names: string) =>
        `This device was damaged, and can’t tell who is still an admin. The members were confirmed by ${names}. Go on only if you know that they are one.`,
      accept: (name: string) => `${name} is an admin`,
      check: 'Check the members…',
      refused: 'That has to wait until the members are confirmed.',
      dialog: {
        title: 'Who belongs here?',
        body: 'A removal, or the end of a link, may have been lost with the damage. Untick everybody who was removed, and everything that was taken back. What stays ticked keeps its rights.',
        nothing: 'There is nobody whom you could remove, and no open link.',
        sections: { remove: 'Members', dismiss: 'Admins', retire: 'Devices', revoke: 'Open links' },
        firstDevice: 'First device',
        linked: (when: string) => `Added ${when}`,
        forDevice: { link: 'For another device', recovery: 'Recovery file or passkey' },
        confirm: 'That is right',
      },
    },
    repair: 'Use the group’s order',
    repaired:
      'This device now follows the group’s order. Messages that the group lacked get new numbers.',
    conflict: {
      text: (names: string) => `The order of messages here differs from that of ${names}.`,
      choose: 'Choose which one stays. No message is lost.',
      adminChooses: 'An admin chooses which one stays. No message is lost.',
      split:
        'If this notice stays, an admin on each side keeps their order, and then one of the two holds for all.',
      keep: 'Keep this order',
      yield: 'Use theirs',
    },
    alone: 'Nobody else left?',
    oldCopyTitle: 'Go on with this copy?',
    oldCopyWords:
      'Do this only if nobody else has the group any more. The conversation goes on from where this copy ends. Somebody who turns up later is asked to come along.',
  },

  /** A single member. */
  person: {
    admin: 'An admin: can remove people, and make others admins.',
    invitedBy: (name: string) => `Invited by ${name}.`,
    invitedByYou: 'Invited by you.',
    joined: (name: string, day: string) => `${name} has been in the group since ${day}.`,
    wroteLast: (day: string, text: string) => `Last message, ${day}: “${text}”`,
    namesake: 'Somebody else here has the same name. This is the person you are removing:',
    isBack: (name: string) => `Is this ${name} on a new device or browser? Ask ${name} to be sure.`,
    uninvited: (name: string) =>
      `Nobody in the group has invited ${name}. They can read everything that is said here. Ask the others, and let an admin remove them.`,
    appoint: 'Make admin',
    dismiss: 'Remove admin rights',
    remove: 'Remove…',
    freedSeats: 'These seats become free, or go to the next in line:',
    removing: {
      title: (name: string) => `Remove ${name}?`,
      body: (name: string) =>
        `${name} keeps what is there now and gets nothing new. The link that they came with stops working: if others still need it, send them a new one.`,
      revokeInvites: 'End all other open invitations, too',
      revokeInvitesHint: (name: string) =>
        `${name} may have been sent one of them, and could come back with it.`,
      remove: 'Remove',
    },
  },

  people: {
    ownDevice: 'your other device',
    deviceOf: (name: string) => `a device of ${name}`,
    withDevices: (name: string, count: number) => `${name} (${count} devices)`,
    title: 'People',
    here: 'Online',
    leads: 'leads',
    leadsHint:
      'This computer keeps the messages in order. When it is away, another one does that by itself.',
    admin: 'admin',
    uninvited: 'nobody has invited them',
    /** Disambiguates members with the same name. */
    invitedBy: (name: string) => `invited by ${name}`,
    search: 'Search people',
    nobody: 'Nobody here is called that.',
    /** A member whose name is not known yet. */
    newcomer: 'Somebody new',
    compared: 'checked',
    compare: 'Safety check (optional)…',
    way: {
      direct: 'Your computers are connected directly.',
      internet: 'Your computers are connected through the internet.',
      through: (name: string) => `Your computers are connected through that of ${name}.`,
    },
    others: 'Others',
    silent: {
      title: 'Silent for months',
      since: (day: string) => `since ${day}`,
      some: (silent: number, all: number, day: string) =>
        `${silent} of ${all} devices, since ${day}`,
    },
    lastSeen: {
      justNow: 'last seen just now',
      today: (time: string) => `last seen at ${time}`,
      earlier: (day: string) => `last seen ${day}`,
    },
  },

  /** The group's status. */
  health: {
    /** `online` includes the user, and is not shown if it is 1. */
    members: (people: number, online: number) =>
      `${count(people)} ${plural(people, { one: 'member', other: 'members' })}${online > 1 ? `, ${count(online)} online` : ''}`,
    noConnection: 'No connection. Messages go out once Lockstep is open and online.',
    keepWriting: 'You can go on writing.',
    diverged: {
      label: 'Stopped here',
      headline: 'The order of messages here differs from the group’s.',
      detail:
        'This can happen after somebody has restored a backup. You keep your messages, name and rights.',
      composer: 'What you write stays here until you use the group’s order.',
    },
    removed: {
      label: 'You were removed',
      headline: (by: string) => `${by} has removed you from this group.`,
      detail: 'You can go on reading what is here. Nothing new arrives.',
      forget: 'Forget the group…',
    },
    lockedOut: {
      label: 'This device is locked out',
      headline: (by: string) => `${by} has locked this device out.`,
    },
    retired: {
      label: 'This device is retired',
      headline: (by: string) =>
        `${by} has retired this device. Your other devices stay in the group.`,
    },
    alone: (who: string) => `Your messages are sent as soon as ${who || 'somebody'} is back.`,
    few: 'The others catch up when one of you is online, too.',
    established: {
      onlyYou: 'People who join later can read what you write now.',
    },
    electing: 'The group is choosing a leader.',
  },
};
