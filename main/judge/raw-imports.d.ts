/** Vite bundles a file that is imported so as its text. */
declare module '*?raw' {
  const text: string;
  // oxlint-disable-next-line import/no-default-export -- Vite decides the form of this module.
  export default text;
}
