/** The table of the `ProfileKeeper`, named here for code that runs before that is loaded. */
export const PROFILE_TABLE = 'profile';
