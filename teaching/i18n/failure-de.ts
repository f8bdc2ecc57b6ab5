/** The judge's sentence about a failure, in German. `shared/judge/failure.ts` has the English one. */
import { grammarOf } from '../../shared/i18n/grammar.ts';
import type { FailureFacts, TracedFailure } from '../../shared/trace/events.ts';
import type { FailureText } from './program-parts.ts';

const { and } = grammarOf('de');

/** Each continues "Das Programm …". */
const MISBEHAVIOURS: ReadonlyMap<string, string> = new Map([
  ['unstarted', 'ließ sich nicht starten'],
  ['malformed', 'gab eine ungültige Antwort'],
  ['ended', 'endete, statt zu antworten'],
  ['silent', 'antwortete nicht rechtzeitig'],
  ['flood', 'löste zu viele Ereignisse aus'],
  ['unrepeatable', 'antwortete anders als im selben Lauf zuvor'],
]);

export function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(3).replace('.', ',')} s`;
}

export function tellFailure({ at, facts, peers }: TracedFailure): FailureText | null {
  if (facts === undefined) return null;
  const when = `Bei ${seconds(at)}`;
  switch (facts.kind) {
    case 'misbehaviour': {
      const { deed, event, how, peer } = facts;
      const moment =
        how === 'unstarted' ? '' : `${when} bekam Peer ${peer} das Ereignis ${event}\n`;
      const did = MISBEHAVIOURS.get(how) ?? 'gab keine brauchbare Antwort';
      return { sentence: `${moment}Das Programm ${did}.`, diagnosis: deed };
    }
    case 'wrong-leader': {
      const { calmSince, highest, named, namedAt, peer } = facts;
      const name = named === null ? 'keine Leitung' : `Peer ${named} als Leitung`;
      const since = namedAt < at ? `, wie schon seit ${seconds(namedAt)}` : '';
      return {
        sentence: `${when} nannte Peer ${peer} ${name}${since}. Die höchste laufende ID war ${highest}. Seit ${seconds(calmSince)} war kein Peer gestartet oder abgestürzt, und das Netz war ganz.`,
      };
    }
    case 'lost': {
      const { write } = facts;
      const who = `${peers.length === 1 ? 'hatte Peer' : 'hatten die Peers'} ${and(peers.map(String))}`;
      return {
        sentence: `${when}, 10 s nach der letzten Störung oder dem letzten Schreiben, ${who} „${write.text}“ nicht zugestellt. Der Text war bei ${seconds(write.at)} an Peer ${write.peer} geschrieben worden.`,
      };
    }
    default:
      return { sentence: tellDelivery(facts) };
  }
}

function tellDelivery(facts: Extract<FailureFacts, { delivery: unknown }>): string {
  const { at, peer, seq, text } = facts.delivery;
  const deed = `Bei ${seconds(at)} stellte Peer ${peer} „${text}“ als Nummer ${seq} zu`;
  if (facts.kind === 'unwritten') return `${deed}, aber das hatte niemand geschrieben.`;
  if (facts.kind === 'out-of-turn') {
    const { due, isFirst } = facts;
    if (isFirst && due > 1)
      return `${deed}, aber die erste Nummer nach einem Neustart muss zwischen 1 und ${due} liegen.`;
    const hint = !isFirst && seq < due ? ' Ein Prozess stellt jede Nummer nur einmal zu.' : '';
    return `${deed}, aber Nummer ${due} war dran.${hint}`;
  }
  const { earlier } = facts;
  return `${deed}. Bei ${seconds(earlier.at)} hatte Peer ${earlier.peer} „${earlier.text}“ als Nummer ${earlier.seq} zugestellt.`;
}
