/** Texts of what spans all groups: marks in the group list, saved messages, and the search in all groups. */
import { grammarOf } from '../grammar.ts';

const { and, count } = grammarOf('en-GB');

export const overview = {
  groupMarks: {
    markUnread: 'Mark as unread',
    markRead: 'Mark as read',
    markedUnread: 'marked as unread',
    pin: 'Keep on top of my list',
    unpin: 'Stop keeping on top',
    pinned: 'kept on top',
    archive: 'Archive',
    unarchive: 'Take out of the archive',
    archived: 'Archived',
    archiveHint: 'A new message brings a group back, unless it is muted.',
  },

  muting: {
    mute: 'Mute',
    unmute: 'Unmute',
    durations: { hour: 'For an hour', day: 'For a day', week: 'For a week' },
    always: 'Until I unmute it',
    muted: 'Muted',
    until: (time: string) => `Muted until ${time}`,
  },

  mentions: {
    nothing: 'Here you find the messages that mention you, and new replies in your threads.',
    inThread: (title: string) => `Thread: ${title}`,
  },
  bookmarks: {
    title: 'Saved messages',
    add: 'Add to saved messages',
    remove: 'Remove from saved messages',
    mark: 'Saved',
    remind: {
      title: 'Remind me',
      hour: 'In an hour',
      tomorrow: 'Tomorrow morning',
      nextWeek: 'On Monday morning',
      atTime: 'At a time…',
      cancel: 'Remove the reminder',
      instead: 'For a reminder that only you see, choose “Remind me” in the menu of any message.',
      when: 'Day and time',
      past: 'Choose a time in the future.',
      hint: 'If Lockstep is not running then, it reminds you at its next start.',
      hintInPage: 'If this page is closed then, it reminds you when you open it.',
      mark: (time: string) => `Reminder: ${time}`,
    },
    hint: 'Only you see what you save.',
    nothing: 'Nothing saved yet. In the menu of a message, choose “Add to saved messages”.',
    full: (max: number) =>
      `You have saved ${count(max)} messages, which is the limit. Remove some first.`,
  },

  allGroups: {
    search: 'Search all groups',
    clear: 'Clear the search',
    messages: 'Messages',
    searchFor: (query: string) => `Search all groups for “${query}”`,
    more: 'Show more',
    nothing: 'No messages found.',
    narrow: 'Add a word to find older ones.',
    unreadable: (groups: readonly string[]) => `Left out, because not open: ${and(groups)}.`,
  },

  linkGallery: {
    title: 'Links',
  },
};
