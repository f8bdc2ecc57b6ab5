/**
 * Added options go with their lists, as edits do (0001-layout.ts). And a peer without a view finds the picks, added options and
 * closings of a list without reading all that was said since.
 */
export const listsMigration = `
DROP INDEX log_edits;
CREATE INDEX log_edits ON log (author, seq) WHERE kind = 0 AND substr(body, 1, 1) IN (x'20', x'22', x'24');
CREATE INDEX log_lists ON log (seq) WHERE kind = 0 AND substr(body, 1, 1) BETWEEN x'23' AND x'25';
`;
