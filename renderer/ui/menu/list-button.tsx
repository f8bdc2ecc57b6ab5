/** A row in a list of actions. It looks like a menu item, with an icon or its children before the label. */
import type { LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';
import './menu.css';

interface ListButtonProps extends ComponentProps<'button'> {
  readonly Icon?: LucideIcon;
  readonly label: string;
  readonly hint?: string;
}

export function ListButton({ children, hint, Icon, label, ...rest }: ListButtonProps) {
  return (
    <button type="button" className="menu-item list-button" {...rest}>
      {Icon ? <Icon size={18} aria-hidden /> : children}
      <span>
        <bdi>{label}</bdi> {hint !== undefined && <span className="field-hint">{hint}</span>}
      </span>
    </button>
  );
}
