/**
 * The commands of protocol scripts that concern mail and learners.
 *
 *     learner <id>…               these peers start as learners from now on
 *     record <id> <name>          a learner records itself, by a message of this name
 *     awaits <id>                 the peer's next processes wait for `has-read`, and order their backlog by author
 *     has-read <id>               its first read of the mailbox is over
 *     hold-vote <id>              it is no quorum by itself until `has-read`
 *     confirmed <id>              the other members' answers confirm its log
 *     roll-back <id>              the backup replaces the data folder for good, with no flag (peer down)
 *     post <id> <envelope>        the peer posts all that is on its disk
 *     forge <envelope> [<id>]     changes the envelope's last entry; with a peer, that one signs the false checkpoint
 *     open <id> <envelope> [bare]   the peer reads the sender's name and the checkpoint; `bare`: without the entries
 *     unproven <id> <envelope>    the peer reads the entries without the checkpoint
 *     mail <id> <envelope> <name>…  the peer reads these messages of the envelope, final there or not
 */
import {
  type Envelope,
  envelopeOf,
  finalityFor,
  forged,
  messagesAmong,
} from '../../sim/absence/envelope.ts';
import type { ScriptedCluster } from '../../sim/scripted.ts';
import { must } from '../../util/assert.ts';
import type { MailInput } from '../ready.ts';

export class AbsenceCommands {
  readonly #stage: ScriptedCluster;
  readonly #envelopes = new Map<string, Envelope>();

  constructor(stage: ScriptedCluster) {
    this.#stage = stage;
  }

  /** False if the command is none of these. */
  perform(name: string, args: readonly string[]): boolean {
    const stage = this.#stage;
    const [first = '', second = '', ...rest] = args;
    const id = Number(first);
    switch (name) {
      case 'learner':
        for (const each of args) stage.hostFor(Number(each)).isLearner = true;
        return true;
      case 'record':
        stage.learners.track(stage.send(id, second, 0), stage.host(id).self);
        return true;
      case 'awaits':
        stage.awaitingMail.add(id);
        return true;
      case 'has-read':
        this.#give(id, { kind: 'read' });
        return true;
      case 'hold-vote':
        this.#give(id, { kind: 'hold' });
        return true;
      case 'confirmed':
        this.#give(id, { kind: 'confirmed' });
        return true;
      case 'roll-back':
        stage.rollBack(stage.host(id));
        return true;
      case 'post':
        this.#envelopes.set(second, envelopeOf(stage.host(id)));
        return true;
      case 'forge': {
        const by = second === '' ? null : stage.host(Number(second)).self.key;
        this.#envelopes.set(first, forged(this.#envelope(first), stage.chainHash, by));
        return true;
      }
      case 'open':
        this.#open(id, this.#envelope(second), !rest.includes('bare'));
        return true;
      case 'unproven':
        this.#give(id, { kind: 'unproven', entries: this.#envelope(second).log });
        return true;
      case 'mail':
        this.#mail(id, this.#envelope(second), rest);
        return true;
      default:
        return false;
    }
  }

  #envelope(name: string): Envelope {
    return must(this.#envelopes.get(name), `${name} was not posted`);
  }

  #open(id: number, envelope: Envelope, hasRun: boolean): void {
    this.#give(id, { kind: 'members', members: [{ ...envelope.from, address: '' }] });
    const inputs = finalityFor(this.#stage.host(id), envelope, hasRun);
    if (inputs === 'conflict') this.#stage.transcript.show(`${id} has another history`);
    else for (const mail of inputs) this.#give(id, mail);
  }

  #mail(id: number, { log, messages }: Envelope, names: readonly string[]): void {
    const all = [...messagesAmong(log), ...messages];
    const { nameOf } = this.#stage.transcript;
    const named = names.map((name) =>
      must(
        all.find((each) => nameOf(each.id) === name),
        `the envelope lacks ${name}`,
      ),
    );
    this.#give(id, { kind: 'messages', messages: named });
  }

  #give(id: number, mail: MailInput): void {
    this.#stage.input(this.#stage.host(id), { kind: 'mail', mail });
  }
}
