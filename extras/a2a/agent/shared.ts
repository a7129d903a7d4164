/** What all cases of a run share: one agent with its data, and one probe, since starting them takes longer than asking them. */

import { ProbeProcess } from '../../../conformance/harness/process/probe-process.ts';
import type { TrialSettings } from '../../../conformance/harness/trial.ts';
import { EFFECTS_PROBE } from './effects-probe.ts';
import { Exclusion } from './exclusion.ts';

type EffectsProbe = ProbeProcess<typeof EFFECTS_PROBE>;

export interface Shared {
  readonly dataDir: string;
  readonly exclusion: Exclusion;
  readonly probe: SharedProbe | undefined;
}

const RUNS = new WeakMap<object, Shared>();

/** The target is the same object for all cases and schedules of a run. */
export function sharedIn(settings: TrialSettings): Shared {
  const known = RUNS.get(settings.target);
  if (known !== undefined) return known;
  const { target, responseTimeoutMs, probe: command = target.service?.probe } = settings;
  const dataDir = settings.dataDir();
  const probe = command === undefined ? undefined : new SharedProbe(command, dataDir, responseTimeoutMs);
  const shared = { dataDir, probe, exclusion: new Exclusion() };
  RUNS.set(target, shared);
  return shared;
}

class SharedProbe {
  private readonly start: () => Promise<EffectsProbe>;
  private running: Promise<EffectsProbe> | undefined;
  private users = 0;

  constructor(command: string, dataDir: string, responseTimeoutMs: number) {
    this.start = () => ProbeProcess.start(EFFECTS_PROBE, command, dataDir, responseTimeoutMs);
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
