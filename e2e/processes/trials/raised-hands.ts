/**
 * `npx node e2e/processes/trials/raised-hands.ts`: many real peers join one queue at the same moment. Exits with 1
 * unless all peers show the same complete queue. Option: --people N (30).
 */
import { readOptions, wholeNumber } from '../../../scripts/lib/options.mjs';
import { Cluster } from '../cluster.ts';

const { values } = readOptions({ options: { people: { type: 'string', default: '30' } } });
const people = wholeNumber('people', values.people);

const cluster = await Cluster.start(people);
try {
  const all = cluster.running();
  const message = await cluster.peer(1).say({ cmd: 'list', look: 'queue', text: 'Who knows it?' });
  await cluster.allFinal([message]);
  const begun = performance.now();
  await cluster.allFinal(await Promise.all(all.map((peer) => peer.say({ cmd: 'pick', message }))));
  const tookMs = Math.round(performance.now() - begun);
  const results = await Promise.all(all.map((peer) => peer.ask({ cmd: 'result', message })));
  const lines = results.map((result) =>
    result.event === 'result' ? (result.options[0]?.seated ?? []) : [],
  );
  const different = new Set(lines.map((line) => line.join())).size;
  const inLine = new Set(lines[0]).size;
  console.log(
    `${people} hands were final everywhere after ${tookMs} ms: ${inLine} in line, ${different} version of that line`,
  );
  process.exitCode = different === 1 && inLine === people ? 0 : 1;
} finally {
  await cluster.close();
}
