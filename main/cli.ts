#!/usr/bin/env node
/**
 * Entry point of the headless peer: the app's peer, run in a terminal or driven by a program. Wiring only: options,
 * signals, input, output and exit code.
 */
import type { Server } from 'node:net';
import type { Writable } from 'node:stream';
import { version } from '../package.json';
import type { PeerError } from '../shared/model.ts';
import { runCheckCommand } from './cli/commands/check.ts';
import { printCoturnConfig } from './cli/commands/coturn.ts';
import { runInviteCommand, runStatusCommand } from './cli/commands/status-and-invite.ts';
import type { SubcommandResult } from './cli/commands/subcommand.ts';
import { verifyFile } from './cli/commands/verify.ts';
import { controlHandlersOf } from './cli/control-handlers.ts';
import { serveControlSocket } from './platform/control-socket.ts';
import { limitHeap } from './cli/heap-limits.ts';
import { parentInput, pipeInput } from './cli/input.ts';
import { JsonInterface } from './cli/json/json-interface.ts';
import { DEFAULT_STUN_SERVERS } from '../shared/webrtc/default-stun-servers.ts';
import { stunServersOf } from '../shared/webrtc/stun-servers.ts';
import { createWebRtcAnswerer, forkWebRtcProcess } from './platform/webrtc/webrtc-runner.ts';
import { mailboxOptionsOf } from './cli/mailbox-options.ts';
import { type CommandLine, parseCommandLine, USAGE, wantsJson } from './cli/options.ts';
import { servePages } from './cli/pages.ts';
import { featuresOfRole, isLearnerRole, roleOf } from './cli/programs/program-file.ts';
import { ProgramHost } from './cli/programs/program-host.ts';
import { asServiceLog } from './cli/service-log.ts';
import { BufferedStdout } from './cli/output.ts';
import { EXIT_BAD_OPTION, HeadlessPeer } from './cli/headless-peer.ts';
import { TerminalInput } from './cli/terminal/terminal-input.ts';
import { TerminalInterface } from './cli/terminal/terminal-interface.ts';
import { safeJson } from './export/json-writer.ts';
import { createLogger } from './platform/logger.ts';
import { openMdnsDiscovery } from './platform/mdns/discovery.ts';
import { StateWriter } from './util/state-writer.ts';
import { throwUnhandledRejections } from './platform/rejections.ts';

/** Exit code for a bug (EX_SOFTWARE in sysexits(3)). */
const EXIT_SOFTWARE = 70;

/** How long the process waits for the disk after a second signal. */
const KILL_DELAY_MS = 300;

/** Signals that act like `/quit`, with their numbers. */
const SIGNALS = { SIGINT: 2, SIGTERM: 15, SIGHUP: 1 } as const;

async function main(argv: readonly string[]): Promise<number> {
  const exitCode = await runSubcommand(argv);
  if (exitCode !== null) return exitCode;
  const query = argv[0] === 'status' || argv[0] === 'invite' ? argv[0] : null;
  const parsed = parseCommandLine(query === null ? argv : argv.slice(1), process.env);
  if (!parsed.ok) return rejectOption(argv, parsed.error);
  if (parsed.value === 'help' || parsed.value === 'version') {
    await writeAndFlush(process.stdout, parsed.value === 'help' ? USAGE : `Lockstep ${version}\n`);
    return 0;
  }
  const options = parsed.value;
  if (query !== 'invite' && options.inviteTerms !== undefined)
    return rejectOption(argv, '--uses, --hours and --asks belong to: lockstep invite');
  if (query === 'status') return printResult(await runStatusCommand(options.data, options.json));
  if (query === 'invite')
    return printResult(await runInviteCommand(options.data, options.inviteTerms));
  return runPeer(options, argv);
}

async function runPeer(options: CommandLine, argv: readonly string[]): Promise<number> {
  limitHeap();
  const atTerminal = !options.json && process.stdin.isTTY && process.stdout.isTTY;
  const logger = createLogger({ level: options.logLevel ?? (atTerminal ? 'silent' : 'warn') });
  const print = (line: string): void => {
    if (terminal === null) output.line(line);
    else terminal.print(line);
  };
  const { serve } = options;
  const writer = new StateWriter(logger);
  const clubDeps = { print, writer, onMove: (): void => headless.restart() };
  const opened =
    serve && (await import('./cli/serve.ts')).createClub(options, serve, logger, clubDeps);
  if (opened?.ok === false) return rejectOption(argv, opened.error);
  const club = opened?.value;
  const damage = { report: (warning: PeerError): void => ui.showError(warning) };
  const programs = new ProgramHost({ folder: options.data, logger, writer, damage });
  const pages = await servePages(options.pages, logger, programs, club?.host);
  if (!pages.ok) {
    await club?.host.close();
    return rejectOption(argv, pages.error);
  }
  throwUnhandledRejections();
  process.on('uncaughtException', (error) => {
    terminal?.restore();
    createLogger({ level: 'error' }).error('bug', { why: error.stack ?? error.message });
    process.exit(EXIT_SOFTWARE);
  });
  let signalCount = 0;
  const stop = (number: number): void => {
    signalCount += 1;
    if (signalCount === 1) headless.quit();
    else {
      terminal?.restore();
      exitNow(headless, number);
    }
  };
  const terminal = atTerminal ? new TerminalInput(() => stop(SIGNALS.SIGINT)) : null;
  process.on('exit', () => terminal?.restore());
  const output = new BufferedStdout(process.stdout, ({ code }) =>
    headless.onOutputFailed(atTerminal || isReaderGone(code)),
  );
  const stunServers = stunServersOf(process.env['LOCKSTEP_STUN'], DEFAULT_STUN_SERVERS);
  const nearby = options.findsNearby ? openMdnsDiscovery(logger) : null;
  const role = { ...roleOf(options), page: pages.value?.url ?? null };
  let controlSocket: Server | null = null;
  const headless: HeadlessPeer = new HeadlessPeer({
    options,
    output,
    // A supervisor may give a service a pipe and close it, which would end the peer.
    input:
      serve && !options.json ? terminal : (terminal ?? parentInput() ?? pipeInput(options.json)),
    asks: options.asks ?? atTerminal,
    takesRequests: takesRequests(options, atTerminal),
    logger,
    writer,
    services: {
      nearby,
      areSeedsTyped: atTerminal,
      mailbox: mailboxOptionsOf(options, logger),
      // In the lab this is a utility process, which cannot fork Node.
      webRtc:
        'parentPort' in process
          ? null
          : createWebRtcAnswerer(stunServers, forkWebRtcProcess, logger),
      pages: pages.value?.attach,
      features: featuresOfRole(role),
      asksForNoVote: isLearnerRole(role) ? 'always' : undefined,
    },
    overrides: club?.peerOptions,
    onEvent: (event) => {
      club?.host.onEvent(event);
      programs.onEvent(event);
    },
    onOpened: (peer) => {
      club?.host.onOpened(peer);
      programs.onOpened(peer, role);
      controlSocket?.close();
      controlSocket = serveControlSocket(
        options.data,
        controlHandlersOf(peer, pages.value, club?.host ?? null, programs),
        logger,
      );
    },
  });
  for (const [signal, number] of Object.entries(SIGNALS)) process.on(signal, () => stop(number));
  const ui = options.json
    ? new JsonInterface(output, headless, options.verify, programs.queue)
    : new TerminalInterface(print, headless, terminal, programs.queue);
  const code = await headless.run(options.quiet && !options.json ? asServiceLog(ui) : ui);
  (controlSocket as Server | null)?.close();
  nearby?.close();
  await club?.host.close();
  return code;
}

/** Invite requests need a person or a program that answers them. */
function takesRequests(
  { json, quiet, refusesRequests, serve }: CommandLine,
  atTerminal: boolean,
): boolean {
  return (json || atTerminal) && !quiet && serve === undefined && refusesRequests !== true;
}

/** Runs a subcommand and returns its exit code; null if the arguments name no such subcommand. */
async function runSubcommand([name, ...others]: readonly string[]): Promise<number | null> {
  // `verify` and `check` print their result to stdout even if it is a failure.
  if (name === 'verify') return printResult(await verifyFile(others[0]), process.stdout);
  if (name === 'check') return printResult(await runCheckCommand(others), process.stdout);
  if (name === 'coturn') return printResult(await printCoturnConfig(others));
  // Imported lazily, so that a peer starts faster.
  if (name === 'export')
    return printResult(await (await import('./cli/commands/export.ts')).exportAs(others));
  if (name === 'backup')
    return printResult(await (await import('./cli/commands/backup.ts')).backUp(others));
  if (name === 'send')
    return printResult(await (await import('./cli/commands/send.ts')).runSendCommand(others));
  if (name === 'hook')
    return printResult(await (await import('./cli/commands/hook.ts')).runHookCommand(others));
  if (name === 'members')
    return printResult(await (await import('./cli/commands/members.ts')).listMembers(others));
  if (
    name === 'admin' ||
    name === 'unadmin' ||
    name === 'confirm' ||
    name === 'remove' ||
    name === 'admit' ||
    name === 'decline'
  ) {
    const { runMemberCommand } = await import('./cli/commands/members.ts');
    return printResult(await runMemberCommand(name, others));
  }
  return null;
}

async function printResult(
  { code, output, note }: SubcommandResult,
  stream: Writable = code === 0 ? process.stdout : process.stderr,
): Promise<number> {
  await writeAndFlush(stream, `${output}\n`);
  if (typeof note === 'string') await writeAndFlush(process.stderr, `${note}\n`);
  return code;
}

/** Whether a write error means that the reader has closed stdout. A pipe, a socket and a Windows pipe each use a different code. */
function isReaderGone(code: string | undefined): boolean {
  return code === 'EPIPE' || code === 'ECONNRESET' || code === 'EOF';
}

/**
 * Exits on a second signal. `process.exit` waits for the storage worker, which may be blocked on a hung disk, so the
 * process falls back on SIGKILL.
 */
function exitNow(headless: HeadlessPeer, signal: number): void {
  setTimeout(() => process.kill(process.pid, 'SIGKILL'), KILL_DELAY_MS);
  void headless.abandon().then(() => process.exit(128 + signal));
}

async function rejectOption(argv: readonly string[], message: string): Promise<number> {
  if (wantsJson(argv)) {
    const event = { event: 'error', code: 'BAD_OPTION', message };
    await writeAndFlush(process.stdout, `${safeJson(event)}\n`);
  } else {
    await writeAndFlush(
      process.stderr,
      `${message} [BAD_OPTION]\nRun with --help for all options.\n`,
    );
  }
  return EXIT_BAD_OPTION;
}

/** Resolves once the text is flushed: exiting earlier would truncate it. */
function writeAndFlush(stream: Writable, text: string): Promise<void> {
  return new Promise((resolve) => {
    stream.write(text, () => resolve());
  });
}

/** Any local user can read a process's arguments, and an invite is a secret, so the process title overwrites them. */
function hideInvites(argv: readonly string[]): void {
  const isSecret = /^(--(invite|code|device-link)\b|lockstep:)/i;
  if (argv.some((option) => isSecret.test(option))) process.title = 'lockstep';
}

hideInvites(process.argv);
process.exit(await main(process.argv.slice(2)));
