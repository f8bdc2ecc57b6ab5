/** Texts about people across groups: the profile, adding, and coming back after a lost device. */
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('en-GB');

export const people = {
  contacts: {
    invites: (name: string) => `${name} invites you to a group.`,
    notSaved: 'This computer could not save that. Is its disk full?',
    notAddable: 'One of these people can’t be added any more. Nobody was invited.',
    noHeir: 'The new device is no longer in this group, or belongs to the same person.',
    refusedIn: (groups: readonly string[]) => `That was not possible in ${and(groups)}.`,
  },
};
