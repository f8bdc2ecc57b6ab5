/**
 * The first layout. Frozen once a release has it. The log only grows: triggers refuse every UPDATE but that which
 * erases a message, and a DELETE of what is final. `seal` is a hash over the one row of `state`, and `crc` one over its own row:
 * nothing else vouches for these, while the log has its chain.
 */
export const layoutMigration = `
CREATE TABLE log (
  seq          INTEGER PRIMARY KEY,
  epoch_number INTEGER NOT NULL,
  epoch_leader INTEGER NOT NULL,
  kind         INTEGER NOT NULL,
  id           BLOB    NOT NULL UNIQUE,
  author       BLOB    NOT NULL,
  after        BLOB,
  sent_at      INTEGER NOT NULL,
  body         BLOB    NOT NULL,
  hash         BLOB    NOT NULL
) STRICT;
CREATE INDEX log_voters ON log (seq) WHERE kind = 1;
-- Records that every peer takes note of: shared/record/record.ts.
CREATE INDEX log_acts ON log (seq) WHERE kind = 0 AND substr(body, 1, 1) BETWEEN x'40' AND x'7f';
-- Edits of messages go with them when their author deletes these.
CREATE INDEX log_edits ON log (author, seq) WHERE kind = 0 AND substr(body, 1, 1) = x'20';

CREATE TABLE pending (
  ord     INTEGER PRIMARY KEY,
  id      BLOB    NOT NULL,
  author  BLOB    NOT NULL,
  after   BLOB,
  sent_at INTEGER NOT NULL,
  body    BLOB    NOT NULL,
  crc     INTEGER NOT NULL
) STRICT;

CREATE TABLE state (
  only            INTEGER PRIMARY KEY CHECK (only = 1),
  mark            INTEGER NOT NULL,
  promised_number INTEGER NOT NULL,
  promised_leader INTEGER NOT NULL,
  last_own        BLOB,
  group_id        BLOB,
  group_roots     BLOB,
  credentials     BLOB,
  self_id         INTEGER,
  identity_seed   BLOB,
  name            TEXT,
  host            TEXT,
  port            INTEGER,
  anywhere        INTEGER,
  created_at      INTEGER,
  seal            BLOB
) STRICT;
INSERT INTO state (only, mark, promised_number, promised_leader) VALUES (1, 0, 0, 0);

CREATE TABLE known (
  key             BLOB    PRIMARY KEY,
  id              INTEGER NOT NULL,
  name            TEXT    NOT NULL,
  address         TEXT    NOT NULL,
  bound           INTEGER NOT NULL,
  promised_number INTEGER NOT NULL,
  promised_leader INTEGER NOT NULL,
  nonce           INTEGER NOT NULL,
  crc             INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TRIGGER log_keeps_entries BEFORE UPDATE OF
  seq, epoch_number, epoch_leader, kind, id, author, after, sent_at, hash ON log
BEGIN SELECT RAISE(ABORT, 'an entry never changes'); END;
CREATE TRIGGER log_keeps_bodies BEFORE UPDATE OF body ON log
WHEN OLD.kind <> 0 OR substr(OLD.body, 1, 1) >= x'40' OR substr(NEW.body, 1, 1) < x'80'
BEGIN SELECT RAISE(ABORT, 'an entry never changes, but for a message that is erased'); END;
CREATE TRIGGER log_keeps_final BEFORE DELETE ON log
WHEN OLD.seq <= (SELECT mark FROM state)
BEGIN SELECT RAISE(ABORT, 'a final entry never disappears'); END;
`;
