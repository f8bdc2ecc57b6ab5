/** Tests that leave things behind, for runner.long.test.ts. */
import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { Worker } from 'node:worker_threads';
import { afterAll, test as leaves } from 'vitest';

const FOR_EVER = 'setInterval(() => {}, 1000)';
const server = createServer();
let shared;
afterAll(() => clearInterval(shared));

leaves('a timer', () => void setInterval(() => {}, 1_000).unref());
leaves('a server', () => once(server.listen(0, '127.0.0.1'), 'listening'));
leaves('a socket', () => once(connect(server.address().port, '127.0.0.1'), 'connect'));
leaves('a UDP socket', () => void createSocket('udp4'));
leaves('a process', () => void spawn(process.execPath, ['-e', FOR_EVER], { stdio: 'ignore' }));
leaves('a worker', () => void new Worker(FOR_EVER, { eval: true }));
leaves('a timer that a hook stops', () => void (shared = setInterval(() => {}, 1_000)));
leaves('a socket that it closes', () => void createSocket('udp4').close());
