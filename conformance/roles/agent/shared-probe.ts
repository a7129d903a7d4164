/** One process for all cases: they look at the same system, and starting it takes longer than asking it. */
import { ProbeProcess } from '../../process/probe-process.ts';
import { EFFECTS_PROBE } from './effects-probe.ts';

type EffectsProbe = ProbeProcess<typeof EFFECTS_PROBE>;

export class SharedProbe {
  private readonly start: () => Promise<EffectsProbe>;
  private running: Promise<EffectsProbe> | undefined;
  private users = 0;

  constructor(command: string, dataDir: string, patienceMs: number) {
    this.start = () => ProbeProcess.start(EFFECTS_PROBE, command, dataDir, patienceMs);
  }

  enter(): Promise<EffectsProbe> {
    this.users++;
    this.running ??= this.start();
    return this.running;
  }

  /** It ends with its last user, and would start again. */
  async leave(): Promise<void> {
    if (--this.users > 0) return;
    const { running } = this;
    this.running = undefined;
    await (await running)?.end();
  }
}
