/** Highlights search matches in the conversation with the CSS Custom Highlight API, so no row re-renders. */
import { useEffect } from 'react';
import type { RefObject } from 'react';
import { matchSearchTerms, parseSearch } from '../../../shared/view/search-text.ts';
import type { ParsedSearch } from '../../../shared/view/search-text.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useChat } from '../../store/store-context.tsx';

/** The highlight's name in the style sheet. */
const NAME = 'found';

export function useSearchHighlights(list: RefObject<HTMLElement | null>): void {
  const highlightedQuery = useChat((state) => state.highlightedQuery);
  useEffect(() => {
    const element = list.current;
    const search = parseSearch(highlightedQuery);
    if (element === null || search.words.length === 0 || !('highlights' in CSS)) return undefined;
    const mark = (): void => {
      CSS.highlights.set(NAME, new Highlight(...rangesIn(element, search)));
    };
    mark();
    element.toggleAttribute('data-highlights', true);
    // Rows mount and unmount while scrolling.
    const observer = new MutationObserver(mark);
    observer.observe(element, { childList: true, characterData: true, subtree: true });
    return () => {
      observer.disconnect();
      CSS.highlights.delete(NAME);
      element.removeAttribute('data-highlights');
    };
  }, [list, highlightedQuery]);
}

/** The query of the search in this group, or else of that in all groups. */
export function activeQueryOf({ groupListSearch, highlightedQuery }: ChatState): string {
  return highlightedQuery || groupListSearch.query;
}

export function firstMatchIn(row: Element, query: string): Range | undefined {
  return rangesIn(row, parseSearch(query))[0];
}

function rangesIn(list: Element, search: ParsedSearch): readonly Range[] {
  return [...list.querySelectorAll('.text')].flatMap(textNodesIn).flatMap((node) =>
    matchSearchTerms(node.data, search).marks.map(([from, to]) => {
      const range = new Range();
      range.setStart(node, from);
      range.setEnd(node, to);
      return range;
    }),
  );
}

function textNodesIn(element: Element): readonly Text[] {
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const nodes: Text[] = [];
  while (walker.nextNode() !== null) nodes.push(walker.currentNode as Text);
  return nodes;
}
