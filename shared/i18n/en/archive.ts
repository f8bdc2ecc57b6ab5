/** Texts of importing another messenger's chat, and of the archive that it becomes. */
import { grammarOf } from '../grammar.ts';

const { count, plural } = grammarOf('en-GB');

export const archive = {
  archive: {
    kind: 'Old chat',
    named: (title: string) => `Old chat: ${title}`,
    unsigned: 'A copy, not signed by the people in it.',
    broughtBy: (name: string, messenger: string) =>
      `${name} brought this copy from ${messenger}. The people in it have not signed it, and it may have been changed.`,
    read: 'Read',
    opening: 'Opening the old chat…',
    messages: 'Messages of the old chat',
    count: (messages: number) =>
      plural(messages, { one: '1 message', other: `${count(messages)} messages` }),
    span: (first: string, last: string) => `${first} to ${last}`,
    attachments: (files: number) =>
      plural(files, {
        one: '1 attachment left out',
        other: `${count(files)} attachments left out`,
      }),
    leftOut: 'Attachment left out',
    search: 'Search the old chat',
    searching: 'Searching…',
    hit: (at: number, hits: number) => `${count(at)} of ${count(hits)}`,
    noHit: 'Nothing found',
    previousHit: 'Previous match',
    nextHit: 'Next match',
    month: 'Go to a month',
    unreadable: 'The file can’t be read any more.',
    reply: 'Reply in the thread',
    repliedOn: (day: string) => ` · ${day}`,
    found: 'In old chats',
    foundNotes: (notes: string) => `: ${notes}`,
    nothingNewer: 'Nothing found outside the old chats.',
    unsearched: {
      missing: (chats: number) =>
        plural(chats, {
          one: '1 old chat is not searched: its file isn’t on this device.',
          other: `${count(chats)} old chats are not searched: their files aren’t on this device.`,
        }),
      pending: (chats: number) =>
        plural(chats, {
          one: '1 old chat is not searched until its message has a number.',
          other: `${count(chats)} old chats are not searched until their messages have numbers.`,
        }),
      refused: (chats: number) =>
        plural(chats, {
          one: '1 old chat is not searched: it is damaged, or there is no room for it.',
          other: `${count(chats)} old chats are not searched: they are damaged, or there is no room for them.`,
        }),
    },
    refusals: {
      'unknown-format':
        'This is neither a chat that WhatsApp has exported nor Telegram’s JSON, nor Slack’s ZIP file.',
      html: 'This is a web page. Export the chat from Telegram again, and choose JSON as the format.',
      empty: 'There are no messages in this file.',
      damaged: 'The file is damaged or incomplete.',
      encoding:
        'This is not a text in UTF-8. Choose the file as the messenger has exported it, or save it as UTF-8.',
      encrypted: 'This ZIP file has a password. Unpack it, and choose the chat in it.',
      'no-chat': 'There is no chat in this ZIP file.',
      'several-chats': 'There are several texts in this ZIP file. Unpack it, and choose the chat.',
      'several-workspaces':
        'There are several Slack exports in this ZIP file. Pack one of them alone.',
      'bad-list': (name: string) => `${name} in this export is damaged.`,
      'long-list': (name: string) =>
        `${name} in this export lists more people or channels than Lockstep can read.`,
      'not-archive':
        'This file has the name of an old chat, but this version of Lockstep can’t show it as one.',
      'too-large': (text: string, json: string) =>
        `This is too large. An old chat has at most ${text} of text, and Telegram’s file at most ${json}.`,
      'too-many': (most: number) =>
        `An old chat has at most ${count(most)} messages, and this one has more.`,
      'bad-dates': (line: number) =>
        `Many dates in this file can’t be read, lie in the future or don’t fit the others, first in line ${count(line)}. Set the phone to another language, such as English, and export the chat again.`,
      'too-long': (line: number) =>
        `The message in line ${count(line)} is longer than any messenger allows.`,
      'bad-line': (line: number) => `The file is damaged in line ${count(line)}.`,
    },
  },
  importing: {
    title: 'Import an old chat',
    about:
      'Bring a chat from another messenger. It becomes one file that this group can read and search. You see a preview first.',
    steps: [
      {
        messenger: 'WhatsApp',
        steps: 'In the chat’s menu choose “Export chat”, and save the text or ZIP file.',
      },
      {
        messenger: 'Telegram',
        steps:
          'On a computer, choose “Export chat history” in the chat’s menu, with JSON as the format. The file is called result.json.',
      },
      {
        messenger: 'Slack',
        steps:
          'An owner or admin chooses “Import/Export Data” in the workspace’s settings, and downloads the ZIP file.',
      },
    ],
    limit: (messages: number, size: string) =>
      `Up to ${count(messages)} messages and ${size} of text. Photos and other attachments are left out.`,
    choose: 'Choose the file…',
    chooseAnother: 'Another file…',
    reading: (name: string) => `Reading ${name}…`,
    whichChat:
      'This file holds a whole account. Which chat do you want to bring? The others stay with you.',
    findChat: 'Find a chat',
    untitled: 'Without a name',
    moreChats: (chats: number) => `Type a name to find the other ${count(chats)}.`,
    whichDates: 'The dates can be read in several ways. When was this chat?',
    orders: {
      'day-first': 'Day, month, year',
      'month-first': 'Month, day, year',
      'year-first': 'Year, month, day',
    },
    means: {
      am: (word: string) => `“${word}” means before noon`,
      pm: (word: string) => `“${word}” means after noon`,
    },
    startsAt: (time: string) => `starting at ${time}`,
    found: (messages: string, people: number, messenger: string) =>
      `${messages} by ${plural(people, { one: '1 person', other: `${count(people)} people` })}, from ${messenger}`,
    samples: 'The first messages',
    leftOut: (files: number) =>
      files === 0
        ? ''
        : plural(files, {
            one: '1 photo or other attachment is left out.',
            other: `${count(files)} photos and other attachments are left out.`,
          }),
    alsoLeftOut: 'Reactions and links between replies don’t come along.',
    doubts: {
      skipped: (lines: number, first: string) =>
        plural(lines, {
          one: `Line ${first} of the file can’t be read as a message, and is left out.`,
          other: `${count(lines)} parts of the file can’t be read as messages, and are left out (first in lines ${first}).`,
        }),
      keptAsText: (lines: number, first: string) =>
        plural(lines, {
          one: `Line ${first} begins like a message, but doesn’t fit the others. It stays part of the message above it.`,
          other: `${count(lines)} lines begin like a message, but don’t fit the others (first ${first}). Each stays part of the message above it.`,
        }),
      outOfOrder: (lines: number, first: string) =>
        plural(lines, {
          one: `The message in line ${first} is older than the one above it. Somebody may have pasted it there.`,
          other: `${count(lines)} messages are older than the one above them (first in lines ${first}). Somebody may have pasted them there.`,
        }),
      unclearName: (lines: number, first: string) =>
        plural(lines, {
          one: `In line ${first} it isn’t certain which words are a name. All words are kept.`,
          other: `In ${count(lines)} lines it isn’t certain which words are a name (first ${first}). All words are kept.`,
        }),
      partial: (lines: number, first: string) =>
        plural(lines, {
          one: `The file has only a part of the message in line ${first}.`,
          other: `The file has only a part of ${count(lines)} messages (first in lines ${first}).`,
        }),
    },
    slack: {
      whoReads: 'Everybody in this group can read the ticked channels, also those who join later.',
      about:
        'Each ticked channel becomes an old chat in the topic of its name. Files are only named, and reactions don’t come along.',
      kinds: {
        public: 'Public channels',
        private: 'Private channels',
        direct: 'Direct messages',
        unlisted: 'Not in the export’s lists, perhaps private',
      },
      all: 'Tick all',
      none: 'Untick all',
      isHere: 'Already in this group',
      isPartlyNew: (days: string) => `Only what is new: ${days}`,
      isUncertain: 'Imported before. Download that old chat first, or its messages come twice.',
      isClosed: 'Its topic is closed',
      notPublic: (names: string) =>
        `Not public in Slack: ${names}. The whole group will read that, too.`,
      share: (channels: number) =>
        plural(channels, { one: 'Send 1 channel', other: `Send ${count(channels)} channels` }),
      sending: (title: string, at: number, all: number) =>
        `Bringing ${title} (${count(at)} of ${count(all)})…`,
      closing:
        'If you close this, the channels that are sent stay, and you can bring the others later.',
      sent: (channels: number, messages: string) =>
        `${plural(channels, { one: '1 channel', other: `${count(channels)} channels` })} with ${messages} sent.`,
      empty: (names: string) => `No messages in ${names}.`,
      damaged: (files: number, first: string) =>
        `Some messages can’t be read, and are left out. Damaged files: ${count(files)}, first ${first}.`,
      stopped: (title: string) => `The import has stopped at ${title}.`,
      inDraft: 'Its file is in the draft of its topic.',
    },
    garbled: (messages: number) =>
      plural(messages, {
        one: '1 message has letters that can’t be read. Was the file saved by another program?',
        other: `${count(messages)} messages have letters that can’t be read. Was the file saved by another program?`,
      }),
    name: 'Name of the old chat',
    whoReads:
      'Everybody in this group can read it, also those who join later, with all names and phone numbers in it.',
    share: 'Send to the group',
  },
};
