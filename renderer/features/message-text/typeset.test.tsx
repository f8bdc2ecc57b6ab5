import { beforeEach, expect, test, vi } from 'vitest';
import { mathElementOf as typeset } from './math-element.ts';

// The MathML elements of happy-dom have no `style`.
beforeEach(() => {
  const create = document.createElementNS.bind(document);
  const spy = vi
    .spyOn(document, 'createElementNS')
    .mockImplementation((_, name) => create('http://www.w3.org/1999/xhtml', name));
  return () => spy.mockRestore();
});

test('TeX becomes MathML, and markup in it stays text', () => {
  const math = typeset(String.raw`\frac{a}{\text{<img>}}`, false);
  expect(math?.querySelector('mfrac')?.textContent).toBe('a<img>');
});

test.each([
  String.raw`\begin{alignat}{2}a&b&c&d\end{alignat}`,
  String.raw`\begin{align*}a&=b\end{align*}`,
  String.raw`\ce{H2O <=>> H+ + OH-}`,
])('%s is typeset', (tex) => {
  expect(typeset(tex, true)).not.toBeNull();
});

test('lengths are bounded', () => {
  expect(typeset(String.raw`\rule{999em}{999em}`, false)?.outerHTML).toContain('width="10em"');
});

test.each([
  String.raw`\frac{1}{`,
  String.raw`\href{https://a.example}{a}`,
  String.raw`\includegraphics{a.png}`,
  String.raw`\style{position:fixed}{a}`,
  String.raw`\class{dialog}{a}`,
  String.raw`a\label{root}`,
  String.raw`\def\a#1{#1#1}\a{b}`,
  String.raw`\begin{alignat}{999999999}a&b\end{alignat}`,
  String.raw`\begin{align at}{999999999}a&b\end{alignat}`,
  `${'\\cancelto{a}{'.repeat(20)}x${'}'.repeat(20)}`,
])('%s is refused', (tex) => {
  expect(typeset(tex, true)).toBeNull();
});
