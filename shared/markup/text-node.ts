/** The syntax tree of a message. Everything that is not an element is text as typed. */

import type { PersonKey, Seq } from '../model.ts';

export type TextTag =
  | ('p' | 'heading' | 'item' | 'strong' | 'em' | 's' | 'code' | 'pre' | 'blockquote' | 'a')
  | ('table' | 'thead' | 'tbody' | 'tr' | 'th' | 'td')
  /** Starts a task item, and holds the character that stands for it in plain text. */
  | 'checkbox'
  /** A single `*`, `_` or `~` beside the words that it styles. It stays visible, since it may be meant literally. */
  | 'sign'
  /** Holds its source, delimiters included. */
  | 'formula'
  /** Follows a table, and holds the source of the rows beyond its limits. */
  | 'omitted'
  | ('mention' | 'number' | 'spoiler');

/** Plain text, or an element with children. */
export type TextNode =
  | string
  | {
      readonly tag: TextTag;
      readonly children: readonly TextNode[];
      /** Target of a link. */
      readonly href?: string;
      /** List items: the number of characters before the first word, including the marker. */
      readonly indent?: number;
      /** Headings: the number of `#`. */
      readonly level?: number;
      readonly isChecked?: boolean;
      /** Code blocks: the info string after the opening fence. */
      readonly language?: string;
      /** Tables and checkboxes: what was typed, with spoilers concealed. */
      readonly source?: string;
      /** Table cells that are not aligned to the start. */
      readonly align?: 'center' | 'right';
      /** The mentioned member; null for a mention of all members. */
      readonly who?: PersonKey | null;
      /** Message references: the referenced message's number. */
      readonly seq?: Seq;
    };
