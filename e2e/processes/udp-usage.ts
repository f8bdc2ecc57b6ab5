/** Inspects a process for UDP sockets and loaded HyperDHT addons. Linux only. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** UDP sockets of a process, and the addons of HyperDHT in its memory. */
export function udpUsageOf(pid: number): { readonly sockets: number; readonly addons: number } {
  const open = readdirSync(`/proc/${pid}/fd`).flatMap((fd) => {
    try {
      return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/${pid}/fd/${fd}`))?.[1] ?? [];
    } catch {
      // Closed since the folder was read.
      return [];
    }
  });
  const udp = ['udp', 'udp6'].flatMap((kind) =>
    readFileSync(`/proc/${pid}/net/${kind}`, 'utf8')
      .split('\n')
      .slice(1)
      .map((line) => line.trim().split(/\s+/)[9]),
  );
  const maps = readFileSync(`/proc/${pid}/maps`, 'utf8');
  return {
    sockets: open.filter((inode) => udp.includes(inode)).length,
    addons: new Set(maps.match(/(?:udx|sodium)-native\.node/g)).size,
  };
}
