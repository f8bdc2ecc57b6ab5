/** Previews of links go with their messages, as edits do (0001-layout.ts): so their authors need to find both. */
export const previewsMigration = `
DROP INDEX log_edits;
CREATE INDEX log_edits ON log (author, seq) WHERE kind = 0 AND substr(body, 1, 1) IN (x'20', x'22');
`;
