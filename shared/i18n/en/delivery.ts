/** Texts about where a message and its file have got to. */
export const delivery = {
  delivery: {
    /** Of a message that has come long after it was written. */
    arrived: (when: string) => `arrived ${when}`,
    /** Beside one's own message whose file nobody else has had. */
    fileOnlyHere: {
      note: 'file only here',
      short: 'nobody else has the file yet',
      long: 'Nobody else has the file yet. The others can get it only while Lockstep runs on this computer.',
    },
    waitsFor: (who: string) => `Waits for ${who} to be back.`,
    holders: 'Who has the file',
    nobody: 'Nobody',
  },
};
