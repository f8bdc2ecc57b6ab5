/** Localised words for a relay's state, or for the result of probing it. */
import { t } from '../i18n/texts.ts';
import { withoutPass } from './club-server.ts';
import type { ServerProbe, RelayRefusal, RelayState } from '../status/mailbox.ts';

/** A relay's display name, such as “relay.example”: its URL without `wss://` and without a pass. */
export function relayName(url: string): string {
  return withoutPass(url).replace(/^wss:\/\//, '');
}

/** The phrase that follows the relay's name, such as “does not answer”. */
export function describeRelay(
  state: RelayState | ServerProbe['result'],
  detail: RelayRefusal = 'other',
): string {
  return state === 'refusing' && detail !== 'other'
    ? t.mailbox.refusal[detail]
    : t.mailbox.relay[state];
}

/** “relay.example does not answer.” */
export function describeProbe({ detail, result, url }: ServerProbe): string {
  return `${relayName(url)} ${describeRelay(result, detail)}.`;
}
