/** The state of a request that the user starts and that can fail. */
import { useState } from 'react';
import type { Result } from '../../shared/util/result.ts';

/** Runs one command at a time, and ignores others meanwhile. `problem` is null unless the last one failed, and after `clear`. */
export function useCommand() {
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);

  async function run<Value>(
    command: () => Promise<Result<Value, { readonly message: string }>>,
    onSuccess?: (value: Value) => void,
  ): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    setProblem(null);
    const answer = await command();
    setBusy(false);
    if (answer.ok) onSuccess?.(answer.value);
    else setProblem(answer.error.message);
  }

  return { isBusy, problem, run, clear: () => setProblem(null) };
}
