/** Texts about writing to one person. */
export const direct = {
  /** A chat or a group in which the user can write nothing more. */
  closed: {
    labels: {
      blocked: 'Blocked',
      ended: 'Closed',
      left: 'Has left this chat',
      replaced: 'Locked out',
      succeeded: 'Replaced by a new group',
    },
    notices: {
      blocked: (name: string) => `You have blocked ${name}. Nothing more arrives here, or is sent.`,
      ended: (name: string) => `This chat closed when you blocked ${name}.`,
      left: (name: string) => `${name} has left this chat.`,
      succeeded: (group: string) =>
        `You have gone on in a new group, because a lost device may still read “${group}”. This one is closed.`,
    },
    begin: 'Begin a new chat',
    question: 'Whoever has the lost device will then read all that you write here.',
  },
  direct: {
    /** The sidebar's tab with the other person. */
    partner: 'Person',
    write: (name: string) => `Write to ${name}`,
    unblock: (name: string) => `Unblock ${name}`,
    isBlocked: (name: string) => `You have blocked ${name}, who can’t write to you or invite you.`,
    blocking: {
      ask: 'Block…',
      title: (name: string) => `Block ${name}?`,
      chat: (name: string) =>
        `${name} can’t write to you or invite you any more. If you two have a chat, it closes for good: you keep its messages, and ${name} sees only that you have left it.`,
      groups: (name: string) =>
        `In groups that you share, ${name} still reads what you write. Their messages are folded away, and never notify you.`,
      folded: 'Message from a blocked person',
    },
    noSharedGroup: (name: string) => `A new chat needs a group that you and ${name} are both in.`,
    obstacles: {
      gone: (name: string) => `You and ${name} are no longer both in this group.`,
      'needs-mailbox': (name: string) =>
        `You or ${name} take part in a browser. A chat of two then needs the mailbox, which an admin of this group can switch on.`,
      'no-relays': (name: string) =>
        `You or ${name} use a page that reaches only this group, so a chat of two can’t begin.`,
      server: (name: string) => `${name} is a server, and reads no chats.`,
      'keeps-nothing': (name: string) =>
        `This browser keeps no conversations, so it can’t begin one. ${name} can write to you first.`,
    },
    /** On a member's card, in place of the button. */
    unavailable: {
      'no-relays':
        'A chat of two can’t begin here: one of you uses a page that reaches only this group.',
      'keeps-nothing': 'You can’t start a chat of two on this temporary page.',
      'needs-mailbox': 'For a chat of two, an admin has to switch the mailbox on.',
    },
    wantsToWrite: (name: string) => `${name} would like to write to you.`,
    through: (name: string, group: string) =>
      `You are both in ${group}. ${name} is not told if you ignore or block.`,
    show: 'Show',
    accept: 'Accept',
    ignore: 'Ignore',
    block: 'Block',
    isGone: 'This invitation is no longer valid.',
    empty: {
      title: (name: string) => `You and ${name}`,
      body: 'Only the two of you can read this chat.',
    },
    /** In a push or the group list, below the other person's name. At most 64 characters. */
    pushed: { invited: 'Would like to write to you', accepted: 'Has accepted your chat' },
    replaced: {
      own: (admin: string) =>
        `${admin} has locked this device out, so this chat is closed. Unsent messages stay here.`,
      ownQuestion: (name: string) =>
        `This helps only if ${name} opens the chat again too. Until then ${name} gets nothing that you write here.`,
      lockedOut: (admin: string, name: string) =>
        `${name}’s devices were locked out by ${admin}. Whoever has one could read this chat, so it is closed. Unsent messages stay here.`,
      reopen: 'Open it again…',
      question: (name: string) =>
        `Has ${name} told you in person that no device is lost? Otherwise a stranger may read all that you write here.`,
      confirm: 'Yes, open it',
      risk: 'A device that was locked out still reads this chat.',
      closeAgain: 'Close it again',
      body: (admin: string, name: string) =>
        `${admin} confirmed ${name}’s new device. This chat led to the old one, so it is closed. Unsent messages stay here. If that is a mistake, delete this chat and start another.`,
      write: 'Write to the new device',
    },
    began: (who: string) => `${who} began this chat`,
    accepted: (who: string) => `${who} accepted`,
    mailboxOn: 'While one of you is away, messages wait sealed on servers',
    leave: 'Delete chat…',
    leaving: {
      title: (name: string) => `Delete the chat with ${name}?`,
      body: 'You leave it, and it is deleted from this computer. The other copy stays.',
      stay: 'Keep it',
      leave: 'Delete',
    },
  },
};
