/** A record that expires has the highest bit of its second byte set, and its expiry behind the signature (shared/record/record.ts). */
const EXPIRES = "substr(body, 2, 1) >= x'80'";

/** Six bytes, which sort by time. */
export const EXPIRY = 'substr(body, 69, 6)';

/** Its content is still there. */
export const WILL_EXPIRE = `body < x'80' AND ${EXPIRES}`;

/** A deleted record's tombstone embeds its deletion, and so is longer than any header with its path and digest. */
const IS_BARE = `${EXPIRES} AND length(body) <= 186`;

export const IS_EXPIRED = `kind = 0 AND body >= x'80' AND ${IS_BARE}`;

/** Each start reads these tombstones, so it must not include the many expired ones. */
export const IS_DELETED = `kind = 0 AND body >= x'80' AND NOT (${IS_BARE})`;

export const expiriesMigration = `
CREATE INDEX log_expiring ON log (${EXPIRY}) WHERE kind = 0 AND ${WILL_EXPIRE};
CREATE INDEX log_expired ON log (${EXPIRY}) WHERE ${IS_EXPIRED};
DROP INDEX log_tombstones;
CREATE INDEX log_tombstones ON log (seq) WHERE ${IS_DELETED};
`;
