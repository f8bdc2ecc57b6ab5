/** Texts about calls. */
import type { calls as texts } from '../en/calls.ts';
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('de');

const duration = (seconds: number): string =>
  seconds < 60 ? `${seconds} Sek.` : `${Math.round(seconds / 60)} Min.`;

export const calls = {
  calls: {
    call: 'Anruf',
    start: 'Anrufen',
    named: (title: string) => `Anruf · ${title}`,
    incoming: 'Eingehender Anruf',
    missed: 'Verpasster Anruf',
    started: (name: string) => `${name} hat einen Anruf gestartet`,
    rings: (name: string) => `${name} ruft an.`,
    ongoing: (names: readonly string[]) =>
      names.length === 1 ? `${and(names)} ist in einem Anruf` : `${and(names)} telefonieren`,
    answer: 'Annehmen',
    decline: 'Ablehnen',
    join: 'Teilnehmen',
    show: 'Anruf zeigen',
    leave: 'Auflegen',
    mute: 'Stummschalten',
    camera: 'Kamera',
    screen: 'Bildschirm zeigen',
    row: {
      held: (seconds: number) => `Anruf · ${duration(seconds)}`,
      missed: (name: string) => `Verpasster Anruf von ${name}`,
      declined: (name: string) => `Abgelehnter Anruf von ${name}`,
      youDeclined: (name: string) => `Du hast einen Anruf von ${name} abgelehnt`,
      failed: 'Anruf · keine Verbindung',
      own: {
        alone: 'Niemand hat an deinem Anruf teilgenommen',
        unanswered: (name: string) => `${name} hat deinen Anruf nicht angenommen`,
        cancelled: (name: string) => `Du hast deinen Anruf abgebrochen, ${name} hat ihn verpasst`,
        declined: (name: string) => `${name} hat deinen Anruf abgelehnt`,
      },
    },
  },
} satisfies typeof texts;
