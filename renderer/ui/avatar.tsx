/**
 * Avatar of a member or a group: initials on a stable colour. It is decorative, as the name is beside it. The initials
 * help users who cannot tell two colours apart.
 */
import type { CSSProperties } from 'react';
import { initialsOf } from '../text/initials.ts';
import './avatar.css';

export function Avatar(props: {
  readonly name: string;
  /** A colour index from colours.ts. */
  readonly colour: number;
  readonly size: 'small' | 'medium' | 'large';
  /** Group avatars are rounded squares instead of circles. */
  readonly isGroup?: boolean;
}) {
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
      {initialsOf(props.name, letters)}
    </span>
  );
}
