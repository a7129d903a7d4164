/**
 * The clock that the operating system shows to a target's processes. A timer of the language, such as `time.AfterFunc`, follows this
 * clock, and not the trial's virtual one. The trial's own time stands still while this clock skips.
 */
import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { preciseTime } from '../../io/clock.ts';
import { Followers } from '../clock/followers.ts';
import { dataOutsideTest } from '../clock/outside-data.ts';
import { SharedClock } from '../clock/shared-clock.ts';
import { MINUTE, SECOND } from '../effects-file/lengths.ts';

/** The real time for which a skip waits until the threads sleep. A target that never sleeps gets the later jumps at once. */
const MOST_WAITING_MS = 10 * SECOND;

export class ProcessClock {
  private readonly followers: Followers;
  private readonly dataDir: string;
  private whyGivenUp: string | undefined;

  constructor(dataDir: string) {
    this.dataDir = dataDir;
    this.followers = new Followers(new SharedClock(dirname(dataDir)));
  }

  /** The environment variables that put a process on this clock. */
  get variables(): Readonly<Record<string, string>> {
    const { clock } = this.followers;
    return this.whyGivenUp === undefined && clock.whyNot === undefined ? clock.environment : {};
  }

  /** Why the target's processes do not follow this clock, if so. */
  get whyNot(): string | undefined {
    return this.whyGivenUp ?? this.followers.whyNot;
  }

  /** A skip runs the jobs that delete old data. So it needs a target that keeps its data in the trial's folder, and uses no other. */
  get maySkip(): boolean {
    const { followers, dataDir } = this;
    return readdirSync(dataDir).length > 0 && dataOutsideTest({ followers, folder: dirname(dataDir) }) === undefined;
  }

  /** From now on, a process that starts keeps the real time. */
  giveUp(why: string): void {
    this.whyGivenUp ??= why;
  }

  /** Each jump doubles the time that has passed, so a job that needs several timers in a row gets them. */
  async skip(totalMs: number): Promise<void> {
    const { followers } = this;
    const deadline = preciseTime() + MOST_WAITING_MS;
    const rest = () => followers.rest(() => preciseTime() > deadline);
    await rest();
    for (let passedMs = 0; passedMs < totalMs && this.whyNot === undefined; ) {
      const jumpMs = Math.min(Math.max(MINUTE, passedMs), totalMs - passedMs);
      followers.clock.advance(jumpMs);
      passedMs += jumpMs;
      await rest();
    }
  }

  close(): void {
    this.followers.close();
  }
}
