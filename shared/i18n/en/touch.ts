/** Texts of touch mode, and of members who use a browser. */
export const touch = {
  touch: {
    back: 'Back',
    attach: 'Add',
    sources: { camera: 'Camera', photos: 'Photos', file: 'File' },
  },

  browser: {
    mark: 'in a browser',
    member: (name: string) =>
      `${name} takes part in a browser. The group never waits for a browser. Whoever provides the page could read along.`,
    role: 'Learner',
    explained:
      'You take part in a browser. You read and write like everybody else, but have no vote, so the group never waits for you. Messages get their numbers from the members’ computers.',
    allow: 'Let people join in a browser',
    allowHint: 'Whoever provides the page for a browser could read along.',
    keepOpen: {
      title: 'Keep this page open',
      words: 'Lockstep can only wait while the page is on the screen.',
    },
  },
};
