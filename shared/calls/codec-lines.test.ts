import { expect, test } from 'vitest';
import { withoutStrayCodecLines } from './codec-lines.ts';

test('each media section keeps only the attributes of the payload types that it lists', () => {
  const stray = ['a=rtcp-fb:109 nack', 'a=rtcp-fb:12 nack pli', 'a=fmtp:126 packetization-mode=1'];
  const lines = [
    'v=0',
    'm=audio 9 UDP/TLS/RTP/SAVPF 109',
    'a=fmtp:109 stereo=1',
    'm=video 9 UDP/TLS/RTP/SAVPF 120 124',
    'a=rtcp-fb:* ccm fir',
    'a=rtcp-fb:120 nack',
    ...stray,
    'a=fmtp:124 apt=120',
    '',
  ];
  const kept = lines.filter((line) => !stray.includes(line));
  expect(withoutStrayCodecLines(lines.join('\r\n'))).toBe(kept.join('\r\n'));
});
