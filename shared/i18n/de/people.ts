/** Texts about people across groups: the profile, adding, and coming back after a lost device. */
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('de');

export const people = {
  contacts: {
    invites: (name: string) => `${name} lädt dich in eine Gruppe ein.`,
    notSaved: 'Dieser Computer konnte das nicht speichern. Ist der Speicher voll?',
    notAddable:
      'Eine dieser Personen kann nicht mehr hinzugefügt werden. Niemand wurde eingeladen.',
    noHeir: 'Das neue Gerät ist nicht mehr in dieser Gruppe oder gehört zur selben Person.',
    refusedIn: (groups: readonly string[]) => `Das ging nicht in ${and(groups)}.`,
  },
};
