/** An empty variable counts as unset: service files and containers pass on a variable without a value. The launchers call this first. */
export function dropEmptyVariables(env: Record<string, string | undefined>): void {
  for (const [name, value] of Object.entries(env)) if (value === '') delete env[name];
}
