/** Types for the group info and members' pictures in a peer's status. model.ts imports them, so they can't use its type aliases. */

/** Who made a change, and when by their clock, milliseconds since 1970. */
export interface Attribution {
  readonly by: string;
  readonly at: number;
}

export interface PinView extends Attribution {
  readonly message: string;
}

export interface DescriptionView extends Attribution {
  readonly text: string;
}

export interface PictureView extends Attribution {
  /** The id of the record, by which the file is requested like a message's attachment. */
  readonly message: string;
  readonly digest: string;
  readonly size: number;
  /** The file is on this disk. */
  readonly isHere: boolean;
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
