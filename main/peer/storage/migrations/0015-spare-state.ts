/** A copy of the `state` row on another page, so that one damaged sector can't cost the keys (spare-state.ts). */
export const spareStateMigration = `
CREATE TABLE spare_state AS SELECT * FROM state WHERE false;
`;
