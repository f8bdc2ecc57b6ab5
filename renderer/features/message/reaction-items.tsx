/** The row of common reactions at the top of a message's sheet. */
import { Menu } from '@base-ui/react/menu';
import { Plus } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { useActions } from '../../store/store-context.tsx';
import { QUICK_REACTIONS } from '../emoji/quick-reactions.tsx';

export function ReactionItems(props: { readonly message: ShownText; readonly onMore: () => void }) {
  const { react } = useActions();
  return (
    <Menu.Group className="reaction-quick sheet-reactions" aria-label={t.message.reactWith}>
      {QUICK_REACTIONS.map((emoji) => (
        <Menu.Item
          key={emoji}
          className="menu-item"
          onClick={() => void react({ message: props.message.id, emoji, isOn: true })}
        >
          {emoji}
        </Menu.Item>
      ))}
      <Menu.Item className="menu-item" aria-label={t.emoji.all} onClick={props.onMore}>
        <Plus size={18} aria-hidden />
      </Menu.Item>
    </Menu.Group>
  );
}
