/**
 * Lazy initialisation: creates the value on first use. `Intl` objects take up to 30 ms each, which should not delay
 * startup.
 */
export function lazy<T>(make: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= make());
}
