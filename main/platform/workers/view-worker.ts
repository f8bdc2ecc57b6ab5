/** The view thread: all views of the app live here, so that neither a search nor an old history delays anybody else. */
import { parentPort } from 'node:worker_threads';
import { assertNever, must } from '../../../shared/assert.ts';
import { Projector, nothingFor } from '../../peer/view/projector.ts';
import type { ViewReply, ViewRequest } from '../../peer/view/view-messages.ts';

const port = must(parentPort, 'this file runs as a worker');
const followers = new Map<number, Projector>();

function reply(message: ViewReply): void {
  port.postMessage(message);
}

function serve(request: ViewRequest): void {
  const { view } = request;
  const follower = followers.get(view);
  switch (request.kind) {
    case 'open':
      followers.set(view, follow(request));
      return;
    case 'final':
      follower?.final(request.upTo);
      return;
    case 'erase':
      follower?.erase(request.deletions);
      return;
    case 'part':
      follower?.take(request);
      return;
    case 'ask': {
      const { question, token } = request;
      const answer = follower?.answer(question) ?? nothingFor(question);
      reply({ kind: 'answered', token, answer });
      return;
    }
    case 'close':
      follower?.close();
      followers.delete(view);
      reply({ kind: 'answered', token: request.token, answer: null });
      return;
    default:
      assertNever(request, 'request');
  }
}

function follow({ view, ...source }: Extract<ViewRequest, { kind: 'open' }>): Projector {
  return new Projector(source, {
    wants: (from) => reply({ kind: 'wants', view, from }),
    changed: (change) => reply({ kind: 'changed', view, change }),
    rebuilds: (why) => reply({ kind: 'rebuilds', view, why }),
    failed: (error) => reply({ kind: 'failed', view, error }),
  });
}

port.on('message', serve);
