/** Trusted Types, which the app's content security policy requires. TypeScript's DOM library lacks them, and so do older browsers. */
type Rules = Partial<Record<'createHTML' | 'createScriptURL', (input: string) => string>>;

interface TrustedTypes {
  createPolicy<Policy extends Rules>(name: string, rules: Policy): Policy;
}

/** A policy with these rules, or the rules themselves in a browser without policies. */
export function trustedPolicy<Policy extends Rules>(name: string, rules: Policy): Policy {
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  return trustedTypes?.createPolicy(name, rules) ?? rules;
}
