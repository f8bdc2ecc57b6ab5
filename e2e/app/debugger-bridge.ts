/**
 * Filters the stderr of an app in a network namespace: each debugging port that it announces is replaced by a port of this namespace,
 * which leads there. The arguments are the command prefix that enters the app's namespace.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream';

const [command = '', ...wrap] = process.argv.slice(2);

async function bridgeTo(port: string): Promise<number> {
  const relay = `stream.pipeline(process.stdin, net.connect(${port}, '127.0.0.1').setNoDelay(), process.stdout, () => process.exit())`;
  const server = createServer({ noDelay: true }, (socket) => {
    const inside = spawn(command, [...wrap, process.execPath, '-e', relay]);
    pipeline(inside.stdout, socket, inside.stdin, () => inside.kill());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

for await (const line of createInterface(process.stdin)) {
  const port = /listening on ws:\/\/127\.0\.0\.1:(\d+)/.exec(line)?.[1];
  console.log(port === undefined ? line : line.replace(port, String(await bridgeTo(port))));
}
process.exit();
