/**
 * An index that no query uses: it is a second copy, on other pages, of the records that say who is in the group and who is an admin.
 * Only salvage.ts reads it. A removal that damage has taken would otherwise let that member back in. None of these records is ever erased.
 */
const DEPARTURE_TO_APPOINTMENT = "x'43', x'44', x'45', x'46', x'47', x'48'";
const DEVICES = "x'56', x'57', x'58'";
const DIRECT_HEIRS_AND_APPROVAL_INVITE = "x'5c', x'68', x'69', x'6b'";

export const spareEntriesMigration = `
CREATE INDEX log_spare ON log (seq, epoch_number, epoch_leader, kind, id, author, after, sent_at, body, hash)
WHERE kind = 0 AND body >= x'43' AND body < x'6c'
  AND substr(body, 1, 1) IN (${DEPARTURE_TO_APPOINTMENT}, ${DEVICES}, ${DIRECT_HEIRS_AND_APPROVAL_INVITE});
`;
