/** Texts about the delivery of a message and its file. */
export const delivery = {
  delivery: {
    /** For a message that arrived long after it was written. */
    arrived: (when: string) => `arrived ${when}`,
    /** Shown beside the user's own message while no other member has its file. */
    fileOnlyHere: {
      note: 'file not delivered yet',
      short: 'nobody else has the file yet',
      long: 'Nobody else has the file yet. The others can get it only while you have Lockstep open here.',
    },
    /** In the details of the user's picture, while the others have only its reduced copy. */
    originalOnlyHere:
      'The others get a smaller copy first. They can get the original only while you have Lockstep open here.',
    waitsFor: (who: string) => `Waits for ${who} to be back.`,
    holders: 'Who has the file',
    nobody: 'Nobody',
  },
};
