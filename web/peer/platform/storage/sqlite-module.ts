/** Downloads and compiles SQLite. It needs none of SQLite's JavaScript, so both can load at the same time. */
import url from '@sqlite.org/sqlite-wasm/sqlite3.wasm?url';

export async function compileSqlite(): Promise<WebAssembly.Module> {
  const response = await fetch(url);
  // A streaming compilation rejects any other type, and some static hosts don't know this one.
  return response.headers.get('content-type') === 'application/wasm'
    ? WebAssembly.compileStreaming(response)
    : WebAssembly.compile(await response.arrayBuffer());
}
