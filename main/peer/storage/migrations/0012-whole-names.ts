/** No table changes. Voter sets, mail keys and known peers hold a member's whole name, which a reader of an earlier layout takes for damage. */
export const wholeNamesMigration = '';
