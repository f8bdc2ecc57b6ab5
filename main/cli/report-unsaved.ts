/** Tells the headless peer's user once that files of state are unsaved, and once that all are saved again. */
import type { StateWriter } from '../util/state-writer.ts';
import type { HeadlessInterface } from './user-interface.ts';

export function reportUnsaved(
  writer: StateWriter,
  ui: Pick<HeadlessInterface, 'showError' | 'showSaved'>,
): void {
  let isReported = false;
  writer.subscribe((change) => {
    const [file] = writer.unsaved;
    if (file === undefined) {
      if (change === 'saved') ui.showSaved();
    } else if (!isReported) {
      const message = `Cannot write ${file.path} (${file.why}). This peer keeps trying; its latest changes are lost if it stops before that succeeds.`;
      ui.showError({ code: 'UNSAVED', message, fatal: false, about: file.path });
    }
    isReported = file !== undefined;
  });
}
