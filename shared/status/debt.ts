/** What has yet to leave a device: only `messages`, which have ticks of their own, or also other `actions`, such as a removal. */
export type Debt = 'messages' | 'actions';

export function weightiestOf(debts: readonly (Debt | null)[]): Debt | null {
  return debts.includes('actions') ? 'actions' : debts.includes('messages') ? 'messages' : null;
}
