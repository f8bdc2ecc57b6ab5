/** `recovery`: what the peer has observed against its own log (shared/recovery/recovery.ts), as JSON; null in a healthy folder. */
export const recoveryMigration = `
ALTER TABLE state ADD COLUMN recovery TEXT;
`;
