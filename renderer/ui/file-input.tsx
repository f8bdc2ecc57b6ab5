/** A hidden file input. Its `click()` opens the system's file picker. */
import type { ComponentProps } from 'react';

export function FileInput(
  props: ComponentProps<'input'> & { readonly onFiles: (files: readonly File[]) => void },
) {
  const { onFiles, ...rest } = props;
  return (
    <input
      {...rest}
      type="file"
      hidden
      onChange={({ target }) => {
        onFiles([...(target.files ?? [])]);
        // Reset, so that choosing the same file again fires `change`.
        target.value = '';
      }}
    />
  );
}
