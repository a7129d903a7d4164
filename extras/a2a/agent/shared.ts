/** Holds what all cases of a run share: the agent's data folder, the lock on the agent, and one probe process. Starting these for each case would be slow. */

import { ProbeProcess } from '../../../conformance/harness/process/probe-process.ts';
import type { TrialSettings } from '../../../conformance/harness/trial.ts';
import { EFFECTS_PROBE } from './effects-probe.ts';
import { AgentLock } from './exclusion.ts';

type EffectsProbe = ProbeProcess<typeof EFFECTS_PROBE>;

export interface SharedByCases {
  readonly dataDir: string;
  readonly exclusion: AgentLock;
  readonly probe: SharedProbe | undefined;
}

const RUNS = new WeakMap<object, SharedByCases>();

/** Returns the shared parts, and creates them on first use. The target is the key, since it is the same object for all cases and schedules of a run. */
export function sharedByCasesOf(settings: TrialSettings): SharedByCases {
  const known = RUNS.get(settings.target);
  if (known !== undefined) return known;
  const { target, responseTimeoutMs, probe: command = target.service?.probe } = settings;
  const dataDir = settings.dataDir();
  const probe = command === undefined ? undefined : new SharedProbe(command, dataDir, responseTimeoutMs);
  const shared = { dataDir, probe, exclusion: new AgentLock() };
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

  /** Ends the probe when its last user leaves. A later `enter` starts it again. */
  async leave(): Promise<void> {
    if (--this.users > 0) return;
    const { running } = this;
    this.running = undefined;
    await (await running)?.end();
  }
}
