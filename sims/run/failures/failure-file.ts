/**
 * This file reads the JSON of a failure file. It migrates an older version of the format, checks the schema, finds the file's draft, and
 * checks that the property, the act and the choices fit that draft. A file that fails a check is refused with a reason and a remedy.
 */
import * as z from 'zod';
import { type Parsed, parsed, pointerOf, refused } from '../../../model/input.ts';
import { refusedWithZodIssues } from '../../../model/json/schema-problems.ts';
import type { AnyScenario, System } from '../../system.ts';
import type { Migration, SystemKind } from '../systems/kind.ts';
import { failureFields, type SavedRunFailure } from './failure.ts';

/** Each kind of system, such as composites or sagas, has its own format, and its own schemas for acts and scenarios. */
export function failureSchemaOf<Act, Scenario extends AnyScenario>(kind: SystemKind<Act, Scenario>) {
  const { id, draft, steps, tape, recorded } = failureFields;
  return z.strictObject({
    format: z.literal(kind.failureFile.format),
    version: z.literal(kind.failureFile.version),
    id,
    draft,
    property: kind.propertyIds === null ? z.string().max(64) : z.enum(kind.propertyIds),
    steps,
    act: kind.act,
    scenario: kind.scenario,
    tape,
    recorded,
  });
}

export interface ReadFailure<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly failure: SavedRunFailure<Act, Scenario>;
  readonly system: System<Act, Scenario>;
}

const REMEDY = 'give a file that `finality sim` wrote';

/** Finds the kind of system whose format a failure file has, and checks that this release can read the file's version. */
export function kindOfFailure<Kind extends Pick<SystemKind, 'failureFile' | 'migrations'>>(
  value: unknown,
  kinds: readonly Kind[],
): Parsed<Kind> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return refused('', 'a failure file holds one JSON object', REMEDY);
  const { format, version } = value as { readonly format?: unknown; readonly version?: unknown };
  const kind = kinds.find(({ failureFile }) => failureFile.format === format);
  if (format === undefined) return refused('', 'this is no saved failure, since it has no field "format"', REMEDY);
  if (kind === undefined)
    return refused('/format', `the format is ${JSON.stringify(format)}, not that of a saved failure`, REMEDY);
  if (version === kind.failureFile.version || migrationOf(kind, version) !== undefined) return parsed(kind);
  return refused(
    '/version',
    `the file has version ${JSON.stringify(version)}, this release replays version ${kind.failureFile.version}`,
    'replay it with the release that wrote it, or search again',
  );
}

const migrationOf = ({ migrations }: Pick<SystemKind, 'migrations'>, version: unknown): Migration | undefined =>
  typeof version === 'number' ? migrations?.[version] : undefined;

/** Applies one migration after the other, until the file has the current version of its format. */
function migrated(file: Parameters<Migration>[0], kind: Pick<SystemKind, 'migrations'>): unknown {
  const migration = migrationOf(kind, file.version);
  return migration === undefined ? file : migrated(migration(file), kind);
}

/** By default `systemNamed` knows only the built-in drafts, so a caller that can read files passes a function of its own. */
export function readFailure<Act, Scenario extends AnyScenario>(
  value: unknown,
  kind: SystemKind<Act, Scenario>,
  systemNamed: (draft: string) => Parsed<System<Act, Scenario>> = (draft) => kind.named(draft),
): Parsed<ReadFailure<Act, Scenario>> {
  const format = kindOfFailure(value, [kind]);
  if (!format.ok) return format;
  const result = failureSchemaOf(kind).safeParse(migrated(Object(value), kind));
  if (!result.success)
    return refusedWithZodIssues(result.error.issues, 'restore the file as it was written; nothing in it is optional');
  const failure = result.data as SavedRunFailure<Act, Scenario>;
  const system = systemNamed(failure.draft);
  if (!system.ok) return system;
  const { name, properties } = system.value;
  if (!properties.some(({ id }) => id === failure.property))
    return refused('/property', `${name} has no property ${failure.property}`, 'name the draft that it was found in');
  // `misfit` says why the draft cannot run this act or this scenario.
  const problem = kind.misfit?.(system.value, failure.act, failure.scenario);
  if (problem !== undefined) return { ok: false, problems: [problem] };
  // The keys of `tape` are the names of choice points, which the message below calls sites.
  const choicePoints = system.value.simulation(failure.act, failure.scenario).choicePoints;
  const unknownPoint = Object.keys(failure.tape).find((point) => !choicePoints.includes(point));
  if (unknownPoint !== undefined)
    return refused(pointerOf(['tape', unknownPoint]), 'the act has no such site', 'restore the file as it was written');
  return parsed({ failure, system: system.value });
}
