/** Mounts only the part of a long thread that is near the viewport. Spacers stand in for the rest, with the heights that it last had. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import { useGrowingCount } from '../../hooks/use-growing-count.ts';
import type { ShownMessage } from '../../store/conversation/rows.ts';

/** Height of a reply of one line, px. */
const ROW_ESTIMATE = 48;

/** Rows that are mounted beyond each edge of the viewport. */
const MARGIN = 25;

/** The margins start with this many rows, and grow by as many in each frame. */
const GROWTH = 3;

/** The mounted part moves by this many rows at a time. */
const STEP = 5;

/** `list` holds a slot with `data-id` for each of `mounted`. `above` and `below` are the spacers' heights. */
export function useMountedReplies(
  list: RefObject<HTMLElement | null>,
  messages: readonly ShownMessage[],
  opensAtEnd: boolean,
) {
  const [heights] = useState(() => new Map<MessageId, number>());
  const [firstInView, setFirstInView] = useState(opensAtEnd ? Infinity : 0);
  const [mountedIds] = useState(() => new Set<MessageId>());
  useLayoutEffect(() => {
    mountedIds.clear();
    for (const slot of list.current?.querySelectorAll<HTMLElement>('.list-slot') ?? []) {
      const id = slot.dataset['id'] ?? '';
      mountedIds.add(id);
      heights.set(id, slot.getBoundingClientRect().height);
    }
  });
  const heightOf = (rows: readonly ShownMessage[]): number =>
    rows.reduce((sum, { id }) => sum + (heights.get(id) ?? ROW_ESTIMATE), 0);
  const screenful = Math.ceil(innerHeight / ROW_ESTIMATE);
  const inView = useGrowingCount(screenful, 2 * GROWTH);
  const rangeWith = (margin: number): readonly [from: number, to: number] => {
    const count = 2 * margin + inView;
    const from = Math.max(0, Math.min(firstInView - margin, messages.length - count));
    return [from, from + count];
  };
  // After a jump, or a page of earlier replies, most rows are new: the margins then grow again. But a burst of replies moves
  // the rows that the user reads into the upper margin, and they must stay.
  const isTooMany = (margin: number): boolean => {
    const [from, to] = rangeWith(margin);
    const fresh = messages.slice(from, to).filter(({ id }) => !mountedIds.has(id));
    const dropped = messages.slice(from, rangeWith(GROWTH)[0]);
    return fresh.length > screenful + 2 * GROWTH && !dropped.some(({ id }) => mountedIds.has(id));
  };
  const [from, to] = rangeWith(
    useGrowingCount(Math.min(MARGIN, messages.length), GROWTH, isTooMany),
  );
  return {
    mounted: messages.slice(from, to),
    above: heightOf(messages.slice(0, from)),
    below: heightOf(messages.slice(to)),
    /** Mounts the rows around this one. */
    mountAt: setFirstInView,
    onScroll: (scrollTop: number): void => {
      let bottom = 0;
      const at = messages.findIndex(
        ({ id }) => (bottom += heights.get(id) ?? ROW_ESTIMATE) > scrollTop,
      );
      setFirstInView(at === -1 ? messages.length : at - (at % STEP));
    },
  };
}
