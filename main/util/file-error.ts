/** The POSIX code of an error thrown by `#platform/files`, such as `ENOENT`. */
export function fileErrorCode(error: unknown): string | undefined {
  return (error as { readonly code?: string }).code;
}
