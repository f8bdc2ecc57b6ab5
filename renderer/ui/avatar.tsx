/**
 * The face of a person or a group: initials on a colour that stays with them. It is decoration beside the name.
 * People who can't tell two colours apart still have the letters.
 */
import type { CSSProperties } from 'react';
import { initialsOf } from '../text/initials.ts';
import './avatar.css';

export function Avatar(props: {
  readonly name: string;
  /** One of the colours of colours.ts. */
  readonly colour: number;
  readonly size: 'small' | 'medium' | 'large';
  /** Groups have corners. */
  readonly isGroup?: boolean;
}) {
  // Small faces stand close together, and two letters would be cut.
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
