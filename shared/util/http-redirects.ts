/** The HTTP status codes that redirect to the `location` header. */
export const REDIRECT_CODES: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
