/** What the user is told about a job that has failed for good. Each text gets the names of the job's group and person. */
export const jobs = {
  failedJobs: {
    founding: (group: string) => `Die Gruppe „${group}“ konnte nicht gegründet werden.`,
    chatFounding: (_group: string, person: string) =>
      `Der Chat mit ${person} konnte nicht begonnen werden.`,
    acceptance: (): string =>
      'Eine Einladung, die du angenommen hast, gilt nicht mehr. Bitte um eine neue.',
    removal: (group: string, person: string) =>
      `${person} konnte nicht aus ${group} entfernt werden. Frag dort einen Admin.`,
    lockOut: (group: string, person: string) =>
      `Die Geräte von ${person} konnten nicht aus ${group} ausgesperrt werden. Frag dort einen Admin.`,
    claim: (group: string, person: string) =>
      `Du hast Namen und Plätze von ${person} in ${group} nicht zurückbekommen. Frag dort einen Admin.`,
    invitation: (group: string, person: string) =>
      `Deine Einladung für ${person} zu ${group} ist abgelaufen, bevor sie dieses Gerät verlassen konnte. Schick eine neue.`,
    renaming: (group: string) => `Dein Name in ${group} konnte nicht geändert werden.`,
  },
};
