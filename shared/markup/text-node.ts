/** The small tree that a message's text becomes: what is not an element is text as it was typed. */

import type { PeerKey, Seq } from '../model.ts';

export type TextTag =
  | ('p' | 'item' | 'strong' | 'em' | 's' | 'code' | 'pre' | 'blockquote' | 'a')
  | ('mention' | 'number');

/** Plain text, or an element with children. */
export type TextNode =
  | string
  | {
      readonly tag: TextTag;
      readonly children: readonly TextNode[];
      /** Target of a link. */
      readonly href?: string;
      /** Of an item of a list: characters before its first word, its number or bullet among them. */
      readonly indent?: number;
      /** Of a block of code: what was written after the opening fence. */
      readonly language?: string;
      /** The member that a mention calls; null for everybody. */
      readonly who?: PeerKey | null;
      /** Of a number: which message it refers to. */
      readonly seq?: Seq;
    };
