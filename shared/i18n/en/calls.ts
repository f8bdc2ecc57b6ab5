/** Texts about calls. */
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('en-GB');

const duration = (seconds: number): string =>
  seconds < 60 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;

export const calls = {
  calls: {
    call: 'Call',
    start: 'Call',
    named: (title: string) => `Call · ${title}`,
    incoming: 'Incoming call',
    missed: 'Missed call',
    started: (name: string) => `${name} has started a call`,
    rings: (name: string) => `${name} is calling.`,
    ongoing: (names: readonly string[]) =>
      names.length === 1 ? `${and(names)} is in a call` : `${and(names)} are talking`,
    answer: 'Answer',
    decline: 'Decline',
    join: 'Join',
    show: 'Show call',
    leave: 'Leave',
    mute: 'Mute',
    camera: 'Camera',
    screen: 'Show screen',
    row: {
      held: (seconds: number) => `Call · ${duration(seconds)}`,
      missed: (name: string) => `Missed call from ${name}`,
      declined: (name: string) => `Declined call from ${name}`,
      youDeclined: (name: string) => `You declined a call from ${name}`,
      failed: 'Call · no connection',
      own: {
        alone: 'Nobody joined your call',
        unanswered: (name: string) => `${name} did not answer your call`,
        cancelled: (name: string) => `You cancelled your call, and ${name} missed it`,
        declined: (name: string) => `${name} declined your call`,
      },
    },
  },
};
