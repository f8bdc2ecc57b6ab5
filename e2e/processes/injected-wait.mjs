/** Loaded before a peer: rewrites one declaration of the bundle as it loads. `injected-wait.ts` says which. */
import { registerHooks } from 'node:module';

const [declared, injected] = JSON.parse(process.env['INJECTED_WAIT']);

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (loaded.format !== 'module') return loaded;
    return { ...loaded, source: Buffer.from(loaded.source).toString().replace(declared, injected) };
  },
});
