/**
 * Lazy initialisation: creates the value on first use. `Intl` objects take up to 30 ms each, which should not delay
 * startup.
 */
export function lazy<Tool>(make: () => Tool): () => Tool {
  let tool: Tool | undefined;
  return () => (tool ??= make());
}
