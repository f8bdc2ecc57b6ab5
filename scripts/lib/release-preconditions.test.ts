import { expect, test } from 'vitest';
import { releaseProblems } from './release-preconditions.mjs';

const complete = {
  GITHUB_REF_TYPE: 'tag',
  GITHUB_REF_NAME: 'v1.1.0',
  IS_PRIVATE: 'false',
  LOCKSTEP_SITE: 'https://a.example',
  LOCKSTEP_FORWARDER: 'https://b.example',
  CLOUDFLARE_ACCOUNT_ID: 'id',
  HAS_CLOUDFLARE_API_TOKEN: 'true',
};

const problemsWith = (env: object, changelog = '## 1.1.0\n\n- More') =>
  releaseProblems({ version: '1.1.0', changelog, env: { ...complete, ...env } });

test('a release may have a site and a forwarder, or neither', () => {
  expect(problemsWith({})).toEqual([]);
  const neither = { LOCKSTEP_SITE: '', LOCKSTEP_FORWARDER: '', CLOUDFLARE_ACCOUNT_ID: '' };
  expect(problemsWith({ ...neither, HAS_CLOUDFLARE_API_TOKEN: 'false' })).toEqual([]);
});

test('a trial build of a branch needs neither a tag nor notes', () => {
  const branch = { GITHUB_REF_TYPE: 'branch', GITHUB_REF_NAME: 'main', IS_PRIVATE: 'true' };
  expect(problemsWith(branch, '')).toEqual([]);
});

test.each([
  [{ GITHUB_REF_NAME: 'v1.2.0' }, 'its tag is v1.1.0'],
  [{ IS_PRIVATE: 'true' }, 'private'],
  [{ LOCKSTEP_SITE: 'http://a.example' }, 'LOCKSTEP_SITE is an address'],
  [{ LOCKSTEP_FORWARDER: 'b.example' }, 'LOCKSTEP_FORWARDER is an address'],
  [{ LOCKSTEP_SITE: '' }, 'LOCKSTEP_SITE is missing'],
  [{ HAS_CLOUDFLARE_API_TOKEN: 'false' }, 'CLOUDFLARE_API_TOKEN is missing'],
])('%o is refused', (env, problem) => {
  expect(problemsWith(env)).toEqual([expect.stringContaining(problem)]);
});

test('all problems are reported at once', () => {
  expect(problemsWith({ LOCKSTEP_SITE: 'a' }, '## Unreleased\n\n- More')).toEqual([
    expect.stringContaining('CHANGELOG.md'),
    expect.stringContaining('LOCKSTEP_SITE'),
  ]);
});
