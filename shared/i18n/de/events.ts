/** Texts of events. */
import type { events as english } from '../en/events.ts';

export const events = {
  events: {
    answers: { going: 'Bin dabei', maybe: 'Vielleicht', declined: 'Kann nicht' },
    cancelled: 'Abgesagt',
    notices: {
      moved: (timeAndPlace: string) => `Verlegt auf ${timeAndPlace}`,
      cancelled: (time: string) => `Abgesagt: ${time}`,
    },
  },
} satisfies typeof english;
