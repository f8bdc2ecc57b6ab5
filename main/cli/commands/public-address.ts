/** The part of `check` and `status` about a club server's public address: what is wrong, and the setting to change. */
import type {
  PublicAddressFinding,
  PublicAddressReport,
} from '../../../shared/diagnostics/findings.ts';
import type { ServerObstacle } from '../../../shared/status/mailbox.ts';
import { queryControlSocket } from '../../platform/control-socket.ts';
import { turnLines } from './coturn.ts';

type Advice = readonly [finding: string, remedy?: string];

const BODIES = 'let the proxy take bodies of 2 MB. nginx: client_max_body_size 2m;';
const PRIVATE: Advice = [
  'is a private address on this machine',
  'if members get that address too, the page works, but the desktop app needs --mailbox and --file-server',
];

const ADVICE: Readonly<
  Record<Exclude<PublicAddressFinding['kind'], 'unreachable'> | ServerObstacle, Advice>
> = {
  works: ['both WebSockets and an upload of full size get through'],
  certificate: [
    'has no certificate that this machine trusts',
    "give the proxy a current one for this name, with its chain (nginx: ssl_certificate), or add your own authority to the system's, here and on members' devices",
  ],
  'no-name': ['the name does not resolve', 'add its DNS record, or correct --serve'],
  'no-answer': [
    'does not answer',
    'start the proxy, open its port in the firewall, and check the DNS record. Behind a home router the address may work only from outside',
  ],
  'no-upgrade': [
    'the proxy does not pass on WebSockets',
    'nginx: proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection;',
  ],
  'not-running': [
    'the proxy does not reach this server',
    'point proxy_pass or reverse_proxy at the address of --pages, by default 127.0.0.1:8601',
  ],
  refused: [
    "refuses this server's pass",
    "switch off the proxy's login or bot check (nginx: auth_basic), and check that the name leads to this server",
  ],
  'other-site': [
    'redirects, or leads to another site',
    'give --serve the name under which the proxy passes on every path (nginx: server_name, location /)',
  ],
  'no-peer-socket': [
    "the page's WebSocket does not open",
    'let the proxy pass on WebSockets at /peer too, with their Origin header',
  ],
  'no-upload': [
    'an upload of full size fails',
    `check --serve-quota and the free disk space, and ${BODIES}`,
  ],
  'body-limit': ['an upload of full size gets through only in halves', BODIES],
  'private-address': PRIVATE,
  'private-here': PRIVATE,
};

/** Null unless a club server runs on this folder. */
export async function queryPublicAddress(folder: string): Promise<PublicAddressReport | null> {
  const report = await queryControlSocket(folder, 'address');
  return report.ok ? report.value : null;
}

export function publicAddressLines(report: PublicAddressReport | null): readonly string[] {
  if (report === null) return [];
  const lines = report.findings.flatMap((finding) => {
    const [text, remedy] = ADVICE[finding.kind === 'unreachable' ? finding.obstacle : finding.kind];
    return [
      `public address ${report.origin}: ${text}`,
      ...(remedy === undefined ? [] : [`   ${remedy}`]),
    ];
  });
  return [...lines, ...turnLines(report.turn)];
}
