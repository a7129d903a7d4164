/**
 * The format of a generated schedule: a scenario, and the faults to inject (`steps`). A failing schedule is saved as a JSON file for a replay. Users keep those
 * files, so every older version must stay readable.
 */
import * as z from 'zod';
import { actDigest } from '../../../model/composite/digest.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import { problemsOfZodIssues } from '../../../model/json/schema-problems.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { isObject } from '../../io/values.ts';
import { POWER_FAULTS } from '../power/faults.ts';
import type { FaultSchedule } from './faults.ts';
import type { AnyGenerator } from './generator.ts';

export interface Schedule {
  readonly scenario: unknown;
  /** The faults, in the order in which they are injected. */
  readonly steps: FaultSchedule<string>;
}

export interface SavedSchedule extends Schedule {
  readonly format: string;
  readonly version: 2;
  /** What the target was called, and the options that it needed. */
  readonly target: string;
  readonly options?: string | undefined;
  /** The ids of the rules that the schedule broke when it was saved. */
  readonly breaks: readonly string[];
}

/** A role that has a search. */
export interface SearchableRole {
  readonly name: string;
  readonly generator: AnyGenerator;
}

const formatOf = (role: string): string => `composite-finality/${role}-schedule`;

/** Returns an id such as `sink-3fa90c12de`, from a digest of the content. The saved file has the same name. */
export const scheduleId = (role: string, content: object): string =>
  `${role}-${actDigest(JSON.parse(JSON.stringify(content))).slice('sha256:'.length, 'sha256:'.length + 10)}`;

/** Version 1 had a list of steps in place of a scenario, and is read as the scenario that has these steps. */
export function savedScheduleSchema({ name, generator }: SearchableRole): z.ZodType<SavedSchedule> {
  const { scenario, faults, givenFaults, version1 } = generator;
  const common = {
    format: z.literal(formatOf(name)),
    target: z.string().max(4_096),
    breaks: z.array(z.string().max(64)).max(64),
  };
  const current = z.strictObject({
    ...common,
    version: z.literal(2),
    options: z.string().max(16_384).optional(),
    scenario,
    steps: z
      .array(
        z.strictObject({
          at: z.string().max(1_024),
          fault: z.enum(Object.keys({ ...faults, ...givenFaults, ...POWER_FAULTS })),
        }),
      )
      .max(1_000),
  });
  if (version1 === undefined) return current;
  const first = z.strictObject({ ...common, version: z.literal(1), steps: z.array(version1.step).max(200) });
  return z
    .discriminatedUnion('version', [current, first])
    .transform((file) =>
      file.version === 2 ? file : { ...file, version: 2, scenario: version1.scenarioOf(file.steps), steps: [] },
    );
}

export function readSchedule(role: SearchableRole, value: unknown): Parsed<SavedSchedule> {
  const result = savedScheduleSchema(role).safeParse(value);
  return result.success
    ? parsed(result.data)
    : { ok: false, problems: problemsOfZodIssues(result.error.issues, value) };
}

/** Reads a schedule that a test gives in code. Such a schedule needs only its scenario and its steps. */
export function readGivenSchedule(role: SearchableRole, given: Schedule | NamedSchedule): Parsed<SavedSchedule> {
  const content = (isObject(given) && 'schedule' in given ? given.schedule : undefined) ?? given;
  return readSchedule(role, { format: formatOf(role.name), version: 2, target: '', breaks: [], ...content });
}

/** True if the schedule was found with `--power-loss`, without which it shows nothing. */
export const needsPowerLoss = ({ options = '' }: Pick<SavedSchedule, 'options'>): boolean =>
  /(^| )--power-loss( |$)/.test(options);

export interface NamedSchedule {
  readonly id: string;
  readonly schedule: SavedSchedule;
}

/**
 * Returns a file for each failure in `random`, the result of the search, and for each case that has shrunk its own failure. A failure without a `run` comes from
 * a file that exists already.
 */
export function savedSchedules({ role, target, options, random, cases }: ConformanceResult): readonly NamedSchedule[] {
  const about = { format: formatOf(role), version: 2, target, ...(options && { options }) } as const;
  const ofCases = cases.flatMap(({ savedSchedule, failed }) => {
    if (savedSchedule === undefined) return [];
    const { id, scenario } = savedSchedule;
    return [{ id, schedule: { ...about, breaks: failed.map(({ clause }) => clause), scenario, steps: [] } }];
  });
  const ofSearch = (random?.found ?? []).flatMap(({ id, run, breaks = [], scenario, faults = [] }) => {
    const steps = faults.map(({ at, fault }) => ({ at, fault }));
    return run === null ? [] : [{ id, schedule: { ...about, breaks, scenario, steps } }];
  });
  return [...ofCases, ...ofSearch];
}
