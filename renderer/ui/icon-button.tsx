/** A button that shows only an icon. */
import { type LucideIcon, X } from 'lucide-react';
import type { ComponentProps } from 'react';
import { t } from '../../shared/i18n/texts.ts';

interface IconButtonProps extends Omit<ComponentProps<'button'>, 'children'> {
  readonly Icon: LucideIcon;
  /** The icon's size, px. */
  readonly size?: number;
  /** The accessible name, and the default tooltip. `title={undefined}` omits the tooltip. */
  readonly label: string;
}

export function IconButton({ className, Icon, label, size = 18, ...rest }: IconButtonProps) {
  const classes = className === undefined ? 'icon-button' : `icon-button ${className}`;
  return (
    <button type="button" className={classes} aria-label={label} title={label} {...rest}>
      <Icon size={size} aria-hidden />
    </button>
  );
}

/** The cross that dismisses a notice. */
export function DismissButton({ onClick }: { readonly onClick: () => void }) {
  return <IconButton Icon={X} size={16} label={t.header.dismiss} onClick={onClick} />;
}
