/** Translates between the names of the mailbox's state and the keys of `mailbox.json`, which released versions read. */

const STORED_NAMES = {
  ackRanges: 'heads',
  coveredTo: 'seen',
  hasJoined: 'isIn',
  knownSenders: 'knows',
  seqRanges: 'runs',
};

const TO_STORED = new Map(Object.entries(STORED_NAMES));
const FROM_STORED = new Map([...TO_STORED].map(([name, stored]) => [stored, name]));

/** Renames the keys at every depth. No record in the state has such a word as its key: they are keys, ids and URLs. */
function renamed(value: unknown, names: ReadonlyMap<string, string>): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => renamed(item, names));
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [names.get(key) ?? key, renamed(item, names)]),
  );
}

export function withStoredNames(state: object): unknown {
  return renamed(state, TO_STORED);
}

export function withCurrentNames(stored: unknown): unknown {
  return renamed(stored, FROM_STORED);
}
