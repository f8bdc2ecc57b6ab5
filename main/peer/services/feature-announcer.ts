/** Writes this build's FEATURES record, from which members that are never connected to it learn what it understands. */
import { recordFeaturesIn } from '../../../shared/features.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { encodeFeatures } from '../../../shared/record/contents.ts';
import { FEATURES } from '../../../shared/record/record-types.ts';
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

  /** Waits for a quorum, because the first release shows a placeholder row for a pending record of an unknown type. */
  afterTurn({ status }: Ready): void {
    if (status?.established !== true || status.progress !== null) return;
    const { checkedOptions, directories, group, outbox } = this.#deps;
    const own = recordFeaturesIn(checkedOptions.features);
    if (this.#hasAnnounced || directories.profiles.featuresOf(group.self) === own) return;
    this.#hasAnnounced = true;
    void outbox.sendWithoutEvent(FEATURES, encodeFeatures(own));
  }
}
