/**
 * A controlled `<textarea>` whose undo works. React copies `value` into the element's children at each keystroke, which in Chromium
 * makes each letter a step of its own.
 */
import { type ComponentProps, type RefObject, useLayoutEffect } from 'react';

export function TextArea(
  props: ComponentProps<'textarea'> & {
    readonly ref: RefObject<HTMLTextAreaElement | null>;
    readonly value: string;
  },
) {
  const { ref, value, ...rest } = props;
  useLayoutEffect(() => {
    if (ref.current !== null && ref.current.value !== value) ref.current.value = value;
  });
  return <textarea {...rest} ref={ref} />;
}
