/**
 * The commands for direct chats. They turn this peer's group into a direct chat, and sign aliases: statements that this device belongs
 * to a given person in a direct chat, which is a separate group.
 */
import type { DeviceOrPersonKey, PeerError } from '../../../shared/model.ts';
import type { DirectTerms } from '../../../shared/record/direct.ts';
import { ALIAS, DIRECT } from '../../../shared/record/record-types.ts';
import { must } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { hexOf } from '../../util/bytes.ts';
import { CLOSED_BEFORE_STORED, badCommand } from '../command-errors.ts';
import { createAlias } from '../keys/alias.ts';
import { isDirectChatRoots } from '../keys/group-id.ts';
import { formatInvite, parseInviteAllowingNoSeeds } from '../keys/invite.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { MembershipCommands } from './membership-commands.ts';

export interface DirectCommandsDeps extends Pick<
  ServiceParts,
  'directories' | 'group' | 'identity' | 'outbox'
> {
  readonly membership: Pick<MembershipCommands, 'invites' | 'makeInvite'>;
}

export class DirectCommands {
  readonly #deps: DirectCommandsDeps;

  constructor(deps: DirectCommandsDeps) {
    this.#deps = deps;
  }

  /** Null unless this group is a direct chat. */
  get terms(): DirectTerms | null {
    return this.#deps.group.roster.direct;
  }

  /** The salt in the group's id. */
  get salt(): Uint8Array {
    return must(this.#deps.group.knownGroup, 'the group is open when its salt is read').roots.salt;
  }

  /** The aliases of both people in this chat. */
  get aliases(): readonly Uint8Array[] {
    return this.#deps.directories.aliases.all;
  }

  /** Turns a group that this peer has just founded into a direct chat. */
  async begin(addressee: Omit<DirectTerms, 'inviteKey'>): Promise<Result<null, PeerError>> {
    const { group, membership, outbox } = this.#deps;
    if (!group.roster.mayBecomeDirect) {
      return badCommand(
        'direct-chat',
        'only its founder can make a group a direct chat, while alone in it',
      );
    }
    // A kill may have come between these two records. An ordinary group's invite may be in other hands.
    const isChat = isDirectChatRoots(must(group.knownGroup, 'the founder knows its group').roots);
    const left = membership
      .invites()
      .find(({ device, uses }) => isChat && device === undefined && uses === 1);
    const invite =
      left === undefined ? await membership.makeInvite({ until: 0, uses: 1 }) : ok(left);
    if (!invite.ok) return invite;
    const terms = { ...addressee, inviteKey: invite.value.key };
    return (await outbox.sendWithoutEvent(DIRECT, terms)) ? ok(null) : err(CLOSED_BEFORE_STORED);
  }

  /** The chat's invite link with the current addresses; null except on the device that has created the chat. */
  link(): string | null {
    const invites = this.#deps.membership.invites();
    const parsed = parseInviteAllowingNoSeeds(
      invites.find(({ key }) => key === this.terms?.inviteKey)?.link ?? '',
    );
    // A direct chat is identified by its original group id, also after a fork.
    const origin = this.#deps.group.knownGroup?.origin;
    return parsed.ok && origin !== undefined
      ? formatInvite({ ...parsed.value, groupId: origin })
      : null;
  }

  /** Signs an alias: this device's key in this group belongs to `person` in the direct chat `chat`, which is another group. */
  signAlias(chat: string, person: DeviceOrPersonKey): Uint8Array {
    const { group, identity } = this.#deps;
    const { origin } = must(group.knownGroup, 'the group is open when signing');
    return createAlias(identity, { origin: hexOf(origin), chat, person });
  }

  /** Writes an ALIAS record. Resolves with false if the record was not stored. */
  addAlias(alias: Uint8Array): Promise<boolean> {
    return this.#deps.outbox.sendWithoutEvent(ALIAS, alias);
  }
}
