/** Texts of the conversation: messages, their states and attachments, and the composer. */
import { grammarOf, sentence } from '../grammar.ts';

const { and, count, duration, fileSize, plural } = grammarOf('en-GB');

/** Explains gaps wherever message numbers are shown. */
const missingNumbers =
  'Nothing is missing where numbers jump: reactions, people who join and the app’s own bookkeeping get numbers, too.';

export const conversation = {
  conversation: {
    chat: 'Chat',
    missingNumbers,
    area: 'Conversation area',
    title: 'Conversation',
    earlierMissing: 'Earlier messages arrive when a member opens Lockstep.',
    earlierLoading: (percent: number) =>
      `Loading earlier messages…${percent > 0 ? ` ${percent}%` : ''}`,
    toLatest: 'Jump to latest',
    unreadDivider: 'New',
    unreadDividerAloud: 'New since you looked',
    news: (messages: number) => `${messages} new messages`,
    notCopied:
      'That is too much to copy. “Export…” in the group’s menu saves the whole conversation.',
    emptyAlone: {
      title: 'Your group is ready',
      body: 'Nobody else is in it yet.',
      invited: (people: readonly string[], more: number) =>
        `You have invited ${and(more === 0 ? people : [...people, `${count(more)} more`])}. Nobody has joined yet.`,
    },
    empty: {
      title: 'Say hello',
      body: 'Nothing has been said yet. Everybody in the group reads what you write here.',
    },
  },

  /** System rows in the conversation. */
  rows: {
    erased: 'Deleted.',
    expired: 'This message has disappeared.',
    lifetime: (who: string, seconds: number) =>
      seconds === 0
        ? `${who} chose that new messages stay.`
        : `${who} chose that new messages disappear after ${duration(seconds)}.`,
    erasedBy: (admin: string) => `Deleted by ${admin}.`,
    hidden: (by: string) => `Hidden by ${by}.`,
    unknown: 'Something that only a newer Lockstep can show.',
    founded: (who: string) => `${who} started the group`,
    joined: (people: readonly string[]) => `${and(people)} joined`,
    invited: (people: readonly string[], by: string) => `${and(people)} joined, invited by ${by}`,
    uninvited: (people: readonly string[]) => `${and(people)} joined, and nobody has invited them`,
    appointed: (by: string, who: string) => `${by} made ${who} an admin`,
    movedUp: (who: string) => `${who} has moved up and has a seat`,
    /** What the person concerned reads, in the conversation and in a notification. */
    personal: { appointment: 'You are an admin now', 'seat-notice': 'The seat is yours now' },
    hole: 'Something is missing here, because a disk was damaged. It comes back if a member still has it.',
    departed: (who: string) => `${who} left`,
    retired: (by: string, who: string) =>
      by === who ? `${by} retired a device` : `${by} locked out a device of ${who}`,
    removed: (by: string, who: string) => `${by} removed ${who}`,
    replaced: (by: string, who: string) => `${by} confirmed ${who}’s new device`,
    forked: (who: string) => `${who}’s device now keeps the messages in order`,
    groupName: (who: string, name: string) => `${who} named the group “${name}”`,
    memberName: (was: string, name: string) => `${was} is now called ${name}`,
    numbers: (from: number, to: number) => `#${from} to #${to}`,
    elections: (elections: number) => `${elections} elections`,
    led: (name: string) => `${name} led`,
    elected: (name: string) => `${name} was elected`,
    epoch: (epoch: number) => `epoch ${epoch}`,
    back: (people: readonly string[]) =>
      `${and(people)} ${plural(people.length, { one: 'is', other: 'are' })} back`,
    away: (people: readonly string[]) =>
      `${and(people)} ${plural(people.length, { one: 'is', other: 'are' })} away`,
    sameVoters: 'New list of voters, with the same people',
  },

  message: {
    actions: 'Actions',
    react: 'React',
    reactWith: 'React with',
    reply: 'Reply',
    moreActions: 'Actions',
    edit: 'Edit',
    forward: 'Forward…',
    copyText: 'Copy text',
    copyNumber: (number: number) => `Copy number #${number}`,
    choose: 'Select',
    delete: 'Delete…',
    hide: 'Hide for everybody…',
    edited: 'edited',
    showEarlier: 'Show what it said before',
    unsigned: <Part>(name: Part) =>
      sentence`Not signed by ${name}. Somebody else may have written this: ask before you rely on it.`,
    showAll: (characters: number) => `Show all (${count(characters)} characters)`,
    showLess: 'Show less',
    reactions: 'Reactions',
    reactedAloud: (names: string) => `from ${names}`,
    moreNames: (people: number) => `${people} more`,
    program: {
      mark: 'Program',
      short: (name: string) => `Program “${name}”`,
      via: (member: string) => `via ${member}`,
      unnamed: (member: string) => `Program via ${member}`,
      label: (name: string, member: string) => `Program “${name}” via ${member}`,
    },
    answersAloud: 'Answers',
    show: 'Show this message',
    notHere: 'A message that is not here yet',
  },

  /** A message's state in three forms: in place of its number, for screen readers, and in full. */
  states: {
    final: {
      short: (number: string) => `number ${number}, final`,
      long: (number: number) =>
        `${count(number)} is the number of this message, the same for everybody. ${missingNumbers}`,
    },
    diverged: {
      short: (number: string) => `number ${number} here, perhaps not in the group`,
      long: (number: number) =>
        `Number ${count(number)} on this computer: the history here differs, and the group may have something else there`,
    },
    unsendable: {
      place: 'no number',
      short: 'has no number',
      long: 'Nothing comes or goes here any more, so it gets no number.',
    },
  },

  sharing: {
    title: 'Share with which group?',
    notYet: 'You see it there before you send it.',
    imports: 'Import it as an old chat',
    noGroup: 'None of your groups is open yet.',
    nothing: 'Nothing has arrived',
    whyNothing: 'The other app has shared nothing, or this device has no room for it.',
  },
  forwarding: {
    wrote: (name: string) => `${name} wrote:`,
    title: 'Forward to',
    placeholder: 'Forward to which group?',
    several: (messages: number) => `Forward ${count(messages)} messages to which group?`,
    expired: 'A message has disappeared meanwhile, so it can’t be forwarded.',
    notHere: (files: number) =>
      plural(files, {
        one: 'One of the files is not all here yet. Get it first.',
        other: `${count(files)} of the files are not all here yet. Get them first.`,
      }),
  },

  /** Multi-selection of messages. */
  selection: {
    title: 'Selected messages',
    /** The checkbox's accessible name. */
    message: (written: string, text: string) => `${written}: ${text}`,
    chosen: (messages: number) =>
      messages === 0 ? 'Select messages' : `${count(messages)} selected`,
    most: (most: number) => `You can select ${count(most)} messages at most.`,
    onlyOwn: 'You can only delete what you have written yourself.',
  },

  deletion: {
    /** `selected` is the number of messages that the user selected. */
    title: (messages: number, selected: number) =>
      selected === 1
        ? 'Delete this message?'
        : plural(messages, {
            one: 'Delete 1 message?',
            other: `Delete ${count(messages)} messages?`,
          }),
    body: (messages: number) =>
      plural(messages, {
        one: 'It will be gone from everybody’s chat, for good. A notification may have shown it already.',
        other:
          'They will be gone from everybody’s chat, for good. Notifications may have shown them already.',
      }),
    asAdmin:
      'You are deleting what somebody else wrote. Everybody sees that it was you, and it can’t be undone.',
    /** Of the selected messages. */
    others: (messages: number) =>
      plural(messages, {
        one: 'You have also selected 1 message that you can’t delete. It stays.',
        other: `You have also selected ${count(messages)} messages that you can’t delete. They stay.`,
      }),
    keep: 'Keep',
    delete: 'Delete for everybody',
  },

  /** Moderation: admins can hide other members' messages. */
  hiding: {
    title: 'Hide this message?',
    body: 'Nobody in the group sees it any more. Everybody sees that you have hidden it, and every admin can show it again.',
    stays: (author: string) =>
      `It stays on the devices of all members, and new members get it too, until ${author} or an admin deletes it.`,
    hide: 'Hide for everybody',
    showAgain: 'Show again',
  },

  thread: {
    title: 'Thread',
    inTopic: (topic: string) => `Thread in ${topic}`,
    replies: (count: number) => (count === 1 ? '1 reply' : `${count} replies`),
    answer: 'Reply in the thread',
    close: 'Close the thread',
    start: 'Reply in a thread',
    alsoSend: 'Also send to the conversation',
    unread: 'new',
    closed: 'The topic of this thread is closed.',
  },
  table: {
    title: 'Table',
    omitted: (rows: number) =>
      `${rows === 1 ? '1 more row is' : `${rows} more rows are`} not shown. Copy the text to get all.`,
    partOfFile: 'The file has more than is shown here.',
    notUtf8:
      'No preview: this is not plain text in the UTF-8 encoding. In Excel, save it as “CSV UTF-8”.',
  },
  messageDetails: {
    title: 'About this message',
    disappears: 'Disappears',
    written: 'Written',
    writtenAt: <Part>(time: string, author: Part) =>
      sentence`${time}, as the computer of ${author} says`,
    number: 'Number',
    /** `who` would complete the quorum; empty if no single member would. */
    noNumber: (who: string) =>
      `None so far. It gets its number ${who === '' ? 'when enough of you are online together' : `as soon as ${who} is back`}.`,
    delivery: 'Status',
    leftFor: 'Waits in the mailbox for',
    numberIs: (number: number) => `#${number}, the same for everybody. ${missingNumbers}`,
    final: 'Final here',
    finalSince: (time: string) => `Since ${time}`,
    finalEarlier: 'Since before this computer noted the time',
    storedBy: 'Stored by',
    notYetBy: 'Not yet by',
    readBy: 'Read by',
    asFarAsHeard: <Part>(names: Part) => sentence`${names}, as far as this computer has heard`,
    earlierTexts: 'Earlier texts',
    saidBefore: 'What it said before',
    watch: 'Watch how it got its number',
  },

  composer: {
    title: 'Write a message',
    field: 'Message',
    writeTo: (group: string) => `Write to ${group}`,
    write: 'Write a message',
    send: 'Send',
    sendHint: 'Send (Enter)',
    editing: 'Edit your message',
    keepText: 'Leave it as it was',
    emptyEdit: 'An edit can’t be empty. To remove the whole message, choose Delete in its menu.',
    /** The text begins with a command of the terminal program. */
    command: {
      title: (name: string) => `Send “${name}” as a message?`,
      words:
        'This is a command of Lockstep’s terminal program. Here it does nothing, and everybody in this chat would read it.',
      unknown: 'Lockstep can’t do this as a command. Everybody in this chat would read it.',
      send: 'Send as a message',
      keep: 'Don’t send',
    },
    discardEdit: {
      title: 'Discard your changes?',
      words: 'You are editing a message, and have not sent the changes yet.',
      discard: 'Discard',
      keep: 'Go on editing',
    },
    /** Texts that follow a file that is still being sent. */
    held: {
      title: 'Waits for your file.',
      sendNow: 'Send now',
    },
    /** The draft has one of the app's own links. */
    pasted: {
      invitation: (group: string) =>
        group === '' ? 'This is an invitation.' : `This is an invitation to “${group}”.`,
      device: 'This link adds a device. Don’t send it to other people.',
      open: 'Open it',
    },
    answerNobody: 'Answer nobody',
    cancelHint: 'Cancel (Escape)',
    names: 'Names',
    everybody: 'everybody in the group',
    writing: (names: readonly string[]) =>
      names.length > 3
        ? 'Several people are writing…'
        : `${and(names)} ${plural(names.length, { one: 'is', other: 'are' })} writing…`,
    bytes: (bytes: number, most: number) => `${count(bytes)} of ${count(most)} bytes`,
  },

  /** Link previews. */
  links: {
    add: 'Add a preview',
    addHint: (site: string) => `${site} will see the internet address of this computer.`,
    toSend: 'Preview to send',
    loading: (site: string) => `Asking ${site}…`,
    none: (site: string) => `There is no preview of this page at ${site}.`,
    remove: 'Send no preview',
    /** The accessible name. */
    preview: (title: string) => `Preview: ${title}`,
    /** Confirmation when the system registered no click. */
    asking: { question: 'Ask this site for a preview?', agree: 'Ask' },
  },

  /** Photos and other files. */
  files: {
    media: { file: 'File', picture: 'Photo', sound: 'Sound', video: 'Video' },
    kinds: {
      pdf: 'PDF',
      document: 'Document',
      table: 'Table',
      slides: 'Slides',
      drawing: 'Drawing',
      archive: 'Archive',
      text: 'Text',
      code: 'Code',
    },
    firstLines: 'First lines of the file',
    /** The accessible name. */
    named: (media: string, name: string) => `${media}: ${name}`,
    size: (bytes: number) => (bytes === 0 ? 'Empty' : fileSize(bytes)),
    choose: 'Add photos or files',
    toSend: 'Files to send',
    takeOff: (name: string) => `Do not send ${name}`,
    sending: (name: string) => `Sending ${name}`,
    dropFor: (group: string) => `Drop files here to send them to ${group}`,
    noFolders: 'Folders can’t be sent. Choose the files in them, or pack them into one file.',
    noFile: 'There was no file in what you dropped.',
    onlyAddress:
      'Only the address of this picture came along. To send the picture itself, save it first.',
    notOpenYet: 'You can send files here as soon as the group is open.',
    closed: 'Nothing can be sent to this group now.',
    noGroup: 'Start a group or join one first. Then you can send files.',
    /** The name of a picture that was pasted. */
    pasted: (day: string) => `Picture ${day}.png`,
    tooLarge: 'A file can have 4 GB at most.',
    noRoom: 'This disk is nearly full. Make room on it, and send the file again.',
    noRoomToOpen: 'This disk is nearly full. Make room on it, and open the file again.',
    notTaken: 'The file was not sent. Send it again.',
    notCopied: (why: string) => `The file could not be copied: ${why}`,
    unreadable: (name: string) =>
      `${name} can’t be read. Perhaps it was changed, moved or deleted. Add it again.`,
    isLost: 'Add it again',
    lost: (name: string) => `Add ${name} again`,
    many: {
      title: (files: number) => `Add ${count(files)} files?`,
      body: (bytes: number) =>
        `Together they have ${fileSize(bytes)}. Each becomes a message of its own, which everybody here gets.`,
      add: 'Add them',
      count: (files: number) => `${count(files)} files`,
      takeOff: 'Send none of them',
    },
    save: 'Save',
    saveIt: 'Save the file…',
    openNamed: (name: string) => `Open ${name}`,
    openIt: 'Open in another program',
    copyPicture: 'Copy picture',
    notPictured: 'The picture could not be copied.',
    onlySavedHere: 'It can’t be shown here. You can save it.',
    gif: 'GIF',
    onlySaved: 'Files of this kind can only be saved.',
    notOpened: (why: string) => `No program has opened it: ${why}`,
    open: 'Show it large',
    before: 'The picture before it',
    after: 'The next picture',
    unchanged: 'Send photos unchanged, as files',
    tellsPlace: 'They may tell where and when they were taken.',
    allUnchanged: 'Send unchanged',
    keepsPlace: (name: string, more: number) =>
      more === 0
        ? `“${name}” may tell where and when it was taken. Lockstep can’t remove that.`
        : `“${name}” and ${more} more may tell where and when they were taken. Lockstep can’t remove that.`,
    heldBack: (name: string) =>
      `“${name}” was not sent yet: it may tell where it was taken. Send it again if that is fine.`,
    notPlayed: 'This video can’t be played here. Open it in another program.',
    saveAs: 'Save the File',
    notHere: 'Not all of this file is here yet.',
    fetch: (size: number) => `Get it (${fileSize(size)})`,
    stop: 'Stop',
    coming: (here: number, size: number) => `${fileSize(here)} of ${fileSize(size)}`,
    free: 'Remove from this computer',
    last: {
      title: 'Remove the last copy?',
      body: 'Nobody else who is here has this file, or only somebody who has just joined. If you remove it, perhaps nobody can fetch it any more.',
      keep: 'Keep it',
      remove: 'Remove it',
    },
  },

  /** Zoom controls of the image viewer. */
  zoom: {
    in: 'Zoom in',
    out: 'Zoom out',
    size: 'Size of the picture',
    percent: (percent: number) => `${percent}%`,
  },

  gallery: {
    title: 'Photos and files',
    pictures: 'Media',
    files: 'Files',
    sound: 'Sound',
    nothing: 'Nobody has sent any yet.',
  },

  /** Audio and video attachments. */
  sound: {
    play: 'Play',
    pause: 'Pause',
    end: 'End the sound',
    place: 'Place in the sound',
    speed: (speed: number) => `Speed: ${speed}×`,
    times: (speed: number) => `${speed}×`,
  },

  voice: {
    title: 'Voice message',
    isNew: 'Not played yet',
    /** The voice message's file name. */
    name: (day: string) => `Voice message ${day}.m4a`,
    record: 'Record a voice message',
    recording: 'Recording',
    cancel: 'Cancel the recording',
    cancelHint: 'Cancel (Escape)',
    discarded: 'The recording was discarded.',
    undo: 'Undo',
    stop: 'Stop and listen',
    question: 'Record with the microphone?',
    agree: 'Record',
    refused: 'Lockstep may not use the microphone. Allow it in the settings of your system.',
    missing: 'No microphone was found. Connect one, and try again.',
    silent: 'The microphone does not work now. Perhaps another program uses it.',
  },

  emoji: {
    title: 'Emoji',
    all: 'All emoji',
    loading: 'Loading…',
    search: 'Search emoji',
    nothing: 'No emoji found.',
  },

  search: {
    found: 'Found',
    end: 'End the search',
    endHint: 'End the search here (Escape leads back)',
    toDay: 'Go to a day',
    monthBefore: 'Previous month',
    monthAfter: 'Next month',
    nothing: 'Nothing found.',
    hits: (hits: number) => `${count(hits)} found.`,
    newestHits: (hits: number) => `The newest ${count(hits)}.`,
    stillReading: 'Older messages are still being read.',
    /** Hints on the search syntax. */
    hints: {
      before: { query: 'before:2026-12-01', finds: 'older than that day' },
      after: { query: 'after:2026-12-01', finds: 'from that day on' },
      exact: { query: '"at the lake"', finds: 'exactly these words' },
      number: { query: '#1042', finds: 'the message with that number' },
      picture: { query: 'has:picture', finds: 'photos' },
      video: { query: 'has:video', finds: 'videos' },
      sound: { query: 'has:sound', finds: 'voice messages and music' },
      file: { query: 'has:file', finds: 'other files' },
      list: { query: 'has:list', finds: 'polls, tasks and lists' },
    },
    from: (name: string) => `from:${name}`,
    wroteBy: (name: string) => `what ${name} wrote`,
  },
};
