/** Defines, parses and validates the headless peer's command-line options. Does no I/O. */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { PEER_ID_MAX, type PeerId } from '../../shared/model.ts';
import { configFor, HEARTBEAT_MS_MIN, type ProtocolConfig } from '../../shared/protocol/config.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { plainAddress } from '../../shared/invites/join-text.ts';
import { parseDeviceLink, parseInvite } from '../peer/keys/invite.ts';
import { parseJoinCode } from '../peer/keys/join-code.ts';
import { parseAddress } from '../util/addresses.ts';
import { parseServerUrls, SERVER_OPTIONS, type ServerOption } from './server-urls.ts';
import { memberNameError, nameError } from '../peer/peer-options.ts';
import { type PagesOption, parsePages, parseServe, type ServeOption } from './pages.ts';
import { INVITE_DEFAULTS, INVITE_MAXIMA } from './terminal/membership-commands.ts';
import { userFolder } from '../platform/fs/user-folder.ts';
import { isLogLevel, LOG_LEVELS, type LogLevel } from '../platform/logger.ts';

/** The parsed options. */
export interface CommandLine {
  /** Use the JSON interface instead of the terminal interface. */
  readonly json: boolean;
  /** Discover members on the local network by mDNS, and be discoverable. */
  readonly findsNearby: boolean;
  /** Print status lines but not the conversation. */
  readonly quiet: boolean;
  /** Ask for an invite if the seeds refuse this peer. Absent: only at a terminal. */
  readonly asks?: boolean;
  /** `--program` or `--no-program`. Absent: as stored in the data folder. */
  readonly isProgram?: boolean;
  /** `--vote` or `--no-vote`. Absent: as stored in the data folder. */
  readonly asksForVote?: boolean;
  /** `--refuse-requests`. */
  readonly refusesRequests?: true;
  /** Report whether each final message is signed by its author. */
  readonly verify: boolean;
  /** Emit trace events: the protocol's inputs and decisions. */
  readonly emitsTraceEvents: boolean;
  readonly id: PeerId | null;
  readonly host: string | null;
  readonly port: number | null;
  /** Null: use the setting stored in the data folder. */
  readonly usesNatTraversal: boolean | null;
  readonly bootstrap?: readonly string[];
  /** The URLs of `--mailbox`; null with `--no-mailbox`. */
  readonly relays: readonly string[] | null;
  readonly fileServers: readonly string[];
  readonly seeds: readonly string[];
  readonly inviteLink: string | null;
  readonly deviceLink?: string;
  readonly code: string | null;
  readonly data: string;
  readonly name: string | null;
  readonly groupName: string | null;
  readonly heartbeatMs: number;
  readonly evictAfterMs: number;
  readonly leadAfterMs?: number;
  /** Null if not specified. */
  readonly logLevel: LogLevel | null;
  /** Download every file, up to this many bytes in total. Null: only small new files. */
  readonly keepFiles: number | null;
  readonly dial: ReadonlyMap<PeerId, string>;
  /** Absent: no page server. */
  readonly pages?: PagesOption;
  readonly serve?: ServeOption;
  /** Of `lockstep invite`; absent without `--uses`, `--hours` and `--asks`. */
  readonly inviteTerms?: typeof INVITE_DEFAULTS;
}

export const USAGE = `Usage: lockstep --id N [options]      (from the sources: npm run peer -- --id N …)
       lockstep --data DIR --serve URL  hosts a club behind the HTTPS proxy at this address
       lockstep status --data DIR     how the peer stands that runs on this folder
       lockstep invite --data DIR     a link with which others can join: a secret
       lockstep admit [TAG|all] --data DIR  lets in those who ask with a link, or lists them; also decline
       lockstep members --data DIR    who belongs to the group
       lockstep admin NAME --data DIR  makes a member an admin; also unadmin and remove
       lockstep confirm --data DIR    after damage to the disk: lists the members, to be confirmed
       lockstep send [TEXT] --data DIR  posts the text, or standard input, and ends once somebody
                                      has it; also --topic NAME, --file PATH, --wait SECONDS (30)
       lockstep hook add NAME --data DIR  a URL that takes what Slack's webhooks take: a secret;
                                      also --topic NAME, hook list and hook remove NAME
       lockstep coturn --data DIR     the configuration of coturn, for a club's calls: a secret
       lockstep export FILE --data DIR  saves the conversation: with all files if FILE ends with
                                      .zip, or without them as .html, .txt or .json
       lockstep backup DIR --data DIR  copies the data folder into a new one, also while it is in use
       lockstep check HOST:PORT       whether a peer answers there, and what stands in the way
       lockstep check URL …           whether these relays or file servers keep what they are given;
                                      with --data DIR instead, the relays of the peer on this folder
       lockstep verify FILE           checks a conversation that was exported as JSON
       lockstep judge --help          judges a student's own peer, in any language

  --id N               this peer's number, unique in the group; the highest leads.
                       Needed at the first start of a data folder
  --host H             interface to listen on (127.0.0.1); 0.0.0.0 or [::] for all
  --port P             port to listen on (6001, or a free one); 0 picks a free one, which is kept
  --anywhere           people behind routers can join, through a public network whose
                       nodes see this computer's address; --no-anywhere ends that
  --nearby             members in the same network find each other also when their
                       addresses have changed
  --mailbox URL        a relay on which sealed messages wait for members who are away; may be
                       repeated. An admin's peer makes these the group's relays. A relay that
                       is no public wss:// address is used only if it is named here
  --file-server URL    like --mailbox, for a Blossom server (https://) on which sealed files
                       and long histories wait. It is used only while the mailbox is on
  --no-mailbox         contacts no relay or file server, even if the group uses the mailbox
  --pages [HOST:]PORT  serves the page with which people take part in a browser
  --pages-url URL      with --pages: the address of a proxy in front of it, such as
                       https://chat.example.org
  --serve URL          serves the page, a relay, a file server and the push forwarder for the
                       proxy at this address, on port 8601 or that of --pages. Needs no --id
  --serve-quota SIZE   with --serve: disk space for sealed messages and files (5G)
  --seed [ID:]HOST:PORT  a peer to join through; may be repeated
  --ask                without an invite, asks the member at the seed to be let in. At a
                       terminal that is the default; --no-ask ends instead
  --refuse-requests    refuses everybody who asks to be let in
  --invite LINK        join with a link that a member gave you. Links are secret, and others
                       on this computer can see options for a moment: LOCKSTEP_INVITE
                       in the environment does the same
  --device-link LINK   join as another device of the person who made the link with /link;
                       also LOCKSTEP_DEVICE_LINK. Whoever runs this peer can speak as them
  --uses N             for lockstep invite: how many people can join with the link (1)
  --hours N            for lockstep invite: how long the link is valid (24)
  --asks               for lockstep invite: its holders ask, and an admin lets them in
  --code CODE          join at that seed with a code that a member has read out
  --data DIR           data folder (one per id in your user folder)
  --name NAME          display name (peer_ID)
  --group-name NAME    name of the group, for the peer that starts it
  --keep-files SIZE    fetches every file for the group, up to this size together, such as
                       50G. Without it only new ones of up to 100 MB come by themselves
  --program            this member is a program: it counts as no reader, and has no vote; it is
                       kept in the data folder until --no-program
  --vote               a program votes and may lead all the same; kept until --no-vote
  --quiet              prints nothing of what people say, for services
  --json               JSON lines on stdin and stdout, for programs
  --verify             with --json: final messages say whether they are signed
  --facts              with --json: tells every message of the protocol and every decision
  --heartbeat-ms MS    interval of signs of life (250)
  --evict-after-ms MS  silence after which a voter may lose its vote (30000);
                       it stays a member
  --lead-after-ms MS   how long a new voter waits before it takes the lead from others
                       (3600000 if the founder's id is 1000000, otherwise not at all)
  --log-level LEVEL    ${LOG_LEVELS.join(', ')}; logs go to stderr
                       (warn; at a terminal, where errors are told in words, silent)
  --help               this text
  --version            which version this is
`;

/** The option definitions for `parseArgs`. */
export const OPTIONS = {
  id: { type: 'string' },
  host: { type: 'string' },
  port: { type: 'string' },
  anywhere: { type: 'boolean' },
  // Bootstrap nodes of a private DHT, for tests.
  bootstrap: { type: 'string', multiple: true },
  mailbox: { type: 'string', multiple: true },
  'file-server': { type: 'string', multiple: true },
  'no-mailbox': { type: 'boolean' },
  seed: { type: 'string', multiple: true },
  ask: { type: 'boolean' },
  'refuse-requests': { type: 'boolean' },
  invite: { type: 'string' },
  'device-link': { type: 'string' },
  code: { type: 'string' },
  data: { type: 'string' },
  name: { type: 'string' },
  'group-name': { type: 'string' },
  nearby: { type: 'boolean' },
  pages: { type: 'string' },
  'pages-url': { type: 'string' },
  serve: { type: 'string' },
  'serve-quota': { type: 'string' },
  uses: { type: 'string' },
  hours: { type: 'string' },
  asks: { type: 'boolean' },
  'keep-files': { type: 'string' },
  program: { type: 'boolean' },
  vote: { type: 'boolean' },
  quiet: { type: 'boolean' },
  json: { type: 'boolean' },
  verify: { type: 'boolean' },
  facts: { type: 'boolean' },
  'heartbeat-ms': { type: 'string' },
  'evict-after-ms': { type: 'string' },
  'lead-after-ms': { type: 'string' },
  'log-level': { type: 'string' },
  // Redirects the connection to one peer, for tests that cut it.
  dial: { type: 'string', multiple: true },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean' },
} as const;

const SERVE_QUOTA_BYTES = 5e9;
/** A served page can reach no other relay or file server. */
const EXCLUDED_BY_SERVE = new Set(['--pages-url', '--mailbox', '--file-server', '--no-mailbox']);

const HEARTBEAT_MS_MAX = 60_000;
/** The range of `--evict-after-ms` and `--lead-after-ms`. */
const DELAY_RANGE = { min: 1, max: 7 * DAY_MS };
const ID_RANGE = { min: 1, max: PEER_ID_MAX };

/** An invalid option; thrown and caught in this file only. */
class BadOption extends Error {}

/** Parses the arguments after the program's name. The error names the invalid option. */
export function parseCommandLine(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>> = {},
): Result<CommandLine | 'help' | 'version', string> {
  try {
    return ok(parseOrThrow(argv, env));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (error instanceof BadOption) return err(message);
    if (code?.startsWith('ERR_PARSE_ARGS') === true) return err(firstSentence(message));
    throw error;
  }
}

/** Whether the arguments select the JSON interface, even if other options are invalid. */
export function wantsJson(argv: readonly string[]): boolean {
  return argv.includes('--json');
}

function parseOrThrow(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): CommandLine | 'help' | 'version' {
  const { tokens, values } = parseArgs({
    args: [...argv],
    options: OPTIONS,
    allowPositionals: false,
    allowNegative: true,
    tokens: true,
  });
  if (values.help === true) return 'help';
  if (values.version === true) return 'version';
  const id = integer('--id', values.id, ID_RANGE);
  const seeds = (values.seed ?? []).map(plainAddress);
  for (const seed of seeds) valueOf('--seed', parseAddress(seed));
  for (const node of values.bootstrap ?? []) valueOf('--bootstrap', parseAddress(node));
  const { code, host, name } = values;
  const invite = values.invite ?? env['LOCKSTEP_INVITE'];
  if (invite !== undefined) checkInvite(invite);
  if (code !== undefined) checkCode(code, values.seed);
  const hostText = host?.includes(':') === true && !host.startsWith('[') ? `[${host}]` : host;
  if (hostText !== undefined && !parseAddress(`${hostText}:1`).ok) {
    throw new BadOption(`--host: "${host}" is no name or address to listen on`);
  }
  checkName('--name', name, memberNameError);
  checkName('--group-name', values['group-name'], nameError);
  const heartbeat = { min: HEARTBEAT_MS_MIN, max: HEARTBEAT_MS_MAX };
  const heartbeatMs = integer('--heartbeat-ms', values['heartbeat-ms'], heartbeat) ?? 250;
  const evictAfterMs = integer('--evict-after-ms', values['evict-after-ms'], DELAY_RANGE) ?? 30_000;
  const leadAfterMs = integer('--lead-after-ms', values['lead-after-ms'], DELAY_RANGE);
  const suspicionDelayMs = minSuspicionDelayMs(configFor(heartbeatMs, evictAfterMs));
  if (evictAfterMs <= suspicionDelayMs) {
    throw new BadOption(
      `--evict-after-ms must be above ${suspicionDelayMs} with --heartbeat-ms ${heartbeatMs}`,
    );
  }
  const given = tokens.filter((token) => token.kind === 'option');
  const excluded = given.find(({ rawName }) => EXCLUDED_BY_SERVE.has(rawName));
  if (values.serve !== undefined && excluded !== undefined)
    throw new BadOption(`--serve and ${excluded.rawName} exclude each other`);
  return {
    json: values.json === true,
    findsNearby: values.nearby === true,
    quiet: values.quiet === true,
    ...(values.program !== undefined && { isProgram: values.program }),
    ...(values.vote !== undefined && { asksForVote: values.vote }),
    ...(values.ask !== undefined && { asks: values.ask }),
    ...(values['refuse-requests'] === true && { refusesRequests: true }),
    verify: values.verify === true,
    emitsTraceEvents: values.facts === true,
    id,
    host: host ?? null,
    port: integer('--port', values.port, { min: 0, max: 65_535 }),
    usesNatTraversal: values.anywhere ?? null,
    ...(values.bootstrap !== undefined && { bootstrap: values.bootstrap }),
    ...mailboxServers(given),
    seeds,
    inviteLink: invite ?? null,
    ...deviceLinkIn(values['device-link'] ?? env['LOCKSTEP_DEVICE_LINK'], invite ?? code),
    code: code ?? null,
    data: dataFolder(values.data, id),
    name: name ?? null,
    groupName: values['group-name'] ?? null,
    heartbeatMs,
    evictAfterMs,
    ...(leadAfterMs !== null && { leadAfterMs }),
    logLevel: logLevel(values['log-level']),
    keepFiles: size('--keep-files', values['keep-files']),
    dial: new Map((values.dial ?? []).map(dialRoute)),
    ...(serveOption(values.serve, values.pages, values['serve-quota']) ??
      pagesOption(values.pages, values['pages-url'])),
    ...inviteTerms(values.uses, values.hours, values.asks),
  };
}

/** The shortest silence after which the failure detector can suspect a member, on a connection without jitter. */
function minSuspicionDelayMs(config: ProtocolConfig): number {
  return config.heartbeatMs * config.floorIntervals * config.quietFactor;
}

function checkName(option: string, name: string | undefined, errorOf: typeof nameError): void {
  if (name === undefined) return;
  // Node substitutes U+FFFD for bytes that it cannot decode.
  const problem = name.includes('\u{fffd}')
    ? 'it is not UTF-8. Set the terminal to UTF-8, then type it again'
    : errorOf(name)?.message;
  if (problem !== undefined) throw new BadOption(`${option}: ${problem}`);
}

function integer(
  option: string,
  text: string | undefined,
  range: { readonly min: number; readonly max: number },
): number | null {
  if (text === undefined) return null;
  const value = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= range.min && value <= range.max) return value;
  throw new BadOption(
    `${option}: "${text}" is not a whole number from ${range.min} to ${range.max}`,
  );
}

/** Parses a size into bytes; null if the option is absent. */
function size(option: string, text: string | undefined): number | null {
  if (text === undefined) return null;
  const [, digits = '', unit = ''] = /^(\d{1,4})([MGT])B?$/i.exec(text) ?? [];
  const power = 'MGT'.indexOf(unit.toUpperCase()) + 2;
  if (digits !== '') return Number(digits) * 1000 ** power;
  throw new BadOption(`${option}: "${text}" is no size such as 500M, 50G or 2T`);
}

function pagesOption(at: string | undefined, url: string | undefined): Pick<CommandLine, 'pages'> {
  const pages = parsePages(at, url);
  if (!pages.ok) throw new BadOption(pages.error);
  return pages.value === null ? {} : { pages: pages.value };
}

/** Null without `--serve`. */
function serveOption(
  url: string | undefined,
  address: string | undefined,
  quota: string | undefined,
): Pick<CommandLine, 'pages' | 'serve'> | null {
  if (url === undefined && quota !== undefined) throw new BadOption('--serve-quota needs --serve');
  if (url === undefined) return null;
  const quotaBytes = size('--serve-quota', quota) ?? SERVE_QUOTA_BYTES;
  if (quotaBytes === 0) throw new BadOption('--serve-quota: the least is 1M');
  const parsed = parseServe(url, address);
  if (!parsed.ok) throw new BadOption(parsed.error);
  const { at, origin } = parsed.value;
  return { pages: { at, publicOrigin: origin }, serve: { at, origin, quotaBytes } };
}

function inviteTerms(
  uses: string | undefined,
  hours: string | undefined,
  asks = false,
): Pick<CommandLine, 'inviteTerms'> {
  if (uses === undefined && hours === undefined && !asks) return {};
  const term = (name: 'uses' | 'hours', text: string | undefined): number =>
    integer(`--${name}`, text, { min: 1, max: INVITE_MAXIMA[name] }) ?? INVITE_DEFAULTS[name];
  return { inviteTerms: { uses: term('uses', uses), hours: term('hours', hours), asks } };
}

/** The parsed value of an option. Throws the parser's error. */
function valueOf<Value>(option: string, parsed: Result<Value, string>): Value {
  if (!parsed.ok) throw new BadOption(`${option}: ${parsed.error}`);
  return parsed.value;
}

/** Reads the raw tokens, because `parseArgs` treats `--no-mailbox` as the negation of `--mailbox` and merges the two. */
function mailboxServers(
  options: readonly { readonly rawName: string; readonly value: string | undefined }[],
): { readonly relays: readonly string[] | null; readonly fileServers: readonly string[] } {
  const staysOut = options.some(({ rawName }) => rawName === '--no-mailbox');
  const urlsOf = (option: ServerOption): readonly string[] => {
    const { max, noun } = SERVER_OPTIONS[option];
    const givenUrls = options
      .filter(({ rawName }) => rawName === option)
      .map(({ value = '' }) => value);
    const urls = valueOf(option, parseServerUrls(option, givenUrls));
    if (urls.length > max) throw new BadOption(`${option}: at most ${max} ${noun}s`);
    if (staysOut && givenUrls.length > 0)
      throw new BadOption(`${option} and --no-mailbox exclude each other`);
    return urls;
  };
  const relays = urlsOf('--mailbox');
  return { relays: staysOut ? null : relays, fileServers: urlsOf('--file-server') };
}

function checkCode(code: string, seeds: readonly string[] | undefined): void {
  if (parseJoinCode(code) === null)
    throw new BadOption('--code: that is not 13 letters and digits');
  if (seeds === undefined) {
    throw new BadOption('--code needs a --seed: the address of the member who made the code');
  }
}

function deviceLinkIn(
  deviceLink: string | undefined,
  other: string | undefined,
): Pick<CommandLine, 'deviceLink'> {
  if (deviceLink === undefined) return {};
  if (other !== undefined) throw new BadOption('--device-link excludes --invite and --code');
  valueOf('--device-link', parseDeviceLink(deviceLink));
  return { deviceLink };
}

function checkInvite(link: string): void {
  const parsed = parseInvite(link);
  if (parsed.ok) return;
  const isCutOff = /^lockstep:\/\/join\?group=[^&]*$/.test(link);
  const why = isCutOff
    ? 'a shell has cut off the link at its first &. Put it in quotes'
    : parsed.error;
  throw new BadOption(`--invite: ${why}`);
}

function dataFolder(given: string | undefined, id: PeerId | null): string {
  if (given === '') throw new BadOption('--data: the folder is empty');
  if (given !== undefined) return given;
  if (id === null)
    throw new BadOption('Which peer? Name its folder with --data, or its number with --id');
  return join(userFolder(), 'peers', String(id));
}

function logLevel(text: string | undefined): LogLevel | null {
  if (text === undefined) return null;
  if (isLogLevel(text)) return text;
  throw new BadOption(`--log-level: "${text}" is none of ${LOG_LEVELS.join(', ')}`);
}

function dialRoute(text: string): [PeerId, string] {
  const at = text.indexOf('=');
  if (at < 1) throw new BadOption(`--dial: "${text}" is not ID=HOST:PORT`);
  const id = integer('--dial', text.slice(0, at), ID_RANGE);
  const to = text.slice(at + 1);
  valueOf('--dial', parseAddress(to));
  return [id ?? 0, to];
}

function firstSentence(message: string): string {
  return message.split(/\.\s/)[0] ?? message;
}
