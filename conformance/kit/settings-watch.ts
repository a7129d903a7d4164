/**
 * Keeps a sink or a coordinator from promising on a store whose settings can lose an acknowledged write, such as `fsync = off`. The caller awaits
 * `check` before each new promise, and refuses if that returns an *objection*: a message that names the unsafe settings. The settings are those that
 * `finality doctor log` shows. An administrator or a failover may change them, so they are read again after `FRESH_MS`.
 */
import { isObject } from '../io/values.ts';
import type { Setting } from './contract/decision-log.ts';
import { ERROR_CODES } from './contract/errors.ts';

/** The reason code of the refusal and of the alert. */
export const UNSAFE_SETTING = 'UNSAFE_SETTING';
const FRESH_MS = 5_000;

export interface WatchPorts {
  /** What a message calls the store, such as `the log`. */
  readonly store: string;
  /** The names of the settings whose risk the operator accepts. */
  readonly accepted: readonly string[];
  read(): Promise<readonly Setting[]>;
  now(): number;
  /** Is called once for each new objection. */
  alert(message: string): void;
  warn(what: string, error: unknown): void;
}

/** Returns the settings in a response to `log.settings`. A log that lacks this optional method has none. */
export function settingsInLogResponse(response: Promise<unknown>): Promise<readonly Setting[]> {
  return response.then(
    (result) => (isObject(result) && Array.isArray(result.settings) ? result.settings.filter(isSetting) : []),
    (error: unknown) => (isObject(error) && error.code === ERROR_CODES.methodNotFound ? [] : Promise.reject(error)),
  );
}

const isSetting = (value: unknown): value is Setting => isObject(value) && typeof value.name === 'string';

export class SettingsWatch {
  /** Why nothing new may be promised, by the latest reading. An objection stays while the store cannot be reached. */
  objection: string | undefined;
  private readonly ports: WatchPorts;
  /** When the settings were last read. It is undefined until the store has responded once. */
  private readAt: number | undefined;
  /** The read that is under way, which concurrent checks share. */
  private reading: Promise<void> | undefined;
  private readonly warned = new Set<string>();

  constructor(ports: WatchPorts) {
    this.ports = ports;
  }

  /** Reads the settings unless the latest reading is fresh, and returns the objection. It never rejects. */
  async check(): Promise<string | undefined> {
    const age = this.ports.now() - (this.readAt ?? -Infinity);
    // A negative age means that the clock was set back.
    if (age >= 0 && age < FRESH_MS) return this.objection;
    this.reading ??= this.read().finally(() => {
      this.reading = undefined;
    });
    await this.reading;
    return this.objection;
  }

  private async read(): Promise<void> {
    const { store, accepted, read, now, alert } = this.ports;
    try {
      const settings = (await read()).filter(({ name }) => !accepted.includes(name));
      this.readAt = now();
      for (const { name, unread, remedy } of settings)
        if (unread !== undefined)
          this.warnOnce(`the setting "${name}" of ${store} cannot be read`, `${unread}; ${remedy}`);
      const unsafe = settings.filter(({ risk }) => risk !== undefined);
      const before = this.objection;
      this.objection = unsafe.length === 0 ? undefined : objectionTo(store, unsafe);
      if (this.objection !== undefined && this.objection !== before) alert(this.objection);
    } catch (error) {
      this.warnOnce(`the settings of ${store} cannot be read`, error);
    }
  }

  private warnOnce(what: string, error: unknown): void {
    if (!this.warned.has(what)) this.ports.warn(what, error);
    this.warned.add(what);
  }
}

function objectionTo(store: string, unsafe: readonly Setting[]): string {
  const settings = unsafe.map(({ name, value, remedy }) => `${name} is ${value}${remedy ? ` (${remedy})` : ''}`);
  const flags = unsafe.map(({ name }) => `--accept-setting '${name}'`);
  return `${store} can lose a write that it has acknowledged, so nothing new is promised: ${settings.join('; ')}. To accept that risk, give ${flags.join(' ')}`;
}
