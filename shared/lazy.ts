/** Makes a tool at its first use. Those of `Intl` take up to 30 ms each, which a start should not wait for. */
export function lazy<Tool>(make: () => Tool): () => Tool {
  let tool: Tool | undefined;
  return () => (tool ??= make());
}
