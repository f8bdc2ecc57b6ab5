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
    /** The way of the user's file to the file servers. */
    upload: {
      progress: (percent: number) => `Sending… ${percent}%`,
      refused: 'File not sent yet. Trying again…',
      keepOpen: 'Keep Lockstep open until the file is sent.',
      oneServer: 'File is on one server only',
      awaitedBy: 'Still waiting for the file',
    },
    /** Why the file servers don't bring a file now. */
    download: {
      'not-uploaded': 'Loads after somebody who has it opens Lockstep.',
      gone: 'No longer in the mailbox. Loads after somebody who has it opens Lockstep.',
      unreachable: 'No server answers. Trying again…',
    },
    tooLarge: {
      note: 'Too large for the mailbox.',
      inApp: 'Files over 25 MB arrive only while you are online together.',
      inBrowser:
        'Files over 25 MB go out only while this page is connected to a member’s computer.',
    },
    holders: 'Who has the file',
    nobody: 'Nobody',
  },
};
