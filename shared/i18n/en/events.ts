/** Texts of events. */
import { grammarOf } from '../grammar.ts';

const { count, or } = grammarOf('en-GB');

export const events = {
  events: {
    answers: { going: 'Going', maybe: 'Maybe', declined: 'Can’t' },
    cancelled: 'Cancelled',
    name: 'Event',
    over: 'Over',
    going: (people: number) => `${count(people)} going`,
    addToCalendar: 'Add to calendar',
    updateCalendar: 'Update calendar',
    deleteOld: 'If your calendar still has the old entry, delete it.',
    copy: 'Copy details',
    copied: 'Copied',
    move: 'Move…',
    cancel: {
      open: 'Cancel…',
      title: 'Cancel this event?',
      words: 'The group gets a message. You can’t undo this.',
      confirm: 'Cancel event',
      keep: 'Keep it',
    },
    inherited: {
      title: 'Only an admin can change this event',
      words: (admins: readonly string[]) =>
        `You made it on the device that you lost. Ask ${or(admins) || 'an admin'} to move or cancel it. If it is moved, all answers stay.`,
    },
    form: {
      create: 'New event',
      move: 'Move the event',
      moveHint: 'The group gets a message. All answers stay.',
      title: 'Title',
      isAllDay: 'All day',
      start: { label: 'Start', date: 'Start date', time: 'Start time' },
      end: { label: 'End (optional)', date: 'End date', time: 'End time' },
      place: 'Place (optional)',
      noTitle: 'Write a title.',
      inPast: 'This start is in the past.',
      noDate: 'Choose the day.',
      noStartTime: 'Choose the start time, or tick “All day”.',
      noEndTime: 'Choose the end time too.',
      noEndDate: 'It can’t end before it starts. For the next day, choose an end date.',
      incomplete: 'A date or time is incomplete or doesn’t exist.',
      wrongYear: 'Check the year.',
      skippedTime: (time: string) => `There is no ${time} on that day: the clocks go forward.`,
      endsEarly: 'The event can’t end before it starts.',
      longPlace: 'The place is too long. Use fewer words.',
      unchanged: 'Change the time or the place.',
    },
    notices: {
      moved: (timeAndPlace: string) => `Moved to ${timeAndPlace}`,
      cancelled: (time: string) => `Cancelled: ${time}`,
    },
  },
};
