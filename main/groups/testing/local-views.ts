/** Projections that run in the test's thread instead of a worker. */
import { reportBug } from '../../util/guard.ts';
import { Projector } from '../../view/projector.ts';
import type { ViewHandle, ViewOptions, ViewClient } from '../../view/view-client.ts';

export const localViews: Pick<ViewClient, 'open'> = {
  open: ({ onUpdate, onFailed, read, ...source }: ViewOptions): ViewHandle => {
    let isOpen = true;
    /** Like a worker's messages, callbacks are asynchronous and stop after close. */
    const later = (tell: () => void): void => {
      queueMicrotask(() => {
        if (isOpen) tell();
      });
    };
    const follower = new Projector(source, {
      requestEntries: (from) => {
        void read(from).then((part) => later(() => follower.applyChunk(part)));
      },
      onUpdate: (update) => later(() => onUpdate(update)),
      onRebuild: () => undefined,
      onFailed: (error) => later(() => onFailed(error)),
      onBug: (bug) => later(() => onFailed(reportBug(bug))),
    });
    return {
      commitTo: (upTo) => later(() => follower.commitTo(upTo)),
      erase: (deletions) => follower.erase(deletions),
      expire: () => follower.expire(),
      reread: () => later(() => follower.reread()),
      query: (question) => Promise.resolve(follower.answer(question) as never),
      close: () => {
        if (isOpen) follower.close();
        isOpen = false;
        return Promise.resolve();
      },
    };
  },
};
