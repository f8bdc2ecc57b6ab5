/**
 * Avatar of a member or a group: a picture, or initials on a stable colour. It is decorative, as the name is beside it. The initials
 * help users who cannot tell two colours apart.
 */
import { type CSSProperties, useState } from 'react';
import { initialsOf } from '../text/initials.ts';
import './avatar.css';

export function Avatar(props: {
  readonly name: string;
  /** A colour index from colours.ts. */
  readonly colour: number;
  readonly size: 'small' | 'medium' | 'large' | 'huge';
  /** A loadable URL. The initials stay if it fails to load. */
  readonly picture?: string | undefined;
  /** Group avatars are rounded squares instead of circles. */
  readonly isGroup?: boolean;
}) {
  const { picture } = props;
  const [failedUrl, setFailedUrl] = useState<string>();
  const hasPicture = picture !== undefined && picture !== failedUrl;
  // Small avatars are packed tightly, and two letters would be clipped.
  const letters = props.size === 'small' && props.isGroup !== true ? 1 : 2;
  return (
    <span
      className="avatar"
      data-size={props.size}
      data-group={props.isGroup}
      style={{ '--face': `var(--face-${props.colour})` } as CSSProperties}
      aria-hidden
    >
      {hasPicture ? (
        <img src={picture} alt="" draggable={false} onError={() => setFailedUrl(picture)} />
      ) : (
        initialsOf(props.name, letters)
      )}
    </span>
  );
}
