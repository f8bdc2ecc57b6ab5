/**
 * A combobox that filters its options as the user types. The focus stays in the input; arrow keys move through the
 * options.
 */
import { ChevronRight, Hash, Search } from 'lucide-react';
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { shortcutsOf } from '../../../shared/ui-commands.ts';
import { GroupAvatar, MemberAvatar } from '../group-info/avatars.tsx';
import type { PaletteItem, PaletteSection } from '../../store/palette-items.ts';
import { useChat } from '../../store/store-context.tsx';
import { ComboboxOption } from '../../ui/combobox-option.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { KeyChord } from '../../ui/keys.tsx';
import '../../ui/combobox.css';

export function Combobox(props: {
  readonly title: string;
  readonly placeholder: string;
  readonly sectionsFor: (query: string) => readonly PaletteSection[];
  readonly onChoose: (item: PaletteItem) => void;
  readonly onClose: () => void;
  /** Why the last choice failed. */
  readonly error?: string | null;
}) {
  const { error = null, onChoose, onClose, placeholder, title } = props;
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [query, setQuery] = useState('');
  const [chosen, setChosen] = useState(0);
  const sections = props.sectionsFor(query);
  const items = sections.flatMap((section) => section.items);
  const at = Math.min(chosen, items.length - 1);

  useEffect(() => field.current?.focus(), []);

  function onKeyDown(event: KeyboardEvent): void {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by === undefined && event.key !== 'Enter') return;
    event.preventDefault();
    const item = items[at];
    if (by !== undefined) setChosen((at + by + items.length) % Math.max(1, items.length));
    else if (item !== undefined) onChoose(item);
  }

  return (
    <Dialog title={title} isPlain onClose={onClose}>
      <input
        ref={field}
        className="chooser-field"
        type="text"
        role="combobox"
        aria-label={title}
        aria-autocomplete="list"
        aria-expanded={items.length > 0}
        aria-controls={`${id}-offers`}
        aria-activedescendant={at === -1 ? undefined : `${id}-${at}`}
        placeholder={placeholder}
        autoComplete="off"
        spellCheck={false}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value);
          setChosen(0);
        }}
        onKeyDown={onKeyDown}
      />
      <OptionList id={id} sections={sections} at={at} onChoose={onChoose} />
      {items.length === 0 && (
        <p className="chooser-nothing" role="status">
          {t.palette.nothing}
        </p>
      )}
      {error !== null && (
        <p className="chooser-error" role="alert">
          {error}
        </p>
      )}
    </Dialog>
  );
}

function OptionList(props: {
  readonly id: string;
  readonly sections: readonly PaletteSection[];
  /** Index of the active option, across all sections. */
  readonly at: number;
  readonly onChoose: (item: PaletteItem) => void;
}) {
  const { at, id, sections } = props;
  const items = sections.flatMap((section) => section.items);
  return (
    <div
      className="chooser-offers"
      id={`${id}-offers`}
      role="listbox"
      aria-label={t.palette.offers}
    >
      {sections.map((section) => (
        <div key={section.title} role="group" aria-label={section.title}>
          <div className="section-title chooser-title" aria-hidden>
            {section.title}
          </div>
          {section.items.map((item, index) => (
            <ComboboxOption
              key={index}
              id={`${id}-${items.indexOf(item)}`}
              className="offer"
              isChosen={item === items[at]}
              onChoose={() => props.onChoose(item)}
            >
              <OptionContent item={item} />
            </ComboboxOption>
          ))}
        </div>
      ))}
    </div>
  );
}

function OptionContent({ item }: { readonly item: PaletteItem }) {
  const [chord] = item.kind === 'command' ? shortcutsOf(item.command) : [];
  return (
    <>
      <OptionIcon item={item} />
      <bdi className="offer-words truncate">{item.label}</bdi>
      {'unread' in item && item.unread > 0 && (
        <span className="offer-more">{t.groups.unread(item.unread)}</span>
      )}
      {item.kind === 'person' && <span className="offer-more">{t.palette.writeTo}</span>}
      {chord !== undefined && <KeyChord chord={chord} />}
    </>
  );
}

function OptionIcon({ item }: { readonly item: PaletteItem }) {
  const groups = useChat((state) => state.app.groups);
  switch (item.kind) {
    case 'group': {
      const group = groups.find(({ ref }) => ref === item.group);
      return group && <GroupAvatar group={group} size="small" />;
    }
    case 'topic':
      return <Hash size={16} aria-hidden />;
    case 'person':
      return <MemberAvatar who={item.who} size="small" />;
    case 'command':
      return <ChevronRight size={16} aria-hidden />;
    case 'search':
      return <Search size={16} aria-hidden />;
  }
}
