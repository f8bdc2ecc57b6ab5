/** What firewalls ask, and the command that lets others through. It is shown to people, who run it or do not. */
import { existsSync, readFileSync } from 'node:fs';

/** These systems ask people as soon as a program listens to others, or calls them, in the same network. */
const ASKING: ReadonlySet<NodeJS.Platform> = new Set(['darwin', 'win32']);

export function asksPeople(platform: NodeJS.Platform = process.platform): boolean {
  return ASKING.has(platform);
}

/** Null where no firewall is found that this program knows. */
export function commandToLetIn(port: number): string | null {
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
    // It is not installed.
    return false;
  }
}
