/** Runs a relay and file server on loopback for `npm run cluster`, and prints the port: `node scripts/local-stores.mjs FOLDER [PORT]`. */
import { serveLocalStores } from '../main/server/stores/local-stores.ts';

const [folder, port = '0'] = process.argv.slice(2);
if (folder === undefined) throw new Error('Name a folder for the stores.');
console.log(String((await serveLocalStores(folder, Number(port))).port));
