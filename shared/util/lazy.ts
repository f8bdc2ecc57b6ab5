/**
 * Lazy initialisation: creates the value on first use. `Intl` objects take up to 30 ms each, which should not delay
 * startup.
 */
export function lazy<T>(make: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= make());
}

/** Derives a value once for each object, which must not change, and keeps it as long as that object lives. */
export function lazyFor<Key extends object, T>(make: (key: Key) => T): (key: Key) => T {
  const values = new WeakMap<Key, T>();
  return (key) => {
    if (!values.has(key)) values.set(key, make(key));
    return values.get(key) as T;
  };
}
