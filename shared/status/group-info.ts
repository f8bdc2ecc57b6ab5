/** The group's pins, description and picture in a peer's status. */
import type { Attribution, PictureView } from '../model.ts';

export interface PinView extends Attribution {
  readonly message: string;
}

export interface DescriptionView extends Attribution {
  readonly text: string;
}

/** Each field is absent while it is empty. */
export interface GroupInfoView {
  /** The latest pin first. */
  readonly pins?: readonly PinView[];
  readonly description?: DescriptionView;
  readonly picture?: PictureView;
  /** Only admins may pin, describe the group and change its picture. */
  readonly infoRestricted?: true;
}
