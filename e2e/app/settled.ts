/** Waits until the windows of a group have converged. */
import { expect, vi } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { WINDOW_POLL } from '../setup/poll.ts';
import type { AppDriver } from './electron-app.ts';

interface Expected {
  readonly leader: number;
  /** Voters that are up, headless ones included. Default: the windows. */
  readonly connected?: number;
  /** Default: the connected ones. */
  readonly voters?: number;
}

/** Waits until these windows show the same leader, voters and history fingerprint, and only final rows. */
export async function settled(
  apps: readonly AppDriver[],
  { leader, connected = apps.length, voters = connected }: Expected,
): Promise<void> {
  const shown = async () => {
    const fingerprints = await Promise.all(apps.map((app) => app.fingerprint()));
    return {
      fingerprints: new Set(fingerprints).size,
      windows: await Promise.all(apps.map(stateOf)),
    };
  };
  const quorum: unknown = expect.stringContaining(t.protocolPanel.connected(connected, voters, ''));
  const windows = apps.map(() => ({ leader, quorum, notFinal: [] }));
  // Unlike expect.poll, vi.waitFor also works in hooks.
  await vi.waitFor(
    async () => expect(await shown()).toEqual({ fingerprints: 1, windows }),
    WINDOW_POLL,
  );
}

async function stateOf(app: AppDriver): Promise<object> {
  const [leader, quorum, rows] = await Promise.all([app.leader(), app.voters(), app.rows()]);
  const notFinal = rows.filter(({ kind, state }) => kind === 'message' && state !== 'final');
  return { leader, quorum, notFinal };
}
