/** The notices about jobs that have failed for good while no tap waited for them. They are stored until the user dismisses them. */
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { Table } from '../../groups/store/table.ts';
import type { UserStore } from '../../groups/store/user-store.ts';
import * as v from 'valibot';

type Wording = keyof typeof t.failedJobs;

/** It is worded when it is shown, because the language may change. */
export interface JobFailure {
  readonly text: Wording;
  readonly group?: string | undefined;
  readonly person?: string | undefined;
}

const schema = v.object({
  text: v.string(),
  group: v.optional(v.string()),
  person: v.optional(v.string()),
});

export class JobFailures {
  readonly #table: Table<v.InferOutput<typeof schema>>;

  constructor(store: UserStore) {
    const spec = { name: 'jobFailures', schema, about: 'jobs', failSafe: () => [] };
    this.#table = new Table(store, spec);
  }

  /** A later version's notice is not shown. */
  get texts(): readonly string[] {
    return this.#table.values().flatMap(({ group, person, text }) => {
      if (!Object.hasOwn(t.failedJobs, text)) return [];
      const word: (group: string, person: string) => string = t.failedJobs[text as Wording];
      return word(
        sanitizeLine(group || t.contacts.received.unnamed),
        sanitizeLine(person || t.common.somebody),
      );
    });
  }

  /** The same failure is listed once, also if a restart repeats its job. */
  add(failure: JobFailure): void {
    this.#table.set(JSON.stringify(failure), failure);
  }

  dismiss(): void {
    this.#table.replace([]);
  }
}
