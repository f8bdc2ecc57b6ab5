/** The way from the screen to the worker: the renderer's journal of taps, and messages that take time. */
import { readTaps, writeTaps } from '../../../main/app/tap-file.ts';
import { sleep } from '../../../main/util/clock.ts';
import { TapJournal } from '../../../renderer/store/tap-journal.ts';
import type { App } from '../app.ts';
import type { Device } from '../club.ts';

/** Each way. */
const MESSAGE_MS = 5;

/** Like a window that starts, it replays what the device has stored. */
export function openJournal(
  { folder }: Device,
  worker: Pick<App, 'request'>,
  onEmptied: () => void = () => undefined,
): TapJournal {
  let ids = 0;
  const journal = new TapJournal({
    async ask(name, args) {
      await sleep(MESSAGE_MS);
      const answer = await worker.request(name, args as never);
      await sleep(MESSAGE_MS);
      return answer;
    },
    storage: {
      read: () => readTaps(folder),
      write(text) {
        if (text === readTaps(folder)) return;
        writeTaps(folder, text);
        if (text === '') onEmptied();
      },
    },
    newId: () => `${Date.now()}-${++ids}`,
  });
  journal.replay(() => undefined);
  return journal;
}
