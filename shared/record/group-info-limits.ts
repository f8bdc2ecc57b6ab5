/** Limits of the group info and of members' pictures. Every status contains all pins and the description. */

export const PINS_MAX = 50;

/** In code points. */
export const DESCRIPTION_LENGTH_MAX = 1_000;

/** Kept small, because every peer downloads every picture without being asked. */
export const PICTURE_BYTES_MAX = 512 * 1024;

/** Limit on width and height. Decoded, such a picture takes 4 MiB. */
export const PICTURE_PIXELS_MAX = 1_024;

/** The number of avatar colours for members without a picture: `--face-0` and following, in tokens.css. */
export const MEMBER_COLOURS = 12;
