/** Renders a translated sentence that contains elements, such as a bold name or a link. */
import { createElement, Fragment, type ReactNode } from 'react';
import type { Sentence as Parts } from '../../shared/i18n/grammar.ts';

export function RichSentence(props: { readonly of: Parts<ReactNode> }): ReactNode {
  // The parts are never reordered, so they need no keys.
  return createElement(Fragment, null, ...props.of);
}
