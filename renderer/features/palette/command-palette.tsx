/** The command palette: one search field for groups, topics, members and commands. */
import { t } from '../../../shared/i18n/texts.ts';
import { type PaletteItem, paletteSectionsFor } from '../../store/palette-items.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Combobox } from './combobox.tsx';

export function CommandPalette({ onClose }: { readonly onClose: () => void }) {
  const { openDirectChat, openSearch, run, selectGroup, selectTopic, setGroupListSearch } =
    useActions();
  const state = useChat((now) => now);

  function choose(item: PaletteItem): void {
    // Close first, because a command may open another dialog.
    onClose();
    switch (item.kind) {
      case 'group':
        void selectGroup({ group: item.group });
        return;
      case 'topic':
        void selectTopic({ topic: item.topic });
        return;
      case 'person':
        void openDirectChat({ who: item.who, name: item.label });
        return;
      case 'command':
        run(item.command);
        return;
      case 'search':
        if (item.isInAllGroups) setGroupListSearch({ query: item.query, isFocusRequested: true });
        else openSearch(item.query);
    }
  }

  return (
    <Combobox
      title={t.palette.title}
      placeholder={t.palette.placeholder}
      sectionsFor={(query) => paletteSectionsFor(state, query)}
      onChoose={choose}
      onClose={onClose}
    />
  );
}
