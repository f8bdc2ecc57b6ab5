/** Memoises the results of a pure computation by key. Beyond `capacity` keys, the oldest one is evicted. */
export function createMemo<Value>(capacity: number): (key: string, compute: () => Value) => Value {
  const values = new Map<string, Value>();
  return (key, compute) => {
    const value = values.get(key) ?? compute();
    values.set(key, value);
    const [oldest] = values.keys();
    if (values.size > capacity && oldest !== undefined) values.delete(oldest);
    return value;
  };
}
