/**
 * The worker's entry point. It is small, so the page starts it at once, and it requests the worker's code and SQLite together when the
 * page says `load`.
 *
 * No chunk may import it: WebKit would run it once more, and that chunk would use second copies of the modules in it.
 * build/page-and-worker.ts checks that none does.
 */
import type { EntryMessage, PageMessage, WorkerMessage } from '../messages.ts';
import { compileSqlite } from '../platform/storage/sqlite-module.ts';

type Receiver = (message: PageMessage) => void;

function reportNotLoaded(error: unknown): void {
  const obstacle = { kind: 'not-loaded', reason: String(error) } as const;
  postMessage({ kind: 'stopped', obstacle } satisfies WorkerMessage);
}

async function load(): Promise<Receiver> {
  const code = import('./main.ts');
  const sqlite = compileSqlite();
  sqlite.catch(reportNotLoaded);
  return (await code).serve(sqlite);
}

/** Keeps the page's messages, in order, until the worker's code has loaded. */
const early: PageMessage[] = [];
let receive: Receiver = (message) => void early.push(message);

addEventListener('message', ({ data }: MessageEvent<EntryMessage>) => {
  if (data.kind !== 'load') return receive(data);
  load().then((loaded) => {
    receive = loaded;
    for (const message of early.splice(0)) loaded(message);
  }, reportNotLoaded);
});
