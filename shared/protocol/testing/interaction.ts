/**
 * The command interpreter of protocol scripts. A block's commands run in order, and the transcript that they
 * produce is its output. Time passes only in `run`, `settle` and `until`; frames and writes take one
 * millisecond. A violated guarantee or invariant ends the script at that command.
 *
 *     set <option> <number>       sets a ProtocolConfig field, for peers started from now on
 *     log-level none|roles|frames|all   what blocks show: nothing; roles and final entries (the default);
 *                                 also each frame; also heartbeats
 *     found <id>                  founds a new group and starts its peer
 *     start <id>…                 starts a peer, on a new machine if there is none; connects it to all others
 *     group <id>…                 found, start and settle, silently: a group whose members are all of these
 *     crash <id> [silently] [keeping <n>]   the process dies; of its queued writes n survive (default 0);
 *                                 peers notice when they redial, unless it dies silently
 *     pause <id>, resume <id>     suspends the process; resumes it with its queued inputs
 *     leave <id>                  the peer asks to leave the group
 *     former <id>…                informs all running peers that these have left the group
 *     remove <id> <other> <name>  an admin removes another peer, by a message of this name. Peers that have it
 *                                 disconnect the removed peer
 *     rename <id> <name>          the peer has a new display name
 *     backup <id> [marked], restore <id>   copies the data folder, optionally flagged as stale (S12) at
 *                                 every start; puts the copy back (peer down)
 *     move <id> <new id>          moves the peer and its folder to another id (peer down)
 *     go-on <id>                  forks the group with this peer as sole voter (peer down)
 *     come-along <id> <other>     the peer follows the other peer's fork (peer down)
 *     wipe <id>                   an empty data folder, so a new identity key as well (peer down)
 *     spoil <id> <seq>            corrupts the stored history from that seq on (peer down)
 *     send <id> <name>… [bytes <n>]   a person sends messages; m1..m9 is a range
 *     cut <a> <b>… [one-way]      silently blocks traffic between a and each b
 *     partition <ids> | <ids>…    cuts every pair that is not on one side
 *     heal [<a> <b>]              lifts cuts; the pairs connect anew
 *     link <a> <b>                replaces their connection with a new one
 *     delay <ms>                  all frames take this much longer from now on
 *     claim <a> <b> <number>      a falsely claims to b that it leads an epoch with that number
 *     hold <kind> [<a>><b>]       holds such frames from now on; kind or peer may be *
 *     lose <kind> [<a>><b>]       loses such frames from now on
 *     deliver <kind> [<a>><b>] [<n>]   held frames arrive now, in order
 *     drop <kind> [<a>><b>] [<n>]      held frames are lost
 *     release <kind> [<a>><b>]    removes the rule with this exact pattern and delivers its held frames
 *     held                        lists held frames
 *     disk manual|auto <id>       writes wait for `persist`; or complete automatically
 *     persist <id> [<n>]          n queued writes (default all) are durable now
 *     run <ms>                    lets time pass
 *     settle                      lets time pass until nothing has changed for three seconds
 *     until <id> <text>           lets time pass until the peer's state contains the text
 *     state [<id>…]               one line per peer
 *     status <id>, members <id>    the public status; all admitted members, by name
 *     calls <id>                  the peers that this one dials while disconnected
 *     log <id> [<from>]           the entries in a peer's memory
 *     disk <id>                   what is durable: promise, end of the log, commit index, pending
 *     agree [<id>…]               these peers (default: all that run) have the same log, all final; if
 *                                 all peers are up, every accepted message must be final as well
 *
 * absence-commands.ts has the commands for mail and learners.
 */
import { type FramePattern, ScriptedCluster } from '../../sim/scripted.ts';
import type { LogLevel } from '../../sim/transcript.ts';
import { assert } from '../../util/assert.ts';
import { type ProtocolConfig, validateConfig } from '../config.ts';
import { describeEntries, describeEpoch, describeFrame, describeStatus } from '../describe.ts';
import type { ProtocolFrame } from '../frames.ts';
import { type PeerId, bytesEqual } from '../types.ts';
import { AbsenceCommands } from './absence-commands.ts';
import type { ScriptCommand } from './script.ts';

/** Longest time that `settle` and `until` let pass, milliseconds. */
const PATIENCE_MS = 120_000;
const QUIET_MS = 3_000;

/** Interprets the commands of one protocol script on a simulated cluster. */
export class Interaction {
  readonly #stage = new ScriptedCluster();
  readonly #absence = new AbsenceCommands(this.#stage);

  /** Runs a block of commands and returns its output. */
  execute(commands: readonly ScriptCommand[]): readonly string[] {
    for (const command of commands) {
      try {
        this.#perform(command);
      } catch (error) {
        const text = error instanceof Error ? error.message : String(error);
        const shown = this.#stage.transcript.takeLines().join('\n');
        throw new Error(`line ${command.line}, ${command.name}: ${text}\nafter:\n${shown}`, {
          cause: error,
        });
      }
    }
    return this.#stage.transcript.takeLines();
  }

  #perform({ name, args }: ScriptCommand): void {
    const stage = this.#stage;
    const first = (): PeerId => peer(args[0]);
    switch (name) {
      case 'set':
        return this.#set(args[0], Number(args[1]));
      case 'log-level':
        assert(['none', 'roles', 'frames', 'all'].includes(args[0] ?? ''), 'unknown level');
        stage.transcript.flushFinals();
        stage.transcript.level = args[0] as LogLevel;
        return;
      case 'found':
        return stage.found(first());
      case 'start':
        return args.map(peer).forEach((id) => stage.startPeer(id));
      case 'group':
        return this.#group(args.map(peer));
      case 'crash':
        assert(stage.host(first()).running, `peer ${first()} does not run`);
        return stage.crash(stage.host(first()), {
          power: args.includes('silently'),
          survivors: numberAfter(args, 'keeping') ?? 0,
        });
      case 'pause':
        return stage.pause(stage.host(first()));
      case 'resume':
        return stage.resume(stage.host(first()));
      case 'leave':
        return stage.input(stage.host(first()), { kind: 'leave' });
      case 'former':
        return this.#depart(args.map(peer));
      case 'remove':
        stage.send(first(), args[2] ?? '', 0, peer(args[1]));
        return;
      case 'rename':
        return stage.input(stage.host(first()), { kind: 'rename', name: args[1] ?? '' });
      case 'backup':
        return this.#backUp(first(), args.includes('marked'));
      case 'restore':
        return stage.replaceFolder(first(), 'old');
      case 'move':
        assert(!stage.host(first()).running, `peer ${first()} runs`);
        stage.moveFolder(stage.host(first()), peer(args[1]));
        return;
      case 'go-on':
        return stage.fork(stage.host(first()));
      case 'come-along':
        return stage.followFork(stage.host(first()), stage.host(peer(args[1])));
      case 'wipe':
        return stage.replaceFolder(first(), 'empty');
      case 'spoil':
        return stage.spoil(first(), Number(args[1]));
      case 'send':
        return this.#submit(args);
      default:
        return this.#performOnLinks(name, args);
    }
  }

  #backUp(id: PeerId, isMarked: boolean): void {
    const host = this.#stage.host(id);
    host.snapshot = host.disk.clone();
    host.snapshot.isStale = isMarked;
  }

  /** Informs every running peer that these members have left the group. */
  #depart(ids: readonly PeerId[]): void {
    const keys = new Set(ids.map((id) => this.#stage.host(id).self.key));
    for (const id of this.#stage.running().map((host) => host.id)) {
      this.#stage.input(this.#stage.host(id), { kind: 'former-members', keys });
    }
  }

  #performOnLinks(name: string, args: readonly string[]): void {
    const stage = this.#stage;
    switch (name) {
      case 'cut':
        return this.#cut(args);
      case 'partition':
        return this.#partition(args);
      case 'heal':
        return this.#heal(args);
      case 'link':
        return stage.connect(peer(args[0]), peer(args[1]));
      case 'delay':
        stage.network.extraDelayMs = Number(args[0]);
        return;
      case 'claim':
        return this.#claim(peer(args[0]), peer(args[1]), Number(args[2]));
      case 'hold':
      case 'lose':
        return stage.addRule(name, pattern(args));
      case 'deliver':
        return this.#deliver(args);
      case 'drop':
        stage.takeHeld(pattern(args), Number(args[2] ?? Infinity));
        return;
      case 'release':
        stage.removeRules(pattern(args));
        for (const frame of stage.takeHeld(pattern(args), Infinity)) stage.arriveHeld(frame);
        return;
      case 'held':
        for (const { from, to, message } of stage.held) {
          stage.transcript.show(`${from}>${to} ${describeFrame(message, stage.transcript.nameOf)}`);
        }
        return;
      default:
        return this.#performOnTime(name, args);
    }
  }

  #performOnTime(name: string, args: readonly string[]): void {
    const stage = this.#stage;
    switch (name) {
      case 'run':
        return stage.run(Number(args[0]));
      case 'settle':
        return this.#settle();
      case 'until':
        return this.#until(peer(args[0]), args.slice(1).join(' '));
      case 'persist':
        return stage.persist(stage.host(peer(args[0])), Number(args[1] ?? Infinity));
      case 'disk':
        return this.#disk(args);
      case 'state': {
        stage.transcript.flushFinals();
        const ids = args.length > 0 ? args.map(peer) : stage.hosts.map(({ id }) => id);
        for (const id of ids) stage.transcript.show(`${id}: ${stage.describe(id)}`);
        return;
      }
      case 'status':
      case 'members':
        return this.#showStatus(name, peer(args[0]));
      case 'calls': {
        const called = [...stage.host(peer(args[0])).wants].sort((a, b) => a - b);
        stage.transcript.flushFinals();
        return stage.transcript.show(`${args[0]}: calls ${called.join(' ')}`);
      }
      case 'log':
        return this.#showLog(peer(args[0]), Number(args[1] ?? 1));
      case 'agree':
        return this.#agree(args.length > 0 ? args.map(peer) : stage.running().map(({ id }) => id));
      default:
        if (!this.#absence.perform(name, args)) throw new Error(`unknown command ${name}`);
    }
  }

  #set(option: string | undefined, value: number): void {
    assert(option !== undefined && option in this.#stage.config, `no option ${option}`);
    const config: ProtocolConfig = { ...this.#stage.config, [option]: value };
    const checked = validateConfig(config);
    assert(checked.ok, checked.ok ? '' : checked.error);
    this.#stage.config = config;
  }

  #group([founder, ...others]: readonly PeerId[]): void {
    const stage = this.#stage;
    const { transcript } = stage;
    const { level } = transcript;
    transcript.level = 'none';
    stage.found(peer(String(founder)));
    this.#settle();
    for (const id of others) stage.startPeer(id);
    if (others.length > 0) this.#settle();
    transcript.level = level;
  }

  #submit(args: readonly string[]): void {
    const bytes = numberAfter(args, 'bytes') ?? 0;
    const end = args.indexOf('bytes');
    for (const word of args.slice(1, end < 0 ? undefined : end)) {
      for (const name of range(word)) this.#stage.send(peer(args[0]), name, bytes);
    }
  }

  #cut(args: readonly string[]): void {
    const oneWay = args.includes('one-way');
    const [from, ...others] = args.filter((arg) => arg !== 'one-way').map(peer);
    for (const to of others) {
      this.#stage.cut(from as PeerId, to);
      if (!oneWay) this.#stage.cut(to, from as PeerId);
    }
  }

  #partition(args: readonly string[]): void {
    const sides = args
      .join(' ')
      .split('|')
      .map((side) => side.trim().split(' ').map(peer));
    for (const [i, side] of sides.entries()) {
      for (const a of side) {
        for (const b of sides.slice(i + 1).flat()) this.#cut([String(a), String(b)]);
      }
    }
  }

  #heal(args: readonly string[]): void {
    const ids = this.#stage.hosts.map(({ id }) => id).sort((a, b) => a - b);
    const only = args.map(peer);
    for (const a of ids) {
      for (const b of ids) {
        const named = only.length === 0 || (only.includes(a) && only.includes(b));
        if (a < b && named) this.#stage.heal(a, b);
      }
    }
  }

  #claim(from: PeerId, to: PeerId, number: number): void {
    const lead = { kind: 'established', epoch: { number, leader: from } } as const;
    const message = { kind: 'coordinator', lead } as const;
    this.#stage.input(this.#stage.host(to), { kind: 'frame', from, frame: message });
  }

  #deliver(args: readonly string[]): void {
    const last = args.at(-1) ?? '';
    const count = args.length > 1 && /^\d+$/.test(last) ? Number(last) : Infinity;
    const frames = this.#stage.takeHeld(pattern(args), count);
    assert(frames.length > 0, 'no such frame is held');
    for (const frame of frames) this.#stage.arriveHeld(frame);
  }

  #settle(): void {
    const stage = this.#stage;
    const picture = (): string =>
      stage
        .running()
        .map(({ id }) => `${id} ${stage.describe(id)}`)
        .join('\n');
    const end = stage.now + PATIENCE_MS;
    let before = picture();
    let since = stage.now;
    while (stage.now - since < QUIET_MS) {
      assert(stage.now < end, `still changing:\n${before}`);
      stage.run(100);
      const after = picture();
      if (after !== before) since = stage.now;
      before = after;
    }
  }

  #until(id: PeerId, text: string): void {
    const stage = this.#stage;
    const end = stage.now + PATIENCE_MS;
    while (!stage.describe(id).includes(text)) {
      assert(stage.now < end, `still ${stage.describe(id)}`);
      stage.run(1);
    }
  }

  #disk([what, id]: readonly string[]): void {
    const stage = this.#stage;
    if (what === 'manual' || what === 'auto') {
      const host = stage.hostFor(peer(id));
      return what === 'manual' ? stage.holdDisk(host) : stage.releaseDisk(host);
    }
    const { disk } = stage.host(peer(what));
    const pending = [...disk.pending.keys()].map(stage.transcript.nameOf).join(' ');
    stage.transcript.show(
      `${what}: promised ${describeEpoch(disk.promised)}, final ${disk.commitIndex}, ` +
        `log ${describeEntries(disk.log, stage.transcript.nameOf)}${pending === '' ? '' : `, pending ${pending}`}`,
    );
  }

  #showStatus(what: 'status' | 'members', id: PeerId): void {
    const status = this.#stage.replica(id).status();
    const members = status.members.map(
      (each) => `${each.id} ${each.name}${each.voter ? '' : ' (not listed)'}`,
    );
    this.#stage.transcript.flushFinals();
    this.#stage.transcript.show(
      `${id}: ${what === 'status' ? describeStatus(status) : members.join(', ')}`,
    );
  }

  #showLog(id: PeerId, from: number): void {
    const { entryAt, tailFrom, last } = this.#stage.replica(id).inspect();
    const entries = [];
    this.#stage.transcript.flushFinals();
    for (let seq = Math.max(from, tailFrom); seq <= last.seq; seq++) {
      const entry = entryAt(seq);
      if (entry !== undefined) entries.push(entry);
    }
    this.#stage.transcript.show(
      `${id}: ${describeEntries(entries, this.#stage.transcript.nameOf, 40)}`,
    );
  }

  #agree(ids: readonly PeerId[]): void {
    const stage = this.#stage;
    const states = ids.map((id) => stage.replica(id).inspect());
    const [one] = states;
    assert(one !== undefined, 'somebody has to agree');
    const hash = one.entryAt(one.last.seq)?.hash;
    for (const [i, state] of states.entries()) {
      const same = state.entryAt(state.last.seq)?.hash;
      const equal = hash !== undefined && same !== undefined && bytesEqual(hash, same);
      const allFinal = state.commitIndex === state.last.seq && [...state.pending].length === 0;
      assert(equal && allFinal, `${ids[i]} does not agree: ${stage.describe(ids[i] as PeerId)}`);
    }
    const { hosts } = stage;
    if (hosts.every(({ state, folder }) => state === 'up' && folder !== 'spoilt')) {
      stage.checkers.checkConverged(hosts);
    }
    stage.transcript.flushFinals();
    stage.transcript.show(`${ids.join(' ')} agree on ${one.last.seq} entries`);
  }
}

function peer(text: string | undefined): PeerId {
  const id = Number(text);
  assert(Number.isInteger(id) && id > 0, `${text} is no peer`);
  return id;
}

function numberAfter(args: readonly string[], word: string): number | null {
  const at = args.indexOf(word);
  return at < 0 ? null : Number(args[at + 1]);
}

/** `m3..m5` is m3, m4, m5; anything else is itself. */
function range(word: string): string[] {
  const match = /^(\D+)(\d+)\.\.\1(\d+)$/.exec(word);
  if (match === null) return [word];
  const [, stem, from, to] = match;
  const names: string[] = [];
  for (let i = Number(from); i <= Number(to); i++) names.push(`${stem}${i}`);
  return names;
}

function pattern([kind = '*', ends = '*>*']: readonly string[]): FramePattern {
  const [from = '*', to = '*'] = /^\d+$/.test(ends) ? [] : ends.split('>');
  const end = (text: string): PeerId | null => (text === '*' ? null : peer(text));
  return {
    kind: kind === '*' ? null : (kind as ProtocolFrame['kind']),
    from: end(from),
    to: end(to),
  };
}
