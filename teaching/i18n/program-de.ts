/** German texts about a program that the judge runs, and about a broken order. */
import { grammarOf } from '../../shared/i18n/grammar.ts';
import type { OrderViolation } from '../../shared/trace/order-checker.ts';
import type { Turn } from '../../shared/trace/program.ts';
import type { Routine } from '../../shared/trace/routine.ts';
import type { TimerChange } from '../../shared/trace/timers.ts';
import { seconds, tellFailure } from './failure-de.ts';
import type { ProgramTexts } from './program-en.ts';
import { type NameOf, receiversByType, typeOf } from './program-parts.ts';

const { and } = grammarOf('de');
const UNTYPED = 'Nachricht';

function tellCause({ cause, peer }: Turn, nameOf: NameOf): string {
  const name = nameOf(peer);
  switch (cause.kind) {
    case 'start':
      return `${name} startet.`;
    case 'restart':
      return `${name} startet neu, mit allem, was gespeichert war.`;
    case 'write':
      return `${name} schreibt „${cause.text}“.`;
    case 'timer':
      return `Bei ${name} läuft der Timer „${cause.name}“ ab.`;
    case 'message':
      return `${name} bekommt ${typeOf(cause.frame) || `eine ${UNTYPED}`} von ${cause.frame.from === peer ? 'sich selbst' : nameOf(cause.frame.from)}.`;
  }
}

function tellTurn(turn: Turn, nameOf: NameOf): string {
  const { delivered, named, peer } = turn;
  const deeds = [];
  if (named === null) deeds.push('nennt keine Leitung');
  else if (named !== undefined)
    deeds.push(`nennt ${named === peer ? 'sich selbst' : nameOf(named)} als Leitung`);
  if (delivered.length > 0)
    deeds.push(`stellt ${and(delivered.map(({ seq, text }) => `#${seq} „${text}“`))} zu`);
  for (const [type, receivers] of receiversByType(turn))
    deeds.push(
      `sendet ${type || `eine ${UNTYPED}`} an ${and(receivers.map((id) => (id === peer ? 'sich selbst' : nameOf(id))))}`,
    );
  const cause = tellCause(turn, nameOf);
  return deeds.length === 0 ? cause : `${cause} ${nameOf(peer)} ${and(deeds)}.`;
}

function tellViolation(violation: OrderViolation, nameOf: NameOf): string {
  const { peer, seq, text } = violation.delivery;
  const has = `${nameOf(peer)} hat „${text}“ als endgültige Nummer ${seq}`;
  if (violation.kind === 'unwritten') return `${has}, aber dieser Text wurde nicht geschrieben.`;
  if (violation.kind === 'out-of-turn') return `${has}, aber Nummer ${violation.due} war dran.`;
  const { earlier } = violation;
  return `${has}, aber ${nameOf(earlier.peer)} hat „${earlier.text}“ als Nummer ${earlier.seq}.`;
}

function timerChange(change: TimerChange): string {
  if (change.kind === 'cancelled') return `löscht Timer ${change.name}`;
  return `stellt Timer ${change.name}${change.kind === 'set' ? '' : ' neu'}: ${change.delayMs} ms`;
}

function fold(ms: number, { debuggingLines, fired, messages, timerChanges }: Routine): string[] {
  const parts = [
    ...[...messages].map(([type, count]) => `${count} × ${type || UNTYPED}`),
    ...(debuggingLines > 0
      ? [`${debuggingLines} Debug-${debuggingLines === 1 ? 'Zeile' : 'Zeilen'}`]
      : []),
    ...[...fired].map(([name, count]) => `${count} × Timer ${name} läuft ab`),
    ...(timerChanges > 0
      ? [`${timerChanges} Timer-${timerChanges === 1 ? 'Änderung' : 'Änderungen'}`]
      : []),
  ];
  const time = `${(ms / 1_000).toFixed(1).replace('.', ',')} s`;
  return parts.length === 0 ? [`${time} vergehen`] : [`${time} mit Wiederholungen`, ...parts];
}

export const programGerman: ProgramTexts = {
  untyped: UNTYPED,
  tellTurn,
  tellViolation,
  tellFailure,
  failed: (rule) =>
    rule === null ? 'Das Programm lässt sich nicht prüfen' : `Regel ${rule} ist verletzt`,
  rules: {
    1: 'Sind die Störungen vorbei, nennt jeder laufende Peer die höchste laufende ID.',
    2: 'Eine Nummer hat einen Text, ein Text hat eine Nummer, und jemand hat ihn geschrieben.',
    3: 'Ein Prozess stellt 1, 2, 3, … ohne Lücke zu.',
    4: 'Ein Text, dessen „write“ beantwortet wurde, geht nie verloren.',
  },
  toFault: 'Zu diesem Moment',
  clickHint:
    'Drück auf einen Pfeil, um seine Nachricht zu sehen. Weiter oben steht, was hierher geführt hat.',
  involved: 'am Fehler beteiligt',
  twoOrders: 'Zwei endgültige Reihenfolgen',
  noConflict: 'Bisher kein Widerspruch beim Zustellen',
  namesNobody: 'nennt keine Leitung',
  periodic: 'periodisch',
  periodicHint: 'Dieselbe Nachricht auf demselben Weg, in regelmäßigen Abständen',
  typeHint: (type) => `Nachrichten vom Typ ${type}`,
  fold,
  timer: (name) => `Timer ${name} läuft ab`,
  timerChange,
  waitingTimers: 'Timer, die in diesem Moment warten',
  waitingTimer: ({ due, name, setAt }) =>
    `„${name}“, gestellt bei ${seconds(setAt)}, fällig bei ${seconds(due)}`,
  noTimer: 'keiner',
  moreLines: (count) => `und ${count} mehr`,
  stores: 'speichert',
  disks: 'Speicher',
  emptyDisk: 'Nichts ist gespeichert.',
  shortened: 'Davon hat die Aufnahme nur den Anfang:',
  legend: {
    delivered: 'zugestellt',
    wrong: 'verletzt die Reihenfolge',
    again: 'zweimal zugestellt',
  },
  times: (count) => `${count}-mal zugestellt`,
  sides: { textbook: 'Lehrbuch-Bully', lockstep: 'Lockstep', label: 'Wessen Lauf erzählt wird' },
};
