/** A STUN server for the simulated internet: `stun-responder.ts PORT`. */
import { createSocket } from 'node:dgram';
import { stunResponseTo } from '../../main/platform/webrtc/testing/stun-response.ts';

const socket = createSocket('udp4', (request, from) => {
  const response = stunResponseTo(request, from);
  if (response !== null) socket.send(response, from.port, from.address);
});
socket.bind(Number(process.argv[2]), () => process.stdout.write('listening\n'));
