/**
 * Built-in decision logs: `reference`, and what is different about it by name. Most of these are wrong, each in a way
 * that is seen in the field; the last ones are odd and right.
 */
import { ERROR_CODES } from '../../../contract/errors.ts';
import { type CreateTarget, Refusal, type TargetHost, type TargetObject } from '../../../process/targets/in-process.ts';

export const LOG_FAULTS = {
  'read-then-write': 'reads the register, and writes it in a second step if it was empty',
  amnesia: 'keeps everything in memory',
  'writes-later': 'answers at once, and writes to disk a little later',
  'stale-reads': 'reads from a replica that is behind',
  'two-registers': 'has a register for coordinators and another one for children, as after a split brain',
  overwrites: 'lets every write win',
  echoes: 'tells a writer that comes too late the value that it wanted to write',
  'refuses-silently': 'does not say what it holds to a writer that comes too late',
  'errors-when-late': 'answers a write that comes too late with an error',
  'key-is-the-id': 'finds a register by the id of the composite alone',
  'folds-names': 'takes capital letters and spaces at the end for no difference',
  'any-writer': 'claims to check writers, and lets a child write COMMIT',
  anonymous: 'does not keep who has written',
  'forgets-retired': 'deletes a decision that is retired',
  expires: 'deletes every decision after half a second',
} as const;
export type LogFault = keyof typeof LOG_FAULTS;

export const LOG_ODDITIES = {
  'wins-again': 'tells a writer that repeats its write again that it has won',
  slow: 'takes some ms for everything',
} as const;
export type LogHabit = LogFault | keyof typeof LOG_ODDITIES;

interface Entry {
  readonly value: string;
  readonly writer: string;
  readonly isRetired?: true;
}

interface Asked {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly value: string;
  readonly writer: string;
  readonly role: string;
}

const EXPIRY_MS = 500;
const SYNC_MS = 40;
/** So many reads of a replica miss a decision. */
const MISSED = 2;

export const decisionLog =
  (habit?: LogHabit): CreateTarget =>
  (host) =>
    new BuiltinLog(host, habit);

class BuiltinLog implements TargetObject {
  private readonly disk: Map<string, unknown>;
  private readonly habit: LogHabit | undefined;
  private readonly entries = new Map<string, Entry>();
  private readonly timers = new Set<NodeJS.Timeout>();
  /** How often a register was read since it was decided. */
  private readonly reads = new Map<string, number>();

  constructor({ disk }: TargetHost, habit: LogHabit | undefined) {
    this.disk = disk;
    this.habit = habit;
    for (const [key, entry] of disk) this.entries.set(key, entry as Entry);
  }

  async handle(method: string, params: unknown): Promise<object> {
    const { habit } = this;
    const asked = params as Asked;
    if (habit === 'slow') await this.pause(3);
    switch (method) {
      case 'initialize':
        return {
          protocolVersion: '0.1',
          log: { name: 'built-in log', version: '1' },
          logId: 'builtin',
          capabilities: {
            keepsInFolder: true,
            checksWriters: true,
            retires: true,
            ...(habit === 'expires' ? { keepsMs: EXPIRY_MS } : {}),
          },
        };
      case 'log.cas':
        if (asked.role === 'child' && asked.value !== 'ABORT' && habit !== 'any-writer')
          throw new Refusal({ code: ERROR_CODES.definite, message: 'a child may write ABORT only' });
        return this.write(asked);
      case 'log.read':
        return this.read(asked);
      case 'log.retire': {
        const key = this.keyOf(asked);
        const entry = this.entries.get(key);
        if (habit === 'forgets-retired') this.forget(key);
        else if (entry !== undefined) this.keep(key, { ...entry, isRetired: true });
        return {};
      }
      case 'log.settings':
        return { settings: [{ name: 'storage', value: 'written before a write is answered' }] };
      case 'log.remove':
      case 'shutdown':
        return {};
      default:
        throw new Refusal({ code: ERROR_CODES.methodNotFound, message: `a log has no ${method}` });
    }
  }

  close(): void {
    for (const timer of this.timers) clearTimeout(timer);
  }

  private async write(asked: Asked): Promise<object> {
    const { habit } = this;
    const key = habit === 'two-registers' ? `${this.keyOf(asked)}\n${asked.role}` : this.keyOf(asked);
    const held = this.entries.get(key);
    if (habit === 'read-then-write') await this.pause(1);
    if (held === undefined || habit === 'overwrites') {
      this.keep(key, { value: asked.value, writer: asked.writer });
      return { outcome: 'won', value: asked.value };
    }
    if (habit === 'errors-when-late') throw new Error('duplicate key value violates unique constraint');
    if (habit === 'wins-again' && held.writer === asked.writer && held.value === asked.value)
      return { outcome: 'won', value: held.value };
    if (habit === 'refuses-silently') return { outcome: 'refused' };
    return { outcome: 'refused', ...(habit === 'echoes' ? { value: asked.value } : said(held)) };
  }

  private read(asked: Asked): object {
    const { habit } = this;
    const key = this.keyOf(asked);
    const turn = this.reads.get(key) ?? 0;
    const from = habit === 'two-registers' ? `${key}\n${turn % 2 === 0 ? 'coordinator' : 'child'}` : key;
    const held = this.entries.get(from);
    if (held !== undefined || habit === 'two-registers') this.reads.set(key, turn + 1);
    if (held === undefined || (habit === 'stale-reads' && turn < MISSED)) return { value: 'EMPTY' };
    return { ...said(held), ...(habit === 'anonymous' ? {} : { writer: held.writer }) };
  }

  private keyOf({ compositeId, compositeDigest }: Asked): string {
    if (this.habit === 'key-is-the-id') return compositeId;
    const id = this.habit === 'folds-names' ? compositeId.toLowerCase().trimEnd() : compositeId;
    return `${id}\n${compositeDigest}`;
  }

  private keep(key: string, entry: Entry): void {
    const { habit } = this;
    this.entries.set(key, entry);
    if (habit === 'writes-later') this.later(SYNC_MS, () => this.disk.set(key, entry));
    else if (habit !== 'amnesia') this.disk.set(key, entry);
    if (habit === 'expires') this.later(EXPIRY_MS, () => this.forget(key));
  }

  private forget(key: string): void {
    this.entries.delete(key);
    this.disk.delete(key);
  }

  private later(ms: number, work: () => void): void {
    const timer = setTimeout(() => {
      this.timers.delete(timer);
      work();
    }, ms);
    this.timers.add(timer);
  }

  private pause(ms: number): Promise<void> {
    return new Promise((resolve) => this.later(ms, resolve));
  }
}

const said = ({ value, isRetired }: Entry): object =>
  isRetired === true ? { value: 'RETIRED', retiredValue: value } : { value };
