/** What the tests' STUN servers answer to a binding request over IPv4 (RFC 8489). */
import type { RemoteInfo } from 'node:dgram';

const HEADER_BYTES = 20;
const COOKIE = 0x21_12_a4_42;

/** Null for any other datagram. */
export function stunResponseTo(request: Buffer, { address, port }: RemoteInfo): Buffer | null {
  if (request.length < HEADER_BYTES || request.readUInt16BE(0) !== 1) return null;
  const response = Buffer.alloc(HEADER_BYTES + 12);
  // A success response with 12 bytes of attributes, and the request's cookie and transaction id.
  response.writeUInt32BE(0x01_01_00_0c, 0);
  request.copy(response, 4, 4, HEADER_BYTES);
  // XOR-MAPPED-ADDRESS: type and length, family, port, address.
  response.writeUInt32BE(0x00_20_00_08, 20);
  response.writeUInt16BE(1, 24);
  response.writeUInt16BE(port ^ (COOKIE >>> 16), 26);
  response.writeInt32BE(Buffer.from(address.split('.').map(Number)).readInt32BE() ^ COOKIE, 28);
  return response;
}
