/** A STUN server for the simulated internet, which answers binding requests over IPv4 (RFC 8489): `stun-responder.ts PORT`. */
import { createSocket } from 'node:dgram';

const HEADER_BYTES = 20;
const COOKIE = 0x21_12_a4_42;

const socket = createSocket('udp4', (request, { address, port }) => {
  if (request.length < HEADER_BYTES || request.readUInt16BE(0) !== 1) return;
  const response = Buffer.alloc(HEADER_BYTES + 12);
  // A success response with 12 bytes of attributes, and the request's cookie and transaction id.
  response.writeUInt32BE(0x01_01_00_0c, 0);
  request.copy(response, 4, 4, HEADER_BYTES);
  // XOR-MAPPED-ADDRESS: type and length, family, port, address.
  response.writeUInt32BE(0x00_20_00_08, 20);
  response.writeUInt16BE(1, 24);
  response.writeUInt16BE(port ^ (COOKIE >>> 16), 26);
  response.writeInt32BE(Buffer.from(address.split('.').map(Number)).readInt32BE() ^ COOKIE, 28);
  socket.send(response, port, address);
});
socket.bind(Number(process.argv[2]), () => process.stdout.write('listening\n'));
