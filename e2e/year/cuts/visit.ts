/** A short visit of one device, and the requests that taps make in it. */
import type { ShownText } from '../../../renderer/store/conversation/rows.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { PersonInGroup } from '../../../shared/ipc/people.ts';
import type { Args, RequestName, ResponseTo } from '../../../shared/ipc/requests.ts';
import type { MessageId } from '../../../shared/model.ts';
import { must } from '../../../shared/util/assert.ts';
import { advance } from '../../host/clock.ts';
import type { App } from '../app.ts';
import type { Club } from '../club.ts';
import { textsOf } from '../screen.ts';

/** How long a person looks before a tap, and after it. */
export const LOOK_MS = 4_000;
const PATIENCE_SECONDS = 120;

type ValueOf<Answer> = Answer extends { readonly ok: false }
  ? never
  : Answer extends { readonly ok: true; readonly value: infer Value }
    ? Value
    : Answer;

/** Throws for a refusal. */
export function valueOf<Answer>(name: RequestName, answer: Answer): ValueOf<Answer> {
  const result = answer as { ok?: boolean; value?: unknown; error?: { message: string } } | null;
  if (result?.ok === false) throw new Error(`${name} is refused: ${result.error?.message}`);
  return (result?.ok === true ? result.value : answer) as ValueOf<Answer>;
}

export class Visit {
  readonly app: App;
  readonly club: Club;
  readonly #others: ReadonlyMap<string, App>;

  /** `others` are the apps that are open meanwhile, by their devices' names. */
  constructor(club: Club, app: App, others: ReadonlyMap<string, App>) {
    this.club = club;
    this.app = app;
    this.#others = others;
  }

  beside(name: string): Visit {
    return new Visit(this.club, must(this.#others.get(name), `${name} is open`), new Map());
  }

  async until<Found>(what: string, find: () => Promise<Found | null>): Promise<Found> {
    for (let second = 0; second < PATIENCE_SECONDS; second++) {
      const found = await find();
      if (found !== null) return found;
      await advance(1_000);
    }
    throw new Error(`waited in vain for ${what}`);
  }

  async ask<Name extends RequestName>(
    name: Name,
    args: Args<Name>,
  ): Promise<ValueOf<ResponseTo<Name>>> {
    return valueOf(name, await this.app.ask(name, args));
  }

  look(): Promise<void> {
    return advance(LOOK_MS);
  }

  async group(name = 'Club'): Promise<GroupRef> {
    const { groups } = await this.ask('getApp', {});
    return must(groups.find((card) => card.name === name)?.ref, `the app has ${name}`);
  }

  /** The selected group, or else the first. */
  async selected(): Promise<GroupRef> {
    const { groups, selected } = await this.ask('getApp', {});
    return must(selected ?? groups[0]?.ref, 'the app has a group');
  }

  /** A member of the club. */
  async member(name: string): Promise<PersonInGroup> {
    return {
      group: await this.group(),
      who: must(this.club.person(name).key, `${name} has joined`),
    };
  }

  /** The club's newest message with this text. */
  async message(text: string): Promise<{ group: GroupRef; message: MessageId }> {
    const group = await this.group();
    const has = ({ content }: ShownText): boolean => content.text === text;
    const row = textsOf(await this.app.show(group)).findLast(has);
    return { group, message: must(row, `the club has "${text}"`).id };
  }

  async write(text: string, name = 'Club'): Promise<MessageId> {
    return this.ask('sendText', { group: await this.group(name), text, replyTo: null });
  }

  async acceptInvitations(): Promise<void> {
    const { direct, people } = await this.ask('getApp', {});
    for (const { chat } of direct?.invitations ?? [])
      await this.app.ask('answerChatInvitation', { chat, answer: 'accept' });
    for (const { id } of people?.invitations ?? [])
      await this.app.ask('answerGroupInvitation', { id, answer: 'accept' });
  }
}
