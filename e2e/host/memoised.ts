/** Bounds the memory of a long run. */
const RESULTS_MAX = 10_000;

/** Caches a pure function of byte strings, of which at most one varies in length. */
export function memoised<Value>(
  compute: (...inputs: Uint8Array[]) => Value,
): (...inputs: Uint8Array[]) => Value {
  const results = new Map<string, Value>();
  return (...inputs) => {
    const id = Buffer.concat(inputs).toString('latin1');
    const result = results.get(id) ?? compute(...inputs);
    if (results.size === RESULTS_MAX) results.clear();
    results.set(id, result);
    return result;
  };
}
