/** A button with a text. It submits a form only with `type="submit"`. */
import type { ComponentProps } from 'react';

/** The classes of each look, from base.css. */
const LOOKS = {
  plain: 'button',
  primary: 'button button-primary',
  soft: 'button button-soft',
  alarm: 'button button-alarm',
  quiet: 'quiet-button',
  link: 'link-button',
} as const;

type ButtonProps = ComponentProps<'button'> & { readonly look?: keyof typeof LOOKS };

export function Button({ className, look = 'plain', ...rest }: ButtonProps) {
  const classes = className === undefined ? LOOKS[look] : `${LOOKS[look]} ${className}`;
  return <button type="button" className={classes} {...rest} />;
}
