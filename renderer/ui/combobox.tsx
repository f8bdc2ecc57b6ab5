/**
 * A combobox that filters its options as the user types. The focus stays in the input; arrow keys move through the
 * options.
 */
import { ChevronRight, Search } from 'lucide-react';
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { t } from '../../shared/i18n/texts.ts';
import { shortcutsOf } from '../../shared/ui-commands.ts';
import { GroupAvatar, MemberAvatar } from '../features/group-info/avatars.tsx';
import type { PaletteItem, PaletteSection } from '../features/shell/palette-items.ts';
import { useChat } from '../store/store-context.tsx';
import { ComboboxOption } from './combobox-option.tsx';
import { Dialog } from './dialog.tsx';
import { Keys } from './keys.tsx';
import './combobox.css';

export function Combobox(props: {
  readonly title: string;
  readonly placeholder: string;
  readonly offersFor: (typed: string) => readonly PaletteSection[];
  readonly onChoose: (offer: PaletteItem) => void;
  readonly onClose: () => void;
  /** Why the last choice failed. */
  readonly error?: string | null;
}) {
  const { error = null, onChoose, onClose, placeholder, title } = props;
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState('');
  const [chosen, setChosen] = useState(0);
  const sections = props.offersFor(typed);
  const offers = sections.flatMap((section) => section.offers);
  const at = Math.min(chosen, offers.length - 1);

  useEffect(() => field.current?.focus(), []);

  function onKeyDown(event: KeyboardEvent): void {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by === undefined && event.key !== 'Enter') return;
    event.preventDefault();
    const offer = offers[at];
    if (by !== undefined) setChosen((at + by + offers.length) % Math.max(1, offers.length));
    else if (offer !== undefined) onChoose(offer);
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
        aria-expanded={offers.length > 0}
        aria-controls={`${id}-offers`}
        aria-activedescendant={at === -1 ? undefined : `${id}-${at}`}
        placeholder={placeholder}
        autoComplete="off"
        spellCheck={false}
        value={typed}
        onChange={(event) => {
          setTyped(event.target.value);
          setChosen(0);
        }}
        onKeyDown={onKeyDown}
      />
      <OfferList id={id} sections={sections} at={at} onChoose={onChoose} />
      {offers.length === 0 && (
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

function OfferList(props: {
  readonly id: string;
  readonly sections: readonly PaletteSection[];
  /** Index of the active option, across all sections. */
  readonly at: number;
  readonly onChoose: (offer: PaletteItem) => void;
}) {
  const { at, id, sections } = props;
  const offers = sections.flatMap((section) => section.offers);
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
          {section.offers.map((offer, index) => (
            <OfferLine
              key={index}
              id={`${id}-${offers.indexOf(offer)}`}
              offer={offer}
              isChosen={offer === offers[at]}
              onChoose={props.onChoose}
            />
          ))}
        </div>
      ))}
    </div>
  );
}

function OfferLine(props: {
  readonly id: string;
  readonly offer: PaletteItem;
  readonly isChosen: boolean;
  readonly onChoose: (offer: PaletteItem) => void;
}) {
  const { isChosen, offer } = props;
  const [chord] = offer.kind === 'command' ? shortcutsOf(offer.command) : [];
  return (
    <ComboboxOption
      id={props.id}
      className="offer"
      isChosen={isChosen}
      onChoose={() => props.onChoose(offer)}
    >
      <OfferSign offer={offer} />
      <bdi className="offer-words">{offer.words}</bdi>
      {offer.kind === 'group' && offer.unread > 0 && (
        <span className="offer-more">{t.groups.unread(offer.unread)}</span>
      )}
      {offer.kind === 'person' && <span className="offer-more">{t.palette.whatTheySaid}</span>}
      {chord !== undefined && <Keys chord={chord} />}
    </ComboboxOption>
  );
}

function OfferSign({ offer }: { readonly offer: PaletteItem }) {
  const groups = useChat((state) => state.app.groups);
  switch (offer.kind) {
    case 'group': {
      const group = groups.find(({ ref }) => ref === offer.group);
      return group && <GroupAvatar group={group} size="small" />;
    }
    case 'person':
      return <MemberAvatar who={offer.who} size="small" />;
    case 'command':
      return <ChevronRight size={16} aria-hidden />;
    case 'search':
      return <Search size={16} aria-hidden />;
  }
}
