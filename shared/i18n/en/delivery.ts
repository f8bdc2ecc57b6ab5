/** Texts about the delivery of a message and its file. */
export const delivery = {
  delivery: {
    /** The delivery of the user's own message. */
    sending: 'Sending…',
    uploading: (percent: number) => `Sending… ${percent}%`,
    sent: 'Sent',
    /** For the message of a guest who was not let in. */
    undelivered: 'Not delivered',
    delivered: 'Delivered',
    read: 'Read',
    readBy: (readers: number, all: number) => `Read by ${readers} of ${all}`,
    refused: 'File not sent yet. Trying again…',
    /** For a message that stands below newer ones. */
    arrived: (when: string) => `arrived ${when}`,
    /** In the details of the user's file. */
    fileOnlyHere: 'Nobody else has the file yet. Keep Lockstep open here.',
    /** In the details of the user's picture, while the others have only its reduced copy. */
    originalOnlyHere:
      'The others get a smaller copy first. They can get the original only while you have Lockstep open here.',
    oneServer: 'The file is on one server only.',
    awaitedBy: 'Still waiting for the file',
    /** Why a file does not load now. */
    download: {
      later: 'Loads after somebody who has it opens Lockstep.',
      unreachable: 'No server answers. Trying again…',
      needsConnection: 'Loads when a member’s computer is on. If one is, try Wi-Fi.',
    },
    tooLarge: 'Files over 100 MB travel only over a direct connection with a member’s computer.',
    awaitsConnection: 'Waits for a connection',
    holders: 'Who has the file',
    nobody: 'Nobody',
  },
};
