/** The part of the Network Information API that detects a metered connection. Only Chromium has it. */
interface NetworkNavigator {
  readonly connection?: { readonly saveData?: boolean; readonly type?: string };
}

/** Whether the user pays for traffic now; false where the browser does not tell. */
export function isMetered(): boolean {
  const { connection } = navigator as NetworkNavigator;
  return connection?.saveData === true || connection?.type === 'cellular';
}
