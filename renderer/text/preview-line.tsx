/** A one-line message preview, truncated to the available width. */
import { previewParts } from './preview.ts';

export function PreviewLine(props: { readonly className: string; readonly text: string }) {
  return (
    <bdi className={props.className}>
      {previewParts(props.text).map(({ dir, text }, index) =>
        dir === null ? (
          text
        ) : (
          <bdi key={index} dir={dir}>
            {text}
          </bdi>
        ),
      )}
    </bdi>
  );
}
