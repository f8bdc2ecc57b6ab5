/** Seeded lines full of `*`, `_`, `~` and `$`, as people type them in shells, prices and prose. */
import fc from 'fast-check';

const WORDS = [
  ...'find . -name "*test*" ls *2024* *.ts ~/bin ~ada rm -rf __init__ snake_case 2*3*4'.split(' '),
  ...'$HOME "$@" $? ${a} $(pwd) $5 10$ ($) $ * _ ~ *a a* _b b_ ~c c~ (*d*), _e_. ~f~ *_g_*'.split(
    ' ',
  ),
];

/** None has `**` or `~~`, which may hide, or a formula. */
export function typedLines(count: number): readonly string[] {
  const lines = fc
    .array(fc.constantFrom(...WORDS), { minLength: 1, maxLength: 8 })
    .map((words) => words.join(' '));
  return [
    'find . -name "*test*"',
    'ls *2024* ~old~',
    ...fc.sample(lines, { numRuns: count, seed: 1 }),
  ];
}
