/**
 * Host firewalls: which systems prompt the user, and the command that opens a port. The command is only displayed,
 * never run.
 */
import { existsSync, readFileSync } from 'node:fs';

/** These systems prompt the user as soon as a program listens or connects in the local network. */
const ASKING: ReadonlySet<NodeJS.Platform> = new Set(['darwin', 'win32']);

export function hasFirewallPrompt(platform: NodeJS.Platform = process.platform): boolean {
  return ASKING.has(platform);
}

/** Null if no known firewall is found. */
export function openPortCommand(port: number): string | null {
  switch (process.platform) {
    case 'win32':
      return `netsh advfirewall firewall add rule name=Lockstep dir=in action=allow protocol=TCP localport=${port}`;
    case 'darwin':
      return `sudo /usr/libexec/ApplicationFirewall/socketfilterfw --unblockapp '${process.execPath}'`;
    default:
      if (isUfwOn()) return `sudo ufw allow ${port}/tcp`;
      return existsSync('/usr/bin/firewall-cmd')
        ? `sudo firewall-cmd --permanent --add-port=${port}/tcp && sudo firewall-cmd --reload`
        : null;
  }
}

function isUfwOn(): boolean {
  try {
    return /^ENABLED=yes/m.test(readFileSync('/etc/ufw/ufw.conf', 'utf8'));
  } catch {
    // ufw is not installed.
    return false;
  }
}
