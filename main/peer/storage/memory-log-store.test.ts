/** Runs the `LogStore` acceptance suite on the in-memory fake. */
import { memoryFolder, openMemoryLogStore } from './memory-log-store.ts';
import { acceptLogStore } from './store.acceptance.ts';

acceptLogStore(() => {
  const folder = memoryFolder();
  return (handlers, tail) => Promise.resolve(openMemoryLogStore(folder, tail, handlers));
});
