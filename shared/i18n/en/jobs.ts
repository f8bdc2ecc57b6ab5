/** What the user is told about a job that has failed for good. Each text gets the names of the job's group and person. */
export const jobs = {
  failedJobs: {
    founding: (group: string) => `The group “${group}” could not be started.`,
    chatFounding: (_group: string, person: string) =>
      `The chat with ${person} could not be started.`,
    acceptance: (): string =>
      'An invitation that you accepted is no longer valid. Ask for a new one.',
    removal: (group: string, person: string) =>
      `${person} could not be removed from ${group}. Ask an admin there.`,
    lockOut: (group: string, person: string) =>
      `The devices of ${person} could not be locked out of ${group}. Ask an admin there.`,
    claim: (group: string, person: string) =>
      `You did not get back the name and seats of ${person} in ${group}. Ask an admin there.`,
    invitation: (group: string, person: string) =>
      `Your invitation for ${person} to ${group} has expired before it could leave this device. Send a new one.`,
    renaming: (group: string) => `Your name in ${group} could not be changed.`,
  },
};
