/** How a future ends, and how two ends differ. */

const PARTS_SHOWN = 10;

export interface End {
  /** What everybody sees. */
  readonly facts: ReadonlySet<string>;
  /** The phone's name for each push that it got before its owner first looked. */
  readonly rings: readonly string[];
}

/** Without the rings. */
export function onlyFacts({ facts }: End, counts: (fact: string) => boolean): End {
  return { facts: new Set([...facts].filter(counts)), rings: [] };
}

function withRings({ facts, rings }: End): ReadonlySet<string> {
  return new Set([...rings.map((name) => `${name} rings`), ...facts]);
}

/** Empty if there is none. A fact that several devices share is named once. */
export function differenceOf(expected: End, actual: End): string {
  const only = (label: string, one: End, other: End): readonly string[] => {
    const lacking = withRings(other);
    const facts = [...withRings(one)].filter((fact) => !lacking.has(fact));
    const devices = new Map<string, string[]>();
    for (const [device = '', ...words] of facts.map((fact) => fact.split(' '))) {
      const fact = words.join(' ');
      devices.set(fact, [...(devices.get(fact) ?? []), device]);
    }
    return [...devices].map(([fact, names]) => `${label}: ${names.join()} ${fact.slice(0, 80)}`);
  };
  const parts = [...only('not', expected, actual), ...only('but', actual, expected)];
  const more = parts.length > PARTS_SHOWN ? [`and ${parts.length - PARTS_SHOWN} more`] : [];
  return [...parts.slice(0, PARTS_SHOWN), ...more].join('; ');
}
