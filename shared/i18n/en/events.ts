/** Texts of events. */
export const events = {
  events: {
    answers: { going: 'Going', maybe: 'Maybe', declined: 'Can’t' },
    cancelled: 'Cancelled',
    notices: {
      moved: (timeAndPlace: string) => `Moved to ${timeAndPlace}`,
      cancelled: (time: string) => `Cancelled: ${time}`,
    },
  },
};
