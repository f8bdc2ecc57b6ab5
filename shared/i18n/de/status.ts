/** The German translation of en/status.ts. */
import type { SeqGapCause } from '../../view/seq-gap.ts';
import type { status as texts } from '../en/status.ts';
import { grammarOf } from '../grammar.ts';

const { and, count, plural } = grammarOf('de');

const CAUSES: Readonly<Record<SeqGapCause, readonly [one: string, other: string]>> = {
  message: ['Nachricht in einem anderen Thema', 'Nachrichten in anderen Themen'],
  reaction: ['Reaktion', 'Reaktionen'],
  edit: ['Bearbeitung', 'Bearbeitungen'],
  deletion: ['Löschung', 'Löschungen'],
  list: ['Schritt in einer Liste', 'Schritte in Listen'],
  topic: ['Änderung an einem Thema', 'Änderungen an Themen'],
  invite: ['Änderung an einer Einladung', 'Änderungen an Einladungen'],
  member: ['Änderung bei einem Mitglied', 'Änderungen bei Mitgliedern'],
  election: ['Wahl der Leitung', 'Wahlen der Leitung'],
  voters: ['Änderung der Stimmberechtigten', 'Änderungen der Stimmberechtigten'],
  features: ['Angabe, was eine App lesen kann', 'Angaben, was eine App lesen kann'],
  housekeeping: ['automatischen Eintrag einer App', 'automatische Einträge von Apps'],
  other: ['anderen Eintrag', 'andere Einträge'],
};

function precedes(who: string | null, id: number | null, rank: string): string {
  return `${who === null ? 'Du hast' : `${who} hat`} ${id === null ? 'Vorrang' : `${rank} ID (${id})`}`;
}

export const status = {
  status: {
    title: 'Status',
    address: 'Adresse',
    otherAddresses: 'Weitere Adressen',
    copyAddress: 'Adresse kopieren',
    addressCopied: 'Adresse kopiert',
    quorum: (isThere: boolean) => (isThere ? 'Ja' : 'Nein'),
    voters: (there: number, all: number) => `${there} von ${all}`,
    tookOver: (who: string, from: string, when: string) => `${who} hat ${from} abgelöst, ${when}`,
    changedDevice: (who: string, when: string) =>
      `Ein anderes Gerät von ${who} hat übernommen, ${when}`,
    byMail: {
      messages: 'Nachrichten kommen per Post',
      numbers: 'Nummern kommen per Post',
      lastAt: (time) => `Die letzten kamen um ${time}.`,
      follow: (names) => `Die Nummern folgen, sobald ${names || 'ein Quorum'} verbunden ist.`,
      followAll: (names) => `Die Nummern folgen, sobald mehr von ihnen verbunden sind: ${names}.`,
      role: 'Nicht verbunden',
      quorum: 'Nicht hier',
    },
    slow: 'Das Netz ist langsam.',
    id: (id: number) => `ID ${id}`,
    online: 'online',
    windowTitle: (name: string, role: string) => `${name} · ${role}`,
    leads: (who: string | null) => (who === null ? 'Du leitest' : `${who} leitet`),
    forNow: (leads: string) => `${leads} vorläufig`,
    ownDevice: 'Dein anderes Gerät',
    withoutLeader: {
      opening: 'Verbinden …',
      electing: 'Leitung wird gewählt …',
      waiting: 'Niemand leitet',
    },
    why: {
      highest: (id) =>
        id === null ? 'Vorrang unter allen, die online sind' : `höchste ID online: ${id}`,
      'highest-voter': (id) =>
        id === null
          ? 'Vorrang unter den Computern, die online sind'
          : `höchste ID der Computer online: ${id}`,
      electing: (hasIds) =>
        hasIds ? 'die höchste ID online gewinnt' : 'wer Vorrang hat und online ist, übernimmt',
      higher: (who: string | null, id: number | null, cause: string) =>
        `${precedes(who, id, 'eine höhere')}, ${cause}.`,
      new: (who: string | null, time: string | null) =>
        `${who === null ? 'bist aber neu und übernimmst' : 'ist aber neu und übernimmt'} ${time === null ? 'innerhalb einer Stunde' : `um ${time}`}`,
      'cut-off': (who: string | null) =>
        `${who === null ? 'erreichst' : 'erreicht'} aber zu wenige der anderen`,
      'catching-up': (who: string | null) => `${who === null ? 'holst' : 'holt'} aber noch auf`,
      'no-vote': (who: string | null) => `${who === null ? 'hast' : 'hat'} aber keine Stimme`,
      unexplained: (who: string | null) => `${who === null ? 'leitest' : 'leitet'} aber noch nicht`,
      unstable: (who: string | null, id: number | null, breaks: number, minutes: number) =>
        `${precedes(who, id, 'die höchste')}, aber die Verbindung ist ` +
        `${plural(breaks, { one: 'einmal', other: `${count(breaks)}-mal` })} abgerissen. ${who === null ? 'Du leitest' : `${who} leitet`} ` +
        `${minutes === 0 ? 'gleich' : plural(minutes, { one: 'in einer Minute', other: `in ${count(minutes)} Minuten` })} wieder.`,
      waits: (names: string, isChoice: boolean) =>
        `Die Nachrichtennummern warten${names && ` auf ${isChoice ? 'einige von ' : ''}${names}`}.`,
    },
  },

  gap: {
    cause: (cause: SeqGapCause, times: number) =>
      `${count(times)} ${plural(times, { one: CAUSES[cause][0], other: CAUSES[cause][1] })}`,
    explained: (from: number, to: number, causes: readonly string[]) =>
      `${from === to ? `#${from} ging` : `#${from} bis #${to} gingen`} an ${and(causes)}.`,
  },
} satisfies typeof texts;
