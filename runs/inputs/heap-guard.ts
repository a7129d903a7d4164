/** Notices that an input outgrows the heap while there is still room to say so: V8 ends the process without a remedy. */
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { type Parsed, parsed, refused } from '../../model/input.ts';

const MIB = 2 ** 20;

/** The limit that V8 reports includes the young generation, in which nothing stays. */
function oldGenerationLimit(): number {
  const flags = [process.env.NODE_OPTIONS ?? '', ...process.execArgv].join(' ');
  const given = [...flags.matchAll(/--max[-_]old[-_]space[-_]size[= ](\d+)/g)].at(-1)?.[1];
  const { heap_size_limit: limit } = getHeapStatistics();
  return given === undefined ? limit - Math.min(192 * MIB, limit / 4) : Math.min(limit, Number(given) * MIB);
}

const oldGenerationUsed = (): number =>
  getHeapSpaceStatistics().reduce(
    (sum, each) => sum + (each.space_name.startsWith('new_') ? 0 : each.space_used_size),
    0,
  );

function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
}

export class HeapGuard {
  private readonly limit = oldGenerationLimit();
  private readonly allowed: number;
  private nextCollection: number;

  /** `share`: how much of the heap the input may fill. The rest is for the result. */
  constructor(share = 0.65) {
    this.allowed = share * this.limit;
    this.nextCollection = this.allowed;
  }

  check(): Parsed<null> {
    if (oldGenerationUsed() < this.nextCollection) return parsed(null);
    /** Garbage is no reason to refuse. */
    collectGarbage();
    const used = oldGenerationUsed();
    this.nextCollection = Math.max(this.allowed, used + 0.1 * this.limit);
    if (used < this.allowed) return parsed(null);
    const mib = Math.round(this.limit / MIB);
    return refused(
      '',
      `It needs more memory than the heap limit of ${mib} MiB allows: every saga, composite or task that is open takes some.`,
      `Split the file by saga or composite, end each with "saga.ended", "run.ended" or "task.ended", or raise the limit: NODE_OPTIONS=--max-old-space-size=${2 * mib}.`,
    );
  }
}
