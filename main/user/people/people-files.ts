/** The names of the service's files, beside the groups' folders. */
export const LABELS_FILE = 'labels.json';
export const PEOPLE_FILE = 'people.json';
export const PROFILE_FILE = 'profile.json';
