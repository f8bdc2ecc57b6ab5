/** Runs sliced work for a component, and cancels it when the work changes or the component unmounts. */
import { useEffect, useState } from 'react';
import type { ReaderHost } from '../../../shared/archive/streams.ts';
import { createReaderHost } from './reader-host.ts';

export type TaskState<Value> =
  | { readonly kind: 'running' | 'failed' }
  | { readonly kind: 'done'; readonly value: Value };

const RUNNING = { kind: 'running' } as const;

/** `work` must be memoised. It fails if a file cannot be read any more. */
export function useTask<Value>(work: (host: ReaderHost) => Promise<Value>): TaskState<Value> {
  const [ended, setEnded] = useState<{ readonly of: unknown; readonly state: TaskState<Value> }>();
  useEffect(() => {
    const running = new AbortController();
    const end = (state: TaskState<Value>): void => {
      if (!running.signal.aborted) setEnded({ of: work, state });
    };
    work(createReaderHost(running.signal)).then(
      (value) => end({ kind: 'done', value }),
      () => end({ kind: 'failed' }),
    );
    return () => running.abort();
  }, [work]);
  return ended?.of === work ? ended.state : RUNNING;
}
