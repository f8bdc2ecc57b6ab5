/** The part of the Network Information API that detects a metered connection. Only Chromium has it. */
interface NetworkNavigator {
  readonly connection?: { readonly saveData?: boolean; readonly type?: string };
}

/** Safari and Firefox don't tell a mobile network from Wi-Fi, so a larger download always waits for the user's tap. */
const UNASKED_BYTES_MAX = 25 * 1024 * 1024;

/** Whether the user may have to pay for a download of this size now. */
export function isMetered(bytes: number): boolean {
  const { connection } = navigator as NetworkNavigator;
  return (
    bytes > UNASKED_BYTES_MAX || connection?.saveData === true || connection?.type === 'cellular'
  );
}
