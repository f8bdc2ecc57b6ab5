import { expect, onTestFinished, test } from 'vitest';
import { LabNetwork } from './network.ts';
import { ChaosProxy } from './proxy.ts';

test('a peer returns although another program has taken the port of one of its proxies', async () => {
  const network = await LabNetwork.open([1, 2, 3]);
  onTestFinished(() => network.close());
  const portFrom = (id) => Number(network.optionsFor(id).at(-1).split(':')[1]);
  await network.down(3);
  const other = await ChaosProxy.open(() => null, portFrom(1));
  onTestFinished(() => other.close());
  await network.up(3, other.port);
  await expect(ChaosProxy.open(() => null, portFrom(2))).rejects.toThrow('EADDRINUSE');
});
