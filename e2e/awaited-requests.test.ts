/** The linter forbids a floating promise, but allows `void`. The answer of an `awaited` request must not be dropped that way either. */
import { readFileSync } from 'node:fs';
import { parseSync, Visitor } from 'vite';
import { expect, test } from 'vitest';
import { namesWith } from '../shared/ipc/requests.ts';
import { repositoryFiles } from './repository-files.ts';

const AWAITED = new Set<string>(namesWith('awaited'));

/** The names of the functions whose results are the value of this expression. */
function calledBy(node): readonly string[] {
  if (node.type === 'ParenthesizedExpression') return calledBy(node.expression);
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].flatMap(calledBy);
  if (node.type === 'LogicalExpression') return [node.left, node.right].flatMap(calledBy);
  return node.type === 'CallExpression' ? [(node.callee.property ?? node.callee).name] : [];
}

function droppedIn(file: string, source: string): readonly string[] {
  const dropped: string[] = [];
  new Visitor({
    UnaryExpression({ argument, operator }) {
      if (operator === 'void')
        dropped.push(...calledBy(argument).filter((name) => AWAITED.has(name)));
    },
  }).visit(parseSync(file, source).program);
  return dropped.map((name) => `${name} in ${file}`);
}

test('no screen drops the answer of an awaited request', () => {
  const dropped = repositoryFiles()
    .filter(
      (file) =>
        /^(?:renderer|web\/peer\/page)\/.*\.tsx?$/.test(file) && !/\.test\.|\/testing\//.test(file),
    )
    .flatMap((file) =>
      droppedIn(file, readFileSync(new URL(`../${file}`, import.meta.url), 'utf8')),
    );
  expect(dropped.sort()).toEqual([
    // It is no tap: a closing dialog revokes the file that it has never offered. If that is lost, the settings name the unconfirmed file.
    'finishRecoveryFile in renderer/features/recovery/make-dialog.tsx',
    // These are the place switcher's action, which waits for the request, and shows a failure in the composer.
    'openDirectChat in renderer/features/contacts/contact-hits.tsx',
    'openDirectChat in renderer/features/contacts/start-people.tsx',
    'openDirectChat in renderer/features/direct/closed-notice.tsx',
    'openDirectChat in renderer/features/direct/replaced-partner.tsx',
    'openDirectChat in renderer/features/palette/command-palette.tsx',
    // This is the camera's method of the same name.
    'setPicture in renderer/features/calls/call-panel.tsx',
  ]);
});
