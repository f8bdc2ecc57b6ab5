/** Whether a person of the selected group has a shield. */
import type { PersonKey } from '../../../shared/model.ts';
import { hasShield } from '../../../shared/safety-check.ts';
import { useChat } from '../../store/store-context.tsx';

export function useShield(who: PersonKey | undefined): boolean {
  return useChat(
    ({ comparisons, status }) =>
      who !== undefined && status !== null && hasShield(who, comparisons, status.members),
  );
}
