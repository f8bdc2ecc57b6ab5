/** A TeX formula. It shows its source until the typesetter has loaded, and if it is invalid. */
import { useLayoutEffect, useMemo, useRef } from 'react';
import { texOf } from '../../../shared/markup/formulas.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import './formula.css';

/** Set once loaded, so that a row that scrolls into view has its final height at once. */
let typesetter: typeof import('./math-element.ts') | null = null;

async function loadTypesetter(): Promise<typeof typesetter> {
  typesetter ??= await import('./math-element.ts').catch(() => null);
  return typesetter;
}

export function Formula({ source }: { readonly source: string }) {
  const loaded = useAsyncValue(loadTypesetter) ?? typesetter;
  const { isDisplay, tex } = texOf(source);
  const math = useMemo(
    () => loaded?.mathElementOf(tex, isDisplay) ?? null,
    [isDisplay, loaded, tex],
  );
  const box = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    if (math !== null) box.current?.replaceChildren(math);
  }, [math]);
  if (math === null) return source;
  return (
    <span ref={box} className="formula" dir="ltr" data-display={isDisplay} data-source={source} />
  );
}
