/**
 * File transfer throughput between peers over loopback, including hashing and disk writes, compared with a bare TLS
 * stream; and message latency while a download saturates a slow connection.
 */
import { spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { fileURLToPath } from 'node:url';
import type { Cluster } from '../e2e/processes/cluster.ts';
import type { PeerProcess } from '../e2e/processes/peer-process.ts';
import { projectNode } from '../scripts/lib/paths.mjs';
import { latencyAlone, type LatencyPercentiles } from './measure.ts';

const MEGABYTE = 1_000_000;
/** Large enough to outlast the concurrent messages at 2 Mbit/s. */
const NARROW_MEGABYTES = 100;
/** Timeout: a gigabyte may take this long on a busy machine. */
const TRANSFER_MS = 600_000;

/** One round of measurements: megabytes per second, and the peers' additional memory for the transfer. */
interface Turn {
  readonly file: number;
  readonly stream: number;
  /** The bare stream with hashing and a file write, but no protocol. */
  readonly kept: number;
  readonly memoryMb: number;
}

/** Alternates between a peer-to-peer download and a bare TLS stream of the same size. */
export async function compareWithStream(
  cluster: Cluster,
  { megabytes, runs }: { readonly megabytes: number; readonly runs: number },
): Promise<readonly Turn[]> {
  const from = cluster.peer(1);
  const to = cluster.peer(2);
  const turns: Turn[] = [];
  for (let run = 0; run < runs; run++) {
    const message = await sendFile(from, megabytes);
    const before = [from, to].map((peer) => peer.residentMb);
    let memoryMb = 0;
    const sampler = setInterval(() => {
      const more = [from, to].map((peer, i) => peer.residentMb - (before[i] ?? 0));
      memoryMb = Math.max(memoryMb, ...more);
    }, 100);
    const seconds = await fetchFile(to, message);
    clearInterval(sampler);
    const stream = megabytes / (await bareStream(megabytes, () => undefined));
    const kept = megabytes / (await storedStream(megabytes));
    turns.push({ file: megabytes / seconds, stream, kept, memoryMb });
    from.send({ cmd: 'delete', message });
  }
  return turns;
}

/** Sends a file of random bytes and returns its message id. */
async function sendFile(from: PeerProcess, megabytes: number): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  try {
    const path = join(folder, `film-${megabytes}`);
    const file = openSync(path, 'w');
    for (let at = 0; at < megabytes; at++) writeSync(file, randomBytes(MEGABYTE));
    closeSync(file);
    from.send({ cmd: 'send', file: path, ref: path });
    const isThisFile = ({ ref }: { readonly ref?: unknown }): boolean => ref === path;
    return (await from.event('accepted', isThisFile, TRANSFER_MS)).message;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Downloads a message's file and returns the duration in seconds. */
async function fetchFile(peer: PeerProcess, message: string): Promise<number> {
  await peer.until('the message', () => peer.final.some((entry) => entry.message === message));
  const digest = peer.final.find((entry) => entry.message === message)?.file?.digest;
  const begun = performance.now();
  peer.send({ cmd: 'fetch', message });
  await peer.event(
    'file',
    (event) => event.digest === digest && event.here === event.size,
    TRANSFER_MS,
  );
  return (performance.now() - begun) / 1_000;
}

/** Seconds to transfer the same amount over bare TLS. */
async function bareStream(megabytes: number, onData: (bytes: Buffer) => void): Promise<number> {
  const program = fileURLToPath(new URL('bare-stream.ts', import.meta.url));
  const sender = spawn(projectNode, [program, String(megabytes * MEGABYTE)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [port] = (await once(sender.stdout, 'data')) as [Buffer];
  const begun = performance.now();
  const socket = connect({ host: '127.0.0.1', port: Number(port), rejectUnauthorized: false });
  socket.on('data', onData);
  await once(socket, 'end');
  return (performance.now() - begun) / 1_000;
}

/** Like `bareStream`, but also hashes the bytes and writes them to a file. */
async function storedStream(megabytes: number): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const file = openSync(join(folder, 'kept'), 'w');
  const hash = createHash('sha256');
  try {
    return await bareStream(megabytes, (bytes) => {
      hash.update(bytes);
      writeSync(file, bytes);
    });
  } finally {
    closeSync(file);
    rmSync(folder, { recursive: true });
  }
}

/** Message latency on a bandwidth-limited connection that a download saturates. */
interface LimitedLatency {
  readonly idle: LatencyPercentiles;
  readonly full: LatencyPercentiles;
  /** Elections while the connection was saturated. */
  readonly elections: number;
  /** Download throughput. */
  readonly bytesPerSecond: number;
}

/**
 * Peer 1 of three sends messages over a limited connection, first alone, then while downloading a file from the leader
 * over it.
 */
export async function latencyDuringDownload(
  cluster: Cluster,
  texts: number,
): Promise<LimitedLatency> {
  const downloader = cluster.peer(1);
  const leader = cluster.peer(3);
  const message = await sendFile(leader, NARROW_MEGABYTES);
  await downloader.until('the message', () =>
    downloader.final.some((entry) => entry.message === message),
  );
  const idle = await latencyAlone(downloader, texts);
  const before = (await downloader.status()).epoch[0];
  downloader.send({ cmd: 'fetch', message });
  await downloader.event('file', ({ here }) => here > 0, TRANSFER_MS);
  const begun = performance.now();
  const from = downloadedBytesOf(downloader);
  const full = await latencyAlone(downloader, texts);
  const seconds = (performance.now() - begun) / 1_000;
  const elections = (await downloader.status()).epoch[0] - before;
  return {
    idle,
    full,
    elections,
    bytesPerSecond: (downloadedBytesOf(downloader) - from) / seconds,
  };
}

/** Bytes downloaded, according to the peer's last `file` event. */
function downloadedBytesOf(peer: PeerProcess): number {
  const last = peer.events.findLast((event) => event.event === 'file');
  return last?.event === 'file' ? last.here : 0;
}
