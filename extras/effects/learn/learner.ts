/** Finds a program's providers. It runs against the draft so far, which refuses what it does not name, and the draft grows by that. */

import { specOf } from '../../../conformance/harness/effects-file/reader/defaults.ts';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { RESERVED } from '../../../conformance/harness/effects-file/reader/system-checks.ts';
import type { WrittenService } from '../../../conformance/harness/effects-file/schema.ts';
import type { EffectsFile } from '../../../conformance/harness/effects-file/system-schema.ts';
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { shellWord } from '../../../conformance/io/launch/shell.ts';
import { EffectsPlayer, type PlayerOptions } from '../search/player.ts';
import type { Run } from '../search/run.ts';
import { type Guessed, guessFrom, type Seen } from './guess.ts';
import { freeName } from './words.ts';

export type Place = Pick<PlayerOptions, 'here' | 'isContained' | 'signal'>;

export interface LearnOptions extends Place, Pick<EffectsFile, 'env' | 'passEnv' | 'allow'> {
  readonly command: readonly string[];
  /** Variables that get the base URL of a service. */
  readonly variables: readonly string[];
  /** By the variable or host of a service. */
  readonly upstreams: Readonly<Record<string, string>>;
}

export interface Playing extends Pick<PlayerOptions, 'open' | 'watcher'> {
  readonly schedule?: FaultSchedule;
  readonly root?: Run | undefined;
}

/** The names of the user's own service in a draft. */
export const [SCRIPT, SERVER] = ['script', 'server'] as const;

const MAX_RUNS = 60;
const HOST = /^[a-z][a-z\d.-]*$/;

export const commandOf = ({ command }: LearnOptions): string =>
  command.map((word) => (/^\{\w+\}$/.test(word) ? word : shellWord(word))).join(' ');

/** The members of the file that the options give. */
export const settingsOf = ({ env, passEnv, allow }: LearnOptions): Pick<EffectsFile, 'env' | 'passEnv' | 'allow'> =>
  Object.fromEntries(
    Object.entries({ env, passEnv, allow }).filter(([, value]) => Object.keys(value ?? {}).length > 0),
  );

/** What the reader has against a draft, for `guessed`. */
export function problemsIn(file: EffectsFile): readonly string[] {
  const read = readSpec(file);
  return read.ok ? [] : read.problems.map(({ pointer, reason, remedy }) => `${pointer}: ${reason} ${remedy}`);
}

/** Undefined if it was interrupted. */
export function played(
  place: Place,
  file: EffectsFile,
  { schedule = [], root, ...rest }: Playing,
): Promise<Run | undefined> {
  /** A draft is played to watch the program, and that must not happen twice because a run is tried again in real time. */
  const whyRealTime = file.clock === undefined ? 'a file is being drafted' : undefined;
  const player = new EffectsPlayer({ ...place, ...rest, whyRealTime, spec: { ...specOf(file), isDraft: true } });
  return player.play(schedule, root).finally(() => player.close());
}

export class Learner {
  private readonly options: LearnOptions;
  private readonly isServer: boolean;
  private readonly services: Record<string, WrittenService> = {};
  private readonly seen: Seen[] = [];
  private runs = 0;

  constructor(options: LearnOptions, isServer: boolean) {
    this.options = options;
    this.isServer = isServer;
    for (const env of options.variables)
      this.addService(env.toLowerCase().replace(/_?(base_?)?(url|uri|endpoint)$/, ''), env, { env });
  }

  get providers(): Guessed {
    return guessFrom(this.services, this.seen, this.isServer);
  }

  /** Plays until the providers no longer change. */
  async settled(draft: () => EffectsFile, playing: Playing = {}): Promise<Run | undefined> {
    const watcher: Playing['watcher'] = {
      request: (service, raw, order) => this.seen.push({ service, raw, order }),
      unknownHost: (host) => {
        const isKnown = Object.values(this.services).some((each) => each.host === host);
        if (!isKnown && HOST.test(host)) this.addService(host.split('.').at(-2) ?? host, host, { host });
      },
    };
    for (;;) {
      const before = JSON.stringify(this.providers);
      const run = await played(this.options, draft(), { ...playing, watcher });
      if (run === undefined || ++this.runs >= MAX_RUNS || JSON.stringify(this.providers) === before) return run;
    }
  }

  /** Plays the draft, and then declines each call once, because undos show only after a refusal. `notes`: what went wrong. */
  async declined(
    draft: () => EffectsFile,
  ): Promise<{ readonly root: Run | undefined; readonly notes: readonly string[] }> {
    const root = await this.settled(draft);
    if (root?.unjudged !== null || root.harms.length > 0) {
      const why = root?.unjudged ?? `${root?.harms[0]?.harm}: ${root?.harms[0]?.cause}`;
      return { root, notes: [`the program does not succeed against this draft yet: ${why}`] };
    }
    const notes: string[] = [];
    for (const { id } of root.points.filter(({ faults }) => faults.includes('refused'))) {
      const run = await this.settled(draft, { schedule: [{ at: id, fault: 'refused' }], root });
      notes.push(...(run?.harms.map(({ harm }) => `after a refusal of ${id}, ${harm}`) ?? []));
    }
    return { root, notes };
  }

  private addService(wanted: string, known: string, service: WrittenService): void {
    const name = freeName(/^[a-z]/.test(wanted) ? wanted : 'service', [
      ...RESERVED,
      SCRIPT,
      SERVER,
      ...Object.keys(this.services),
    ]);
    const { upstreams } = this.options;
    this.services[name] = Object.hasOwn(upstreams, known) ? { ...service, upstream: upstreams[known] ?? '' } : service;
  }
}
