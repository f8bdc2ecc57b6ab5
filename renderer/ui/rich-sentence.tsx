/** A sentence of the catalogue with parts that are more than text: a name in bold, a link. */
import { createElement, Fragment } from 'react';
import type { ReactNode } from 'react';
import type { Sentence as Parts } from '../../shared/i18n/grammar.ts';

export function Sentence(props: { readonly of: Parts<ReactNode> }): ReactNode {
  // Its parts never change their places, so they need no keys.
  return createElement(Fragment, null, ...props.of);
}
