/** Writes this build's FEATURES record, from which members that are never connected to it learn its protocol number and limitations. */
import type { Ready } from '../../../shared/protocol/ready.ts';
import { FEATURES } from '../../../shared/record/record-types.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { GroupParts } from '../group/parts.ts';

export type FeatureAnnouncerDeps = Pick<
  GroupParts,
  'checkedOptions' | 'directories' | 'group' | 'outbox'
>;

export class FeatureAnnouncer {
  readonly #deps: FeatureAnnouncerDeps;
  #hasAnnounced = false;

  constructor(deps: FeatureAnnouncerDeps) {
    this.#deps = deps;
  }

  afterTurn({ status }: Ready): void {
    if (status === null || status.progress !== null) return;
    const { checkedOptions, directories, group, outbox } = this.#deps;
    const own = { features: checkedOptions.features, protocol: checkedOptions.protocol };
    if (this.#hasAnnounced || isDeepEqual(directories.profiles.appOf(group.self), own)) return;
    if (!status.established && !this.#announcesByMail()) return;
    this.#hasAnnounced = true;
    void outbox.sendWithoutEvent(FEATURES, own);
  }

  /** A phone may never see a quorum. In a direct chat, the letters' protocol number is enough. */
  #announcesByMail(): boolean {
    const { directories, group } = this.#deps;
    const { roster } = group;
    if (roster.direct !== null || !roster.isAuthorised(group.self)) return false;
    return directories.mail.relays(roster).length > 0;
  }
}
