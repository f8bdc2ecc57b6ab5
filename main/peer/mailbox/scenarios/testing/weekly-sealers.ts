/** The weekly keys in a group's folder, for tests that open envelopes as their holder would. */
import { Sealer } from '../../../sealing/envelope.ts';
import { readWeeklyKeys } from '../../keys/weekly-keys.ts';

export async function weeklySealersIn(folder: string): Promise<readonly Sealer[]> {
  const keys = await readWeeklyKeys(folder);
  return keys.map(({ box, secret }) => new Sealer({ box, boxSecret: Buffer.from(secret, 'hex') }));
}
