/** Texts of lists and topics. */
import { grammarOf } from '../grammar.ts';

const { count, countUpTo, plural } = grammarOf('en-GB');

const FIRST_PLACES = ['first', 'second', 'third', 'fourth', 'fifth'];

export const listsAndTopics = {
  lists: {
    title: 'Lists',
    add: 'Poll, event, list or topic',
    styles: { poll: 'Poll', task: 'Task', list: 'List', queue: 'Take turns' },
    /** The option of a task or a queue has no label of its own. */
    take: { poll: 'Yes', task: 'I’ll do it', list: 'Count me in', queue: 'Raise my hand' },
    seats: (taken: number, seats: number) =>
      seats === 1 ? (taken === 0 ? 'free' : 'taken') : `${count(taken)} of ${count(seats)} seats`,
    votes: (votes: number) => `${count(votes)} ${plural(votes, { one: 'vote', other: 'votes' })}`,
    people: (people: number) =>
      `${count(people)} ${plural(people, { one: 'person', other: 'people' })}`,
    inLine: 'in line',
    place: (place: number) => `${count(place)}.`,
    more: (people: number) => `+${count(people)}`,
    seated: 'You have a seat',
    yours: 'It’s yours',
    picked: 'You are on it',
    waits: (place: number) =>
      `You are ${FIRST_PLACES[place - 1] ?? `number ${count(place)}`} in line`,
    soFar: (standing: string) => `${standing} so far`,
    soFarHint:
      'This can still change. It is settled when enough of the group have got the newest clicks.',
    resultSoFar: 'Result so far',
    off: 'You are not on it',
    one: 'Pick one',
    any: 'Pick as many as you like',
    closed: 'Closed',
    close: 'Close…',
    closeTitle: 'Close this for everybody?',
    closeWords: 'The result stays as it is. Nobody can join in or step back any more.',
    closeIt: 'Close it',
    showAll: 'Who is on it',
    nobody: 'Nobody yet',
    addOption: 'Add an option',
    none: 'Nothing is planned. The next events, open polls and lists stand here.',
    show: 'Show',
    turns: {
      full: (list: string) => `Everything is taken: ${list}`,
      seated: (list: string) => `You have moved up and have a seat: ${list}`,
      unseated: (list: string, more: number) =>
        `In the group’s order you no longer have a seat: ${list}${more > 0 ? ` and ${more} more` : ''}`,
      next: (list: string) => `You are next: ${list}`,
    },
    form: {
      titles: { poll: 'New poll', task: 'New task', list: 'New list', queue: 'Take turns' },
      examples: {
        poll: 'When do we meet?',
        task: 'Who books the cabin?',
        list: 'Who brings what?',
        queue: 'Who wants to say something?',
      },
      preset: 'Kind of list',
      question: 'Question',
      options: 'Options',
      option: (number: number) => `Option ${number}`,
      label: 'Option',
      seats: 'Seats',
      seatsOf: (number: number) => `Seats of option ${number}`,
      noLimit: 'any',
      seatsHint: 'The first people get the seats. The next ones wait in line and move up.',
      isSingle: 'Each person picks only one',
      send: 'Send',
      add: 'Add',
      noQuestion: 'Write the question.',
      noOptions: 'Write at least one option.',
      twice: 'Two options are the same.',
      tooLong: 'An option is too long. Use fewer words.',
      wrongSeats: (most: number) =>
        `Seats are a number from 1 to ${count(most)}, or empty for no limit.`,
    },
  },

  topics: {
    title: 'Topics',
    everything: 'Everything',
    /** The unread count is capped at `most`. */
    unread: (messages: number, most: number) => countUpTo(most, messages),
    unreadAloud: 'unread',
    open: {
      title: 'New topic',
      label: 'Name of the topic',
      hint: 'Everybody in the group sees it and can write in it.',
    },
    rename: {
      title: 'Rename the topic',
      label: 'Name of the topic',
      hint: 'Everybody sees the new name.',
    },
    taken: 'Another topic has this name.',
    actions: (topic: string) => `More for ${topic}`,
    renameIt: 'Rename…',
    close: 'Close the topic',
    reopen: 'Open the topic again',
    mute: 'Mute',
    unmute: 'Unmute',
    asInGroup: 'As in the group',
    star: 'Star',
    unstar: 'Remove the star',
    starred: 'starred',
    muted: 'muted',
    filter: 'Find a topic',
    unreadOnes: 'Unread',
    otherOnes: 'Other topics',
    closedOnes: 'Closed',
    isClosed: 'This topic is closed. Its messages stay.',
    announcements: {
      label: 'announcements',
      mark: 'Announcement',
      begin: 'Use for announcements',
      end: 'Let everybody write',
      forMembers: 'Only admins write here. You can react and take seats.',
      forAdmins: 'Only admins write here. It notifies like a mention.',
    },
    empty: 'Nothing has been said in this topic yet.',
    show: (topic: string) => `Show only ${topic}`,
    move: 'Move to a topic',
    none: 'No topic',
    search: (topic: string) => `in:${topic}`,
    finds: 'what was said in that topic',
    exported: (topic: string) => `in ${topic}`,
  },
};
