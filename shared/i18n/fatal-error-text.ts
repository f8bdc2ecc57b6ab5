/** Maps the error that stopped a group on this computer to its localised explanation. */
import type { PeerError } from '../model.ts';
import { t } from './texts.ts';

type Ending = typeof t.endings.other;

export function fatalErrorTextOf(error: PeerError | null): Ending {
  if (error?.isGone === true) return t.endings.gone;
  if (error?.hasLeft === true) return t.endings.left;
  const endings: Partial<Record<string, Ending>> = t.endings;
  return (error === null ? undefined : endings[error.code]) ?? t.endings.other;
}
