/** The syntax tree of a message. Everything that is not an element is text as typed. */

import type { PersonKey, Seq } from '../model.ts';

export type TextTag =
  | ('p' | 'item' | 'strong' | 'em' | 's' | 'code' | 'pre' | 'blockquote' | 'a')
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
      /** Code blocks: the info string after the opening fence. */
      readonly language?: string;
      /** The mentioned member; null for a mention of all members. */
      readonly who?: PersonKey | null;
      /** Message references: the referenced message's number. */
      readonly seq?: Seq;
    };
