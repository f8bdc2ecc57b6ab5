/** The view server: one `Projector` per open view, driven by the requests of `ViewClient`. */
import type { WorkerPort } from '#platform/workers';
import { assertNever } from '../../shared/util/assert.ts';
import { EMPTY_ANSWERS, Projector, type ProjectorDeps, type ProjectorSource } from './projector.ts';
import type { ViewReply, ViewRequest } from './view-messages.ts';

export function serveViews(
  { listen, post }: WorkerPort<ViewReply, ViewRequest>,
  options: Pick<ProjectorSource, 'verifiesLazily'> = {},
): void {
  const projectors = new Map<number, Projector>();
  const handlersOf = (view: number): ProjectorDeps => ({
    requestEntries: (from) => post({ kind: 'wants', view, from }),
    onUpdate: (update) => post({ kind: 'changed', view, update }),
    onRebuild: (why) => post({ kind: 'rebuilds', view, why }),
    onFailed: (error) => post({ kind: 'failed', view, error }),
    onBug: (bug) => post({ kind: 'bug', view, bug }),
  });
  listen((request) => {
    const { view } = request;
    const projector = projectors.get(view);
    switch (request.kind) {
      case 'open':
        projectors.set(view, new Projector({ ...request, ...options }, handlersOf(view)));
        return;
      case 'commit-to':
        projector?.commitTo(request.upTo);
        return;
      case 'erase':
        projector?.erase(request.deletions);
        return;
      case 'expire':
        projector?.expire();
        return;
      case 'reread':
        projector?.reread();
        return;
      case 'chunk':
        projector?.applyChunk(request);
        return;
      case 'query': {
        const { query, token } = request;
        const answer = projector?.answer(query) ?? EMPTY_ANSWERS[query.kind];
        post({ kind: 'answered', token, answer });
        return;
      }
      case 'close':
        projector?.close();
        projectors.delete(view);
        post({ kind: 'answered', token: request.token, answer: null });
        return;
      default:
        assertNever(request, 'request');
    }
  });
}
