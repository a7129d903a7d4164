/**
 * Finds out which providers a program calls, for `script.ts` and `server.ts`. The `Learner` runs the program against the draft so far, which refuses every call
 * that it does not name. `guess.ts` adds the refused calls to the draft, and the program is run again, until the draft stops growing. In the result of a run,
 * `harms` are the violations, and `unjudged` says why it has no verdict, or is null.
 *
 * `root` is the run without faults, and its `points` are the calls at which a fault can be injected. `here` is the folder of the draft, and `open` makes the
 * driver of a run.
 */

import { specOf } from '../../../conformance/harness/effects-file/reader/defaults.ts';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { RESERVED_SERVICE_NAMES } from '../../../conformance/harness/effects-file/reader/system-checks.ts';
import type { WrittenService } from '../../../conformance/harness/effects-file/schema.ts';
import type { EffectsFile } from '../../../conformance/harness/effects-file/system-schema.ts';
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { shellWord } from '../../../conformance/io/launch/shell.ts';
import type { RunSummary } from '../search/run.ts';
import { ScheduleRunner, type ScheduleRunnerOptions } from '../search/runner.ts';
import { type GuessedProviders, guessFrom, type SeenRequest } from './guess.ts';
import { freeName } from './words.ts';

export type DraftRunSettings = Pick<ScheduleRunnerOptions, 'here' | 'isContained' | 'signal'>;

export interface LearnOptions extends DraftRunSettings, Pick<EffectsFile, 'env' | 'passEnv' | 'allow'> {
  readonly command: readonly string[];
  /** Variables that get the base URL of a service. */
  readonly variables: readonly string[];
  /** The URLs of real services that stand in for mocks, by the variable or host of each service. */
  readonly upstreams: Readonly<Record<string, string>>;
}

export interface DraftRunOptions extends Pick<ScheduleRunnerOptions, 'open' | 'watcher'> {
  readonly schedule?: FaultSchedule;
  readonly root?: RunSummary | undefined;
}

/** The names of the user's own service in a draft. */
export const [SCRIPT, SERVER] = ['script', 'server'] as const;

const MAX_RUNS = 60;
const HOST = /^[a-z][a-z\d.-]*$/;

export const commandOf = ({ command }: LearnOptions): string =>
  command.map((word) => (/^\{\w+\}$/.test(word) ? word : shellWord(word))).join(' ');

/** Returns the fields of the effects file that the options give. */
export const settingsOf = ({ env, passEnv, allow }: LearnOptions): Pick<EffectsFile, 'env' | 'passEnv' | 'allow'> =>
  Object.fromEntries(
    Object.entries({ env, passEnv, allow }).filter(([, value]) => Object.keys(value ?? {}).length > 0),
  );

/** Returns the errors that the parser of effects files finds in a draft, as lines for `guessed`. */
export function problemsIn(file: EffectsFile): readonly string[] {
  const read = readSpec(file);
  return read.ok ? [] : read.problems.map(({ pointer, reason, remedy }) => `${pointer}: ${reason} ${remedy}`);
}

/** Runs the program once under a draft. The result is undefined if the run was interrupted. */
export function runDraft(
  place: DraftRunSettings,
  file: EffectsFile,
  { schedule = [], root, ...rest }: DraftRunOptions,
): Promise<RunSummary | undefined> {
  /** A draft is run to watch the program, and that must not happen twice because a run is tried again in real time. */
  const whyRealTime = file.clock === undefined ? 'a file is being drafted' : undefined;
  const runner = new ScheduleRunner({ ...place, ...rest, whyRealTime, spec: { ...specOf(file), isDraft: true } });
  return runner.play(schedule, root).finally(() => runner.close());
}

export class Learner {
  private readonly options: LearnOptions;
  private readonly isServer: boolean;
  private readonly services: Record<string, WrittenService> = {};
  private readonly seen: SeenRequest[] = [];
  private runs = 0;

  constructor(options: LearnOptions, isServer: boolean) {
    this.options = options;
    this.isServer = isServer;
    for (const env of options.variables)
      this.addService(env.toLowerCase().replace(/_?(base_?)?(url|uri|endpoint)$/, ''), env, { env });
  }

  get providers(): GuessedProviders {
    return guessFrom(this.services, this.seen, this.isServer);
  }

  /** Runs the draft until the providers no longer change, and returns the last run. */
  async runUntilStable(draft: () => EffectsFile, runOptions: DraftRunOptions = {}): Promise<RunSummary | undefined> {
    const watcher: DraftRunOptions['watcher'] = {
      request: (service, raw, order) => this.seen.push({ service, raw, order }),
      unknownHost: (host) => {
        const isKnown = Object.values(this.services).some((each) => each.host === host);
        if (!isKnown && HOST.test(host)) this.addService(host.split('.').at(-2) ?? host, host, { host });
      },
    };
    for (;;) {
      const before = JSON.stringify(this.providers);
      const run = await runDraft(this.options, draft(), { ...runOptions, watcher });
      if (run === undefined || ++this.runs >= MAX_RUNS || JSON.stringify(this.providers) === before) return run;
    }
  }

  /** Runs the draft, and then declines each call once, because undos show only after a refusal. The `notes` of the result say what went wrong. */
  async runWithRefusals(
    draft: () => EffectsFile,
  ): Promise<{ readonly root: RunSummary | undefined; readonly notes: readonly string[] }> {
    const root = await this.runUntilStable(draft);
    if (root?.unjudged !== null || root.harms.length > 0) {
      const why = root?.unjudged ?? `${root?.harms[0]?.harm}: ${root?.harms[0]?.cause}`;
      return { root, notes: [`the program does not succeed against this draft yet: ${why}`] };
    }
    const notes: string[] = [];
    for (const { id } of root.points.filter(({ faults }) => faults.includes('refused'))) {
      const run = await this.runUntilStable(draft, { schedule: [{ at: id, fault: 'refused' }], root });
      notes.push(...(run?.harms.map(({ harm }) => `after a refusal of ${id}, ${harm}`) ?? []));
    }
    return { root, notes };
  }

  private addService(wanted: string, known: string, service: WrittenService): void {
    const name = freeName(/^[a-z]/.test(wanted) ? wanted : 'service', [
      ...RESERVED_SERVICE_NAMES,
      SCRIPT,
      SERVER,
      ...Object.keys(this.services),
    ]);
    const { upstreams } = this.options;
    this.services[name] = Object.hasOwn(upstreams, known) ? { ...service, upstream: upstreams[known] ?? '' } : service;
  }
}
