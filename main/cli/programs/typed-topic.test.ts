import { expect, test } from 'vitest';
import { topicMeantBy } from './typed-topic.ts';

const topics = ['Builds', '#ops', 'ops'].map((name, at) => ({ id: `id${at}`, name }));

test.each([
  ['builds', topics[0]],
  ['#builds', topics[0]],
  ['id0', topics[0]],
  ['#ops', topics[1]],
  ['ops', topics[2]],
  ['#cii', { name: 'cii' }],
  ['#', { name: '#' }],
])('--topic %s means %j', (typed, topic) => {
  expect(topicMeantBy(typed, topics)).toEqual(topic);
});
