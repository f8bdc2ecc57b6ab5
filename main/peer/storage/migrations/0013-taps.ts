/** The message that each of the latest taps has written (shared/taps.ts). */
export const tapsMigration = `
CREATE TABLE taps (
  ord     INTEGER PRIMARY KEY,
  tap     TEXT    NOT NULL,
  message TEXT    NOT NULL
) STRICT;
`;
