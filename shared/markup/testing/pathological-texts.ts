/** Named texts of up to about `length` characters, on which a backtracking parser does quadratic work. */
export function pathologicalTexts(length: number): readonly (readonly [string, string])[] {
  return [
    ['deep quotes', `${'>'.repeat(200)} end`],
    ['open emphasis', '*a '.repeat(length / 3)],
    ['open marks of all kinds', '*a _b ~~c **d `e ``f '.repeat(length / 20)],
    ['closing marks', 'a* b** '.repeat(length / 7)],
    ['open brackets', '['.repeat(length)],
    ['half links', '[a](https://a'.repeat(length / 13)],
    ['a label without an end to its words', `[${'a'.repeat(length)}.](https://a.example)`],
    ['half addresses', 'https:///'.repeat(length / 9)],
    ['many backticks', '`a``b'.repeat(length / 5)],
    ['backticks of every number', Array.from({ length: 300 }, (_, i) => '`'.repeat(i)).join(' ')],
    ['brackets after an address', `https://a${')'.repeat(length)}`],
    ['marks in marks', '*a **b ~~c~~** _d_* '.repeat(length / 20)],
    ['marks in marks in marks', '*a '.repeat(length / 6) + 'b* '.repeat(length / 6)],
    ['marks without words', '*_~~'.repeat(length / 4)],
    ['half addresses without a scheme', 'www.a.'.repeat(length / 6)],
    ['quotation marks in addresses', "https://a.example/'x".repeat(length / 20)],
    ['Punycode labels', `http://${'xn--a.'.repeat(11)}-`.repeat(length / 74)],
    ['open formulas', ' $a \\$'.repeat(length / 6)],
    ['open block formulas', '$$ a\n\n'.repeat(length / 6)],
    ['formulas', '$a$ '.repeat(length / 4)],
    [
      'a table without cells',
      `${'|a'.repeat(50)}\n${'|-'.repeat(50)}\n${'|\n'.repeat(length / 2)}`,
    ],
    ['a table of all columns', `${'|a'.repeat(length / 4)}\n${'|-'.repeat(length / 4)}\n|`],
    ['table rules', '-|-\n'.repeat(length / 4)],
    ['small tables', 'a|b\n-|-\nc|d\n\n'.repeat(length / 13)],
    ['empty lines', '\n'.repeat(length)],
    ['empty quotes', '>\n'.repeat(length / 2)],
  ];
}
