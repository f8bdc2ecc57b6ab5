/** Texts of onboarding: the cards shown while the window has no group. */
import { grammarOf, sentence } from '../grammar.ts';

const { count, moment } = grammarOf('en-GB');

const notInvited = {
  title: 'The group has not let you in',
  body: 'Your invitation does not count any more. Ask for a new one, and join again.',
  short: 'The invitation does not count',
};

const AFTER_DAMAGE: Readonly<Record<string, string>> = {
  'backup.json': 'Weekly backups are off now.',
  devices:
    'Your groups are no longer shared with your other devices. You can share them again under “My devices”.',
  direct:
    'People you had blocked may be able to invite you again, and earlier invitations are hidden.',
  labels: 'People with the same name may have other numbers now.',
  settings: 'Check your settings: some may be switched off now, to protect your privacy.',
  'mailbox.json': 'Check the group’s settings: this device may stay out of its mailbox now.',
  'pages.json': 'Phones that use this computer’s page need its QR code again.',
  people:
    'Invitations that you had ignored may show again, and those that you sent are no longer listed.',
  recovery: 'Your recovery file won’t learn of new groups. Make a new one.',
  synced:
    'Check your name, your picture, your privacy settings, your mutes and whom you have blocked.',
};

export const onboarding = {
  // The first card.
  start: {
    first: {
      title: 'A chat that belongs to your group',
      body: 'You need no account. What you write is encrypted for your group.',
    },
    invite: {
      title: 'Join a group',
      body: 'Paste the link that somebody sent you, or the whole message that it is in.',
      button: 'Join',
      door: 'I have an invitation',
    },
    invited: {
      title: 'You are invited',
      body: 'Choose the name that the others will see.',
    },
    start: {
      title: 'Start a group',
      body: 'You can invite the others as soon as it is there.',
      button: 'Start',
      door: 'Start a group',
    },
    address: {
      title: 'Join by address',
      body: 'Ask somebody in the group for the address under “Status”, beside their chat. They then let you in.',
      button: 'Join',
      door: 'Join by address',
    },
    otherWays: 'Other ways',
    groupName: 'Name of the group',
    groupNameExample: 'Lake weekend',
    name: 'Your name',
    otherName: (name: string) => `Use another name for me than “${name}”`,
    memberAddress: 'Address',
    haveCode: 'I have a code',
    code: 'Code',
    codeHint: 'With a code, nobody has to let you in.',
    advanced: 'Advanced',
    id: 'Id',
    idPicked: 'picked for you',
    idHint: 'A whole number. The highest id that is here leads.',
    host: 'Listen host',
    hostHint: '0.0.0.0 lets others reach you on every network.',
    port: 'Listen port',
    portHint: '0 picks a free one.',
    takePort: (port: number) => `Use port ${port}`,
  },

  invitation: {
    label: 'Your invitation',
    placeholder: 'Paste the link that somebody sent you',
    complete: 'The invitation is complete.',
    join: <Part>(group: Part) => sentence`Join ${group}`,
    invites: (who: string) => `${who} invites you.`,
    invitesTo: <Part>(who: string, group: Part) =>
      who === ''
        ? sentence`You are invited to “${group}”`
        : sentence`${who} invites you to “${group}”`,
    pressJoin: 'Press Join.',
    nameAndJoin: 'Enter your name, and press Join.',
    copied: 'Lockstep has found your invitation.',
    another: 'Use another invitation',
    known: 'You are in this group already. Join shows it.',
    private: 'Only the group can read your messages.',
    whoSees: 'Who sees what?',
    elsewhere:
      'Messages travel encrypted. To find the group, Lockstep asks HyperDHT, a public network of computers. Those computers see your internet address, but no names and no messages. Members see your address, too.',
    onlyNear: 'This invitation works only on the same Wi-Fi or network as the person who sent it.',
    damaged: 'A part of this link is missing or wrong. Copy all of it, or ask for a new one.',
    none: 'This is not an invitation. Paste the whole message that somebody sent you.',
  },

  /** Validation errors of the first card's fields. */
  form: {
    nameMissing: 'Choose a name; others see it beside your messages.',
    nameTooLong: 'This name is too long. Choose a shorter one.',
    idWrong: 'An id is a whole number from 1 to 2147483647.',
    idTaken: (id: number) => `Somebody else in this group has number ${id}. Choose another one.`,
    hostMissing: 'Enter the address to listen on; 0.0.0.0 means all interfaces.',
    hostElsewhere: (host: string) =>
      `This computer has no address ${host}. 0.0.0.0 stands for all that it has.`,
    portWrong: 'A port is a whole number from 0 to 65535; 0 picks a free one.',
    portInUse: (port: number) =>
      `Port ${port} is taken, by another program or by the system itself.`,
    portReserved: 'The system keeps this port for itself. Choose one above 1023.',
    inviteMissing: 'Paste the invitation that somebody sent you.',
    inviteOutdated: 'This link does not open the group any more. Ask for a new one.',
    addressMissing: 'Enter the address of somebody in the group.',
    addressWrong: 'An address looks like 192.168.1.20:6001. Have it read out once more.',
    ownAddress: 'That is this computer. Enter the address of somebody else in the group.',
    addressPort: 'The number after the last colon can’t be right. Have it read out once more.',
    inviteUsed: 'As many people have joined with this link as it is for. Ask for a new one.',
    inviteExpired: 'The time of this link is over. Ask for a new one.',
    inviteEndedAt: (time: number) => `This link ended on ${moment(time)}. Ask for a new one.`,
    inviteByWrongClock:
      'If it was only just made, a clock is wrong: check date and time on the sender’s computer, and on this one.',
    inviteRevoked: 'This link was taken back. Ask for a new one.',
    codeBroken: 'A code has 13 letters and digits, like K7QF-M2XA-9RTBC.',
    codeWrong: 'This code is wrong, or older than ten minutes. Ask for a new one.',
    codeUsed: 'Somebody has joined with this code already. Ask for a new one.',
  },

  errors: {
    noAnswer: (why: string) => `The app did not answer${why === '' ? '' : `: ${why}`}.`,
    internal: 'Lockstep could not do that. The log says why.',
    closing: 'Lockstep is closing.',
    notInGroup: 'This app is no longer in that group.',
    notOpen: 'This group is not open.',
    doneLater: 'This is not possible at the moment. It will be done as soon as it is.',
    stillJoining: 'The conversation is still on its way. Try again once it is here.',
    notListening: 'Nobody can reach this computer right now, so a code would not work.',
    notRead: 'The older messages are still being read. Try again in a minute.',
    tooLong: (bytes: number, most: number) =>
      `This message has ${count(bytes)} bytes; at most ${count(most)} fit into one. Split it in two.`,
    textTooLong: 'This message is too long. Split it in two.',
    badName: 'This name has characters that nobody can read. Choose another one.',
    listClosed: 'This list has been closed.',
    messageDeleted: 'This message has been deleted.',
    notAdmin: 'Only admins can do that.',
    earlierAdmin: 'This person was an admin before the group went on. Ask another admin.',
    notPossible: 'This is not possible any more.',
    isNeeded:
      'Without this person the group could decide nothing. Try it again when more of you are here.',
    nameMissing: 'Enter a name.',
    perhapsNotSent:
      'The group was closed before this was stored. Look whether it is there before you send it again.',
    tooOldHere: (who: string) => `Your Lockstep is too old to talk with ${who}. Update it.`,
    tooOldThere: (who: string) =>
      `The Lockstep of ${who} is too old to talk with yours. Ask them to update it.`,
    /** Reasons why an address does not lead to the group. */
    joinFailures: {
      silent: (address: string) => `${address} does not answer; still trying.`,
      'kept-away': (address: string) => `${address} can’t be reached; still trying.`,
      'no-peer': (address: string) => `Another program answers at ${address}; still trying.`,
      joining: (address: string) =>
        `Somebody at ${address} is looking for the group, too; still trying.`,
      'own-address': (address: string) => `${address} is this computer; still trying.`,
      'other-group': (address: string) => `Somebody else answers at ${address}; still trying.`,
    },
    noAnswerOverInternet: 'Nobody answers through the internet; still trying.',
    blocked:
      'This computer is offline, or its network keeps Lockstep from the internet. Another network may help, such as a phone’s hotspot. Lockstep keeps trying.',
    // `subject` is a file's name, or a part of the user's store.
    damaged: (subject: string) =>
      `${subject.includes('.') ? `Lockstep couldn’t read its file ${subject}. It has kept the file, and goes on without it.` : 'Some of Lockstep’s stored data was damaged. Lockstep goes on without it.'} ${AFTER_DAMAGE[subject] ?? ''}`.trim(),
    notSaved:
      'This browser couldn’t store your latest changes, such as drafts and settings. Free some space before you close the page, but don’t clear this site’s data.',
    noAddress: (address: string) =>
      `Others don’t reach this computer yet, because it doesn’t have the address ${address}. Still waiting for it.`,
    fileDamaged:
      'The file is damaged on this computer. It is fetched again from somebody who has it.',
    undelivered: 'A message of yours has disappeared, and it may not have reached anybody.',
    notBackYet: 'Not connected since the computer slept. Lockstep keeps trying.',
    clock:
      'The clock of this computer is far from those of the others. Set its date and time, or you see wrong times and invitations end too early.',
    clockEndsInvite: (name: string) =>
      `By the clock on ${name}’s computer, your invitation is over already. Check date and time on both computers, then make a new one.`,
  },

  joining: {
    title: 'Joining…',
    body: 'Looking for somebody from the group.',
    /** Shown in the group list, in the header and on the joining card. */
    waiting: 'Waiting to join',
    needsInvitation: 'Needs a new invitation',
    /** By the scope of the address. `by`: the inviter; empty if the invitation names none. */
    needed: {
      computer: (by: string) =>
        `You join automatically when ${by || 'somebody from the group'} is online on this same computer. To join a group on another one, ask for a new invitation.`,
      network: (by: string) =>
        `You join automatically when ${by || 'somebody from the group'} is online, on the same Wi-Fi or network as you.`,
      everywhere: (by: string) =>
        `You join automatically when ${by === '' ? 'somebody from the group' : `${by} or another member`} is online, too.`,
    },
    until: (day: string) => `Your invitation works until ${day}.`,
    copyNote: (by: string) => `Copy a reminder${by === '' ? '' : ` for ${by}`}`,
    sendNote: (by: string) => `Send ${by || 'them'} this by email or chat:`,
    /** `isNear`: the invitation works in one network only. */
    toSend: (group: string, isNear: boolean) =>
      `I’d like to join ${group === '' ? 'your group' : `“${group}”`}. Could you open Lockstep, and leave it open for a while?${isNear ? ' If I am not on your Wi-Fi, I need a new invitation: press “Invite” and then “Work from anywhere”.' : ''}`,
    /** Here the invitation's address reaches a different host, so the inviter is in another network. */
    tooFar: {
      paste: 'Paste the new invitation here',
      body: (by: string) =>
        `This one works only on the same Wi-Fi or network as ${by || 'the person who sent it'}. Ask for a new one, and paste it below.`,
      copy: 'Copy a request for a new one',
      toSend:
        'Your invitation works only on your Wi-Fi. Could you send me a new one? In Lockstep, press “Invite” and then “Work from anywhere”.',
    },
    mayClose: {
      title: 'You can close this window',
      body: 'Lockstep waits while your computer is awake, and notifies you when you are in.',
    },
    mayMinimise: {
      title: 'Leave Lockstep open',
      body: 'You can minimise this window. Lockstep notifies you when you are in.',
    },
    afterRestart: 'Start Lockstep with this computer',
    elseByHand: 'Without this, open Lockstep again after a restart.',
    cancel: 'Cancel joining',
    cancelAndDelete: 'Cancel and delete',
    /** Messages written before admission. */
    /** With an invitation that asks. */
    asking: {
      asked: 'You have asked to join.',
      next: 'Somebody in the group has to let you in. They see your name and your first message.',
      admin: 'An admin of the group has to let you in.',
      comeBack:
        'Your request waits, also while you are offline. Open Lockstep again in the next days.',
      declined: {
        title: 'Somebody has declined',
        body: 'An admin, or the person who invited you, has declined your request. If another of them has said yes, you are let in all the same, even if you close Lockstep and open it later. If not, you need a new invitation.',
      },
    },
    early: {
      guest: 'guest',
      invite: 'Say hello now, if you like. It is sent as soon as you are in.',
      delete: 'Delete this message',
      files: 'Photos and files',
      /** `partner` is the other person of a chat of two, or empty. */
      textOnly: (partner: string) =>
        `You can send photos, files and voice once ${partner || 'a member'} has opened Lockstep.`,
    },
    /** A system notification, shown below the group's name. */
    isIn: 'You are in!',
    /** Shown when the window is closed and the app keeps running. */
    stillRunning: {
      title: 'Lockstep keeps waiting for your group',
      body: 'It tells you when you are in.',
    },
    /** Confirmation when closing the window would quit the app. */
    closing: {
      message: 'You are not in the group yet.',
      detail:
        'Nobody can let you in while Lockstep is closed. When you open it again, it goes on waiting by itself. What you have written is kept.',
      keepWaiting: 'Keep waiting',
      close: 'Close',
    },
    /** The result of probing the address, and the remedy. */
    leads: {
      astray:
        'Here this address leads to another computer than the group’s. Check the address, or ask for an invitation.',
      'kept-away':
        'That computer is off, or macOS keeps Lockstep from your network. If you started Lockstep in iTerm, VS Code or the like, quit it and start it in Apple’s Terminal. Otherwise allow it in the System Settings, under Privacy & Security, Local Network.',
      'no-peer':
        'The address that you were given leads to another program. Ask whoever invited you for a new invitation.',
      joining:
        'Somebody else is waiting there, too. You are both in as soon as somebody from the group opens Lockstep.',
    },
    anInvitation: 'an invite',
    /** The title of a group whose name is not known yet. */
    groupAt: (address: string) => `Group at ${address}`,
    unnamed: 'Invitation to a group',
  },

  // Cards shown instead of a conversation.
  cards: {
    opening: 'Opening…',
    unreachable: 'The window could not be filled',
    tryAgain: 'Try again',
    broken: {
      title: 'This can’t be shown',
      body: 'That is our mistake. Nothing is lost, and your group goes on.',
      again: 'Show it again',
    },
    notLoaded: {
      body: 'A part of Lockstep didn’t load, perhaps after an update or without a connection. Check the connection, then load Lockstep again. Your drafts are kept.',
      again: 'Load again',
    },
    brokenRow: 'This can’t be shown.',
    away: {
      title: 'You are away now',
      body: 'Everything is kept on this computer. Open the group again to go on where you stopped.',
    },
    openAgain: 'Open again',
    joinAgain: 'Join again…',
  },

  /** Why a group has stopped on this computer, by error code. */
  endings: {
    INVITE_USED: {
      title: 'The group has not let you in',
      body: 'Others were faster with the same invitation. Ask for a new one, and join again.',
      short: 'The invitation was used up',
    },
    INVITE_EXPIRED: notInvited,
    INVITE_REVOKED: notInvited,
    NOT_INVITED: notInvited,
    CORRUPT: {
      title: 'The conversation on this computer is damaged',
      body: 'Lockstep can’t mend it here, and has deleted nothing. Restore a backup. Or ask another member for a new invitation, and what they have comes back.',
      short: 'Its data is damaged',
    },
    DISK: {
      title: 'This computer can’t store any more',
      body: 'Make room on its disk, then open the group again. Nothing that you sent is lost.',
      short: 'The disk refuses to store it',
    },
    INTERNAL: {
      title: 'This group has stopped',
      body: 'Something went wrong inside Lockstep. Your messages are safe, and your other groups go on. If it happens again, update Lockstep.',
      short: 'Stopped after an error',
    },
    INCOMPLETE: {
      title: 'A part of Lockstep can’t be loaded',
      body: 'It is missing, or a virus scanner keeps it out. Allow it there, or install Lockstep again, then open the group. Linux has to be as new as Debian 12 or Ubuntu 22.04. Nothing is lost.',
      short: 'A part of Lockstep is missing',
    },
    left: {
      title: 'You have left this group',
      body: 'This is a copy from before you left. To come back, ask for a new invitation.',
      short: 'You have left',
    },
    gone: {
      title: 'This group’s data is gone from this computer',
      body: 'Somebody has deleted or moved it, or its drive was taken out. Bring it back, then open the group again. If it is lost, ask the others for a new invitation.',
      short: 'Its data is gone',
    },
    DATA_IN_USE: {
      title: 'This group is open in another program',
      body: 'Close it there, then open it here.',
      short: 'Open in another program',
    },
    ID_IN_USE: {
      title: 'You are here twice',
      body: 'A copy of this group is open on another computer. Close it there, then open it here.',
      short: 'Open on another computer',
    },
    VERSION: {
      title: 'This group needs a newer Lockstep',
      body: 'A newer version has already opened it on this computer. Update Lockstep, then open the group again.',
      short: 'A newer Lockstep is needed',
    },
    other: {
      title: 'This group had to stop',
      body: 'What was said is kept on this computer.',
      short: 'Not open',
    },
  },
};
