/**
 * Fuzzes the command lines of the headless peer and the app. Each is parsed or rejected with a reason; parsed options
 * then go through the peer's own validation.
 */
import { readCommandLine } from '../../../main/app/command-line.ts';
import { type CommandLine, parseCommandLine } from '../../../main/cli/options.ts';
import { createLogger } from '../../../main/platform/logger.ts';
import { checkOptions } from '../../../main/peer/peer-options.ts';
import { PEER_ID_MAX } from '../../../shared/model.ts';
import { linkWords, validLinks } from './invites.ts';
import {
  assertInvariant,
  type FuzzInput,
  inputOf,
  type FuzzTarget,
  textOf,
} from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const valid = [
  inputOf('--id', '3', '--port', '6003', '--seed', '1:127.0.0.1:6001', '--seed', '[::1]:6002'),
  inputOf('--data', 'here', '--invite', validLinks[0] ?? '', '--name', 'Zoë', '--json'),
  inputOf('--id=3', '--host=::', '--heartbeat-ms=50', '--evict-after-ms=2000', '--log-level=info'),
  inputOf(
    '--id',
    '3',
    '--dial',
    '1=127.0.0.1:6001',
    '--heartbeat-ms',
    '250',
    '--evict-after-ms',
    '30000',
  ),
  inputOf('--start-group', '--id', '1000000', '--host', '0.0.0.0', '--port', '0'),
  inputOf('--remote-debugging-port=0', '--no-sandbox', validLinks[1] ?? ''),
];

const words = [
  ...'-- - --help -h --no-json --json=true --id --port --seed --name --data --host= -jh'.split(' '),
  ...'--__proto__ --constructor=1 --toString --start-group=1 …'.split(' '),
  ...linkWords,
];

const logger = createLogger({ level: 'silent' });

export function commandLine(): FuzzTarget {
  const draw = mutatedInputs({ valid, words });
  return {
    draw,
    check: checkWords,
    shortRuns: 5_000,
    // Node's parser is slow on thousands of letters behind one dash.
    limitMs: 1_000,
  };
}

function checkWords(input: FuzzInput): void {
  // No OS passes a NUL byte in an argument.
  const words = input.map((_piece, at) => textOf(input, at).replaceAll('\0', ''));
  const parsed = parseCommandLine(words);
  if (!parsed.ok) assertInvariant(parsed.error !== '', 'refused without a reason');
  else if (typeof parsed.value !== 'string') checkPeer(parsed.value);

  const app = readCommandLine(words);
  assertInvariant(
    app.problems.every((problem) => problem !== ''),
    'a problem without words',
  );
  checkNumbers(app);
  const { id, host, port, name, seeds, inviteLink } = app;
  const options = checkOptions({
    data: 'here',
    id,
    host,
    port,
    name,
    seeds,
    inviteLink,
    code: null,
    logger,
  });
  if (!options.ok)
    assertInvariant(options.error.code === 'BAD_OPTION', `refused as ${options.error.code}`);
}

/** The peer must accept all options that the parser accepts. */
function checkPeer(line: CommandLine): void {
  checkNumbers(line);
  assertInvariant(line.data !== '', 'no data folder');
  const checked = checkOptions({ ...line, code: null, logger });
  assertInvariant(checked.ok, checked.ok ? '' : `the peer refuses it: ${checked.error.message}`);
}

function checkNumbers({
  id,
  port,
}: {
  readonly id: number | null;
  readonly port: number | null;
}): void {
  assertInvariant(
    id === null || (Number.isInteger(id) && id >= 1 && id <= PEER_ID_MAX),
    `the id ${id}`,
  );
  assertInvariant(
    port === null || (Number.isInteger(port) && port >= 0 && port <= 65_535),
    `the port ${port}`,
  );
}
