/**
 * The ways into a group: starting one, joining one, and opening one that this machine knows. Each says who
 * this peer is there, where it listens, and what leads to the others. Pure but for the ids that it draws.
 */
import type { Identity, Joining, NewIdentity, StartForm } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isElsewhere } from '../network/addresses.ts';
import { parseInvite } from '../keys/invite.ts';
import type { ForkRequest } from '../node/membership/fork.ts';
import { hexOf } from '../bytes.ts';
import type { GroupRecord, JoinRecord } from './settings-store.ts';
import { FOUNDER_ID, newcomerId } from '../node/membership/ids.ts';
import type { Through } from './through.ts';
import type { Prefill } from './window/onboarding-defaults.ts';

/** How a group is to be opened. */
export interface Opening extends Through {
  readonly identity: Omit<Identity, 'name'> & {
    /** Null: the name that the group knows. */
    readonly name: string | null;
  };
  /** Whether people elsewhere can reach this peer. Null: as the group's folder has it, or as the invite asks for. */
  readonly anywhere: boolean | null;
  /** What a new group is called; null if it has no name yet, or has one already. */
  readonly groupName: string | null;
  /** A person typed the id: if it is taken, the form says so. */
  readonly hasChosenId: boolean;
  /** The person or address that the joining card names. */
  readonly target: string;
  /** How the group goes on before it is opened. */
  readonly goOn?: ForkRequest;
}

/** What may be other than it was when a known group is opened again. */
export interface Reopening extends Partial<Pick<Identity, 'name' | 'host' | 'port'>> {
  /** `[ID:]HOST:PORT` of members, beside those that the group's folder knows. */
  readonly seeds?: readonly string[];
  /** People elsewhere reach this peer. */
  readonly anywhere?: boolean;
  /** The group goes on without some of its members. */
  readonly goOn?: ForkRequest;
}

const alone = { seeds: [], invite: null, code: null, groupName: null } as const;

/** A new group. */
export function toStart({ groupName, ...wished }: StartForm): Opening {
  return {
    ...alone,
    anywhere: null,
    identity: { ...wished, id: wished.id ?? FOUNDER_ID },
    hasChosenId: wished.id !== null,
    groupName: groupName === '' ? null : groupName,
    target: t.joining.yourGroup,
  };
}

/** A group that others are in. */
export function toJoin(wished: NewIdentity, through: Through): Opening {
  const seeds = [...through.seeds, ...seedsOf(through.invite ?? '')];
  return {
    ...through,
    groupName: null,
    anywhere: null,
    identity: { ...wished, id: wished.id ?? newcomerId() },
    hasChosenId: wished.id !== null,
    // An address in the public network is a key, which says nothing to people.
    target: (seeds.some(isElsewhere) ? undefined : seeds[0]) ?? t.joining.anInvitation,
  };
}

/** A group that had not answered when the app ended. Port 0 is the folder's, or a free one if that is taken by now. */
export function toJoinOn({ code, host, id, invite, name, seeds }: JoinRecord): Opening {
  return toJoin({ id, name, host, port: 0 }, { seeds, invite, code });
}

/** A group that this machine knows: as it was, but for what is asked for. */
export function toReopen(
  record: GroupRecord,
  { seeds = [], anywhere, goOn, ...asked }: Reopening = {},
): Opening {
  const { host, id } = record;
  // Port 0 stands for the folder's port, or a free one where another program has taken that. The others learn
  // the new address when this peer dials them.
  const identity = { id, name: null, host, port: 0, ...asked };
  return {
    ...alone,
    anywhere: anywhere ?? null,
    seeds,
    identity,
    hasChosenId: false,
    target: t.joining.yourGroup,
    ...(goOn && { goOn }),
  };
}

/** What a person asked for, as the form shows it again. */
export function wishedIn({ hasChosenId, identity, invite }: Opening): Prefill {
  const { host, id, name, port } = identity;
  const wished = {
    id: hasChosenId ? id : null,
    name: name ?? '',
    host,
    ...(port !== 0 && { port }),
  };
  return { ...wished, invite: invite ?? '' };
}

/** The members that an invite leads to. An invite that can't be read has none; the node then says what is wrong. */
export function seedsOf(invite: string): readonly string[] {
  const parsed = parseInvite(invite);
  return parsed.ok ? parsed.value.seeds : [];
}

/** What an invite calls its group; empty if it says nothing. */
export function titleIn(invite: string): string {
  const parsed = parseInvite(invite);
  return parsed.ok ? parsed.value.name : '';
}

/** An invite's maker, its name for the group, and its end. One that can't be read says none of them. */
export function invitedBy(invite: string): NonNullable<Joining['invited']> {
  const parsed = parseInvite(invite);
  if (!parsed.ok) return { by: '', to: '', until: 0 };
  const { by = '', name, ticket } = parsed.value;
  return { by, to: name, until: ticket.invite.until };
}

/** The id of the group that an invite is for, hex; null for one that can't be read. */
export function groupOf(invite: string): string | null {
  const parsed = parseInvite(invite);
  return parsed.ok ? hexOf(parsed.value.group) : null;
}
