/** Texts of touch mode, and of members who use a browser. */
export const touch = {
  touch: {
    back: 'Back',
    attach: 'Add',
    sources: { camera: 'Camera', photos: 'Photos', file: 'File' },
    creates: { poll: 'Poll', event: 'Event', list: 'List', topic: 'Topic' },
    showDetails: 'Show technical details',
    showDetailsHint: 'Message numbers, elections, and the tab “Under the hood” beside “People”.',
  },

  browser: {
    mark: 'in a browser',
    member: (name: string) =>
      `${name} takes part in a browser. Whoever provides the page could read along.`,
    role: 'Learner',
    explained:
      'You take part in a browser. You read and write like everybody else, but have no vote, so the group never waits for you. Messages get their numbers from the members’ computers.',
    allow: 'Members may use a browser',
    allowHint:
      'Whoever provides the page for a browser could read along. Switching this off also shuts out those who use one now.',
    allowPending: 'Your change counts as soon as enough members are online.',
    forbiddenTitle: 'You can’t join in a browser',
    forbidden:
      'An admin does not allow browsers in this group. Use the Lockstep app, or ask an admin.',
    invite: {
      near: 'Let somebody in the same Wi-Fi scan the code, or send them the invitation.',
      share: 'Send invitation',
      notCopied: 'This browser did not copy it. Let them scan the code.',
    },
    keepOpen: {
      title: 'Keep this page open',
      body: 'Lockstep can only wait while the page is on the screen.',
    },
  },
};
