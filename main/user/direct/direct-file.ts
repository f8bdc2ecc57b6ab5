/** Apart from the store, so that the app can look for the file without loading the service. */
export const DIRECT_FILE = 'direct.json';
