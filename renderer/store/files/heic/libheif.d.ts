/** The part of libheif-js that is used here. The package has no types for its wrapper classes. */
declare module 'libheif-js/libheif-wasm/libheif-bundle.mjs' {
  interface HeifImage {
    is_primary(): boolean;
    get_width(): number;
    get_height(): number;
    display(into: ImageData, done: (filled: ImageData | null) => void): void;
  }
  // oxlint-disable-next-line import/no-default-export -- the package exports it so
  export default function createLibheif(): {
    readonly HeifDecoder: new () => { decode(bytes: Uint8Array): readonly HeifImage[] };
  };
}
