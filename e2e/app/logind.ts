/** A fake logind on a private D-Bus. It sends suspend signals to the apps under test only. */
import { FakeDbusService } from './fake-dbus-service.ts';

/** Power events. */
type PowerEvent = 'sleep' | 'wake' | 'shut down';

export class Logind {
  readonly #program = new FakeDbusService('fake-logind.py');
  #bus = '';

  static async start(): Promise<Logind> {
    const logind = new Logind();
    logind.#bus = await logind.#program.address();
    return logind;
  }

  /** The environment that makes an app use this logind. */
  get env(): Readonly<Record<string, string>> {
    return { DBUS_SYSTEM_BUS_ADDRESS: this.#bus };
  }

  /** Signals a power event to the apps. */
  announce(event: PowerEvent): void {
    this.#program.writeLine(event);
  }

  /** Waits for a change of the inhibitor locks. */
  async until(line: RegExp): Promise<void> {
    await this.#program.until(line);
  }

  close(): Promise<void> {
    return this.#program.close();
  }
}
