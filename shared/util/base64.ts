/** Base64 and base64url (RFC 4648), by the primitives that Node, browsers and workerd share. */

declare function atob(base64: string): string;
declare function btoa(latin1: string): string;

/** One character per byte. */
export function latin1Of(bytes: Uint8Array): string {
  let latin1 = '';
  // In pieces, because the number of a call's arguments is limited.
  for (let at = 0; at < bytes.length; at += 4_096)
    latin1 += String.fromCharCode(...bytes.subarray(at, at + 4_096));
  return latin1;
}

export function base64Of(bytes: Uint8Array): string {
  return btoa(latin1Of(bytes));
}

/** Without padding. */
export function base64UrlOf(bytes: Uint8Array): string {
  return base64Of(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Throws unless `text` is base64. The padding is optional. */
export function bytesOfBase64(text: string): Uint8Array<ArrayBuffer> {
  const latin1 = atob(text);
  // A loop, because `Uint8Array.from` is slow, and the forwarder has 10 ms of CPU time as a free Worker.
  const bytes = new Uint8Array(latin1.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = latin1.charCodeAt(at);
  return bytes;
}

/** Throws unless `text` is base64url. */
export function bytesOfBase64Url(text: string): Uint8Array<ArrayBuffer> {
  return bytesOfBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
}
