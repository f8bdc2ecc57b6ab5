/** Adds the system's certificate authorities to Node's bundled ones. Reading them blocks, so it waits until a certificate fails. */
import { readFileSync } from 'node:fs';
import tls, { type ConnectionOptions } from 'node:tls';

/** Options for one request of `node:https` or `ws`. */
export type Trust = Pick<ConnectionOptions, 'secureContext'>;

/** Debian's and Fedora's. */
const BUNDLES = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt'];

let widened: Trust | null = null;

export function isCertificateError(error: unknown): boolean {
  return /CERT|SIGNATURE|INVALID_(?:CA|PURPOSE)/.test(
    (error as NodeJS.ErrnoException | undefined)?.code ?? '',
  );
}

/** Repeats `connect` with the system's authorities if the bundled ones reject the server. Nothing has been sent by then. */
export async function withSystemAuthorities<T>(connect: (trust: Trust) => Promise<T>): Promise<T> {
  if (widened !== null) return connect(widened);
  try {
    return await connect({});
  } catch (error) {
    if (!isCertificateError(error)) throw error;
    widened ??= { secureContext: tls.createSecureContext({ ca: allAuthorities() }) };
    return connect(widened);
  }
}

function allAuthorities(): string[] {
  const { getCACertificates: get } = tls as { getCACertificates?: (type: string) => string[] };
  if (get !== undefined) return [...new Set([...get('default'), ...get('system')])];
  // Before Node 22.15 only files can be read, so not the stores of macOS and Windows.
  const { NODE_EXTRA_CA_CERTS: extra = '', SSL_CERT_FILE: own } = process.env;
  return [...tls.rootCertificates, ...[extra, ...(own ? [own] : BUNDLES)].flatMap(readIfPresent)];
}

function readIfPresent(path: string): string[] {
  try {
    return [readFileSync(path, 'utf8')];
  } catch {
    return [];
  }
}
