/** Formats the findings of the connectivity diagnostics for the terminal. */
import { findingDetails, describeFinding } from '../../../shared/diagnostics/finding-text.ts';
import type { Finding } from '../../../shared/diagnostics/findings.ts';
import { english } from '../../../shared/i18n/en.ts';
import { formatAddress, parseAddress } from '../../peer/network/addresses.ts';
import { probePort } from '../../platform/network/port-probe.ts';
import { printable } from './status-lines.ts';

/** The app offers a button that resolves these findings; the terminal names an option instead. */
const OPTIONS: Readonly<Partial<Record<Finding['kind'], string>>> = {
  'only-here': 'start this peer with --host 0.0.0.0',
  'elsewhere-off': 'start this peer with --anywhere',
};

export function findingLines(finding: Finding): readonly string[] {
  const command = 'command' in finding ? finding.command : null;
  const details = findingDetails(finding, english);
  const option = OPTIONS[finding.kind];
  return [
    printable(describeFinding(finding, english)),
    ...(details === '' ? [] : [`   ${printable(details)}`]),
    ...(command === null ? [] : [`   ${command}`]),
    ...(option === undefined ? [] : [`   ${option}`]),
  ];
}

/** `check HOST:PORT`: probes that address. The exit code is 0 if a peer answers. */
export async function runCheckCommand(
  text: string | undefined,
): Promise<{ readonly code: 0 | 1 | 2; readonly words: string }> {
  const address = parseAddress(text ?? '');
  if (!address.ok) return { code: 2, words: `check needs HOST:PORT: ${address.error}` };
  const place = formatAddress(address.value);
  const answer = await probePort(address.value);
  const words =
    answer === 'answers'
      ? `A peer answers at ${place}.`
      : findingLines({ kind: 'not-linked', who: place, place, answer }).join('\n');
  return { code: answer === 'answers' ? 0 : 1, words };
}
