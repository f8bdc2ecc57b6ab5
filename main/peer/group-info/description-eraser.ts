/**
 * Deletes descriptions that are no longer in force. Only a text's author and the admins may erase it, so the first of their devices that
 * learns of the replacement does. What is due follows from the log, so a device that was closed meanwhile deletes at its next start.
 */
import type { GroupInfo } from '../../../shared/group-info/group-info.ts';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { ADMIN_DELETION } from '../../../shared/record/record-types.ts';
import type { ServiceParts } from '../services/parts.ts';

export interface DescriptionEraserDeps extends Pick<
  ServiceParts,
  'group' | 'guard' | 'lifecycle' | 'missingRecords' | 'outbox' | 'runner'
> {
  readonly cascadingDeletion: { readonly deleteSilently: (id: MessageId) => Promise<void> };
  readonly info: Pick<GroupInfo, 'replacedDescriptions'>;
  readonly repeater: { readonly isRepeatDue: (device: PeerKey, record: MessageId) => boolean };
}

export class DescriptionEraser {
  readonly #deps: DescriptionEraserDeps;
  /** The texts whose deletion this process has written. It may not be stored yet. */
  readonly #deleted = new Set<MessageId>();
  #needsCheck = true;

  constructor(deps: DescriptionEraserDeps) {
    this.#deps = deps;
  }

  afterTurn({ committed }: Ready): void {
    const {
      cascadingDeletion,
      group,
      guard,
      info,
      lifecycle,
      missingRecords,
      outbox,
      repeater,
      runner,
    } = this.#deps;
    this.#needsCheck ||= committed.length > 0;
    if (!this.#needsCheck || !runner.isCaughtUp || lifecycle.rejectsCommands) return;
    // The description in force looks void if its author's right to set it is missing.
    if (missingRecords.mayBeAny) return;
    this.#needsCheck = false;
    for (const { adoptedBy, by, device, id } of info.replacedDescriptions()) {
      const isOwn = by === group.selfPerson;
      if (this.#deleted.has(id) || !(isOwn || group.isAdmin)) continue;
      // An older description has overruled this one, and its author's device is going to adopt it again.
      if (group.roster.isCurrentMember(device) && repeater.isRepeatDue(device, adoptedBy)) continue;
      this.#deleted.add(id);
      if (isOwn) guard(() => cascadingDeletion.deleteSilently(id));
      else
        void outbox.sendWithoutEvent(ADMIN_DELETION, {
          message: id,
          by: group.self,
          additions: [],
        });
    }
  }
}
