/** Runs a time-sliced async task for a component, and cancels it when the task changes or the component unmounts. */
import { useEffect, useState } from 'react';
import type { ReaderDeps } from '../../../shared/archive/streams.ts';
import { createReaderDeps } from './reader-deps.ts';

export type TaskState<Value> =
  | { readonly kind: 'running' | 'failed' }
  | { readonly kind: 'done'; readonly value: Value };

const RUNNING = { kind: 'running' } as const;

/** `work` must be memoised. It fails if a file cannot be read any more. */
export function useTask<Value>(work: (host: ReaderDeps) => Promise<Value>): TaskState<Value> {
  const [ended, setEnded] = useState<{
    readonly work: unknown;
    readonly state: TaskState<Value>;
  }>();
  useEffect(() => {
    const controller = new AbortController();
    const end = (state: TaskState<Value>): void => {
      if (!controller.signal.aborted) setEnded({ work, state });
    };
    work(createReaderDeps(controller.signal)).then(
      (value) => end({ kind: 'done', value }),
      () => end({ kind: 'failed' }),
    );
    return () => controller.abort();
  }, [work]);
  return ended?.work === work ? ended.state : RUNNING;
}
