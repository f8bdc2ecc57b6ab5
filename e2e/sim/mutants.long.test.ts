/** Mutation tests of the protocol scripts: each mutant must make its script fail. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { MAIL_MUTANTS } from '../../shared/sim/mail/mutants.ts';
import { PERSON_MUTANTS } from '../../shared/sim/persons/mutants.ts';
import { RECOVERY_MUTANTS } from '../../shared/sim/recovery/mutants.ts';
import { mutants } from '../../shared/sim/mutants/index.ts';
import { sampleOf } from '../setup/sample.ts';
import { applyEdits, scriptFailure } from './mutants.ts';

const protocol = new URL('../../shared/protocol/', import.meta.url);

test('without an edit a script does not fail', async () => {
  expect(await scriptFailure([], 'election/no-damage-without-a-quorum.txt')).toBeNull();
});

describe('every mutant', () => {
  test.each([
    ...mutants,
    ...Object.entries(RECOVERY_MUTANTS).map(([name, { edits }]) => ({ name, edits })),
    ...[MAIL_MUTANTS, PERSON_MUTANTS]
      .flatMap(Object.entries)
      .map(([name, edit]) => ({ name, edits: [edit] })),
  ])('$name still matches the source that it edits', ({ edits }) => {
    for (const file of new Set(edits.map((edit) => edit.file))) {
      const source = readFileSync(new URL(file, protocol), 'utf8');
      expect(applyEdits(file, source, edits)).not.toBe(source);
    }
  });

  test('has a unique name', () => {
    expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
  });

  const scripted = mutants.flatMap(({ name, edits, script }) =>
    script === null ? [] : [{ name, edits, script }],
  );
  test.each(sampleOf(scripted, 25))('$name makes its script fail', async ({ edits, script }) => {
    expect(await scriptFailure(edits, script)).not.toBeNull();
  });
});

test('every rule of the specification is broken by some mutant', () => {
  const specification = readFileSync(new URL('README.md', protocol), 'utf8');
  const rules = [...specification.matchAll(/^\| ([SVEMLT]\d{1,2}) \|/gm)].map(([, tag]) => tag);
  const broken = mutants.flatMap(({ breaks }) => breaks.match(/\b[SVEMLT]\d{1,2}\b/g) ?? []);
  expect(rules.length).toBeGreaterThan(20);
  expect(rules.filter((tag) => !broken.includes(tag ?? ''))).toEqual([]);
});
