/** Localised sentences for the findings of the connection diagnostics. */
import type { Texts } from '../i18n/en.ts';
import { assertNever } from '../util/assert.ts';
import type { Finding } from './findings.ts';

export function describeFinding(
  finding: Finding,
  { invite, diagnostics }: Pick<Texts, 'invite' | 'diagnostics'>,
): string {
  switch (finding.kind) {
    case 'server':
      return diagnostics.server[finding.obstacle](finding.origin.replace(/^\w+:\/\//, ''));
    case 'all-linked':
      return diagnostics.allLinked;
    case 'alone':
      return diagnostics.alone;
    case 'not-linked': {
      const say: (who: string, place: string) => string = diagnostics.answers[finding.answer];
      return say(finding.who, finding.place);
    }
    case 'not-found':
      return diagnostics.notFound(finding.who);
    case 'only-here':
      return diagnostics.onlyHere;
    case 'called':
      return diagnostics.called;
    case 'not-called':
      return diagnostics.notCalled;
    case 'nobody-to-call':
      return diagnostics.nobodyToCall;
    case 'elsewhere-off':
      return diagnostics.elsewhereOff;
    case 'no-udp':
      return invite.reachability.blocked;
    default:
      return assertNever(finding, 'finding');
  }
}

/** Technical details for users who know networks; empty if there are none. */
export function findingDetails(
  finding: Finding,
  { diagnostics }: Pick<Texts, 'diagnostics'>,
): string {
  if (finding.kind === 'server')
    return finding.obstacle === 'private-address'
      ? diagnostics.allowServer(finding.origin)
      : diagnostics.checkServer;
  if ('port' in finding) return diagnostics.port(finding.port);
  const places = finding.kind === 'not-linked' ? (finding.places ?? []) : [];
  return places.length === 0 ? '' : diagnostics.tried(places.join(', '));
}
