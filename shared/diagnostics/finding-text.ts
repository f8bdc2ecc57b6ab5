/** Localised sentences for the findings of the connection diagnostics. */
import { assertNever } from '../assert.ts';
import type { Finding } from './findings.ts';
import type { Texts } from '../i18n/en.ts';

export function describeFinding(
  finding: Finding,
  { invite, ways }: Pick<Texts, 'invite' | 'ways'>,
): string {
  switch (finding.kind) {
    case 'all-linked':
      return ways.allLinked;
    case 'alone':
      return ways.alone;
    case 'not-linked': {
      const say: (who: string, place: string) => string = ways.answers[finding.answer];
      return say(finding.who, finding.place);
    }
    case 'not-found':
      return ways.notFound(finding.who);
    case 'only-here':
      return ways.onlyHere;
    case 'called':
      return ways.called;
    case 'not-called':
      return ways.notCalled;
    case 'nobody-to-call':
      return ways.nobodyToCall;
    case 'elsewhere-off':
      return ways.elsewhereOff;
    case 'no-udp':
      return invite.reachability.blocked;
    default:
      return assertNever(finding, 'finding');
  }
}

/** Technical details for users who know networks; empty if there are none. */
export function findingDetails(finding: Finding, { ways }: Pick<Texts, 'ways'>): string {
  if ('port' in finding) return ways.port(finding.port);
  const places = finding.kind === 'not-linked' ? (finding.places ?? []) : [];
  return places.length === 0 ? '' : ways.tried(places.join(', '));
}
