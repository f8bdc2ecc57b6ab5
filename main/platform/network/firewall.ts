/**
 * Host firewalls: which systems prompt the user, and the command that opens a port. The command is only displayed,
 * never run.
 */
import { existsSync } from 'node:fs';
import { readTextOrEmpty } from '../fs/text-file.ts';

/** Whether the system prompts the user as soon as a program listens or connects in the local network. */
export function hasFirewallPrompt(platform: NodeJS.Platform = process.platform): boolean {
  return platform === 'darwin' || platform === 'win32';
}

/** Null if no known firewall is found. */
export function openPortCommand(port: number): string | null {
  switch (process.platform) {
    case 'win32':
      return `netsh advfirewall firewall add rule name=Lockstep dir=in action=allow protocol=TCP localport=${port}`;
    case 'darwin':
      return `sudo /usr/libexec/ApplicationFirewall/socketfilterfw --unblockapp '${process.execPath}'`;
    default:
      if (/^ENABLED=yes/m.test(readTextOrEmpty('/etc/ufw/ufw.conf')))
        return `sudo ufw allow ${port}/tcp`;
      return existsSync('/usr/bin/firewall-cmd')
        ? `sudo firewall-cmd --permanent --add-port=${port}/tcp && sudo firewall-cmd --reload`
        : null;
  }
}
