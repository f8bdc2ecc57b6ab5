/** The parts of zip.js that an import needs, as a chunk of their own. */
export { Reader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';
