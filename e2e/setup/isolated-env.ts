/** The environment that keeps an app's traffic on this machine. A test's own `--mailbox URL` overrides it. */
export const ISOLATED_ENV = {
  LOCKSTEP_NEARBY: '127.255.255.255',
  LOCKSTEP_MAILBOX: 'off',
  LOCKSTEP_STUN: 'off',
  LOCKSTEP_PUSH: 'off',
} as const;
