/**
 * Finds the scheduled jobs of an effects file: the commands that cron would run in production, which the harness runs while time passes. `watchWhetherJobActs`
 * also notes whether a job ever does anything. If one never does, `lookups.miss` warns the user, since the test then says nothing about that job.
 */

import type { EffectsFilePath, NameLookupLog } from '../../../conformance/harness/effects-file/lookups.ts';
import { keptNamesOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { Event } from '../../../conformance/harness/events/events.ts';
import { placeholdersIn } from '../../../conformance/io/values.ts';
import { isStateChange } from '../history/progress.ts';
import { changedFiles, fileStampsIn } from './turns.ts';

export interface ScheduledJob {
  readonly name: string;
  /** The path at which the effects file defines the job. */
  readonly place: EffectsFilePath;
  readonly command: string;
}

/** Returns `recover`, and each command among the actions that promises no effect (`claims`) and uses no value of an order. */
export function scheduledJobsOf(spec: Spec): readonly ScheduledJob[] {
  const perOrderPlaceholders = ['order', 'order.uuid', 'key', ...keptNamesOf(spec)];
  const actions = spec.actions.flatMap(({ name, place = [], claims, atMost, routes }) => {
    const command = routes[0]?.run;
    if (command === undefined || claims.size > 0 || atMost !== undefined) return [];
    return placeholdersIn(command).some((each) => perOrderPlaceholders.includes(each))
      ? []
      : [{ name, place, command }];
  });
  return spec.recover === undefined
    ? actions
    : [...actions, { name: 'recover', place: ['recover'], command: spec.recover }];
}

export interface JobWatchContext {
  readonly spec: Spec;
  readonly events: readonly Event[];
  readonly lookups: NameLookupLog;
  readonly deployment: { readonly dir: string };
}

/** Call this before a command starts, and call the returned function after it. That function says whether the command was a job that changed something. */
export function watchWhetherJobActs(
  { spec, events, lookups, deployment: { dir } }: JobWatchContext,
  command: string,
): () => boolean {
  const jobs = scheduledJobsOf(spec).filter((job) => job.command === command);
  if (jobs.length === 0) return () => false;
  const [from, files] = [events.length, fileStampsIn(dir)];
  const remedy =
    spec.clock === undefined ? 'let more time pass by "clock": "2d"' : `"clock" must be longer than ${spec.clock}`;
  return () => {
    const hasActed = events.slice(from).some(isStateChange) || changedFiles(files, fileStampsIn(dir)).length > 0;
    for (const { name, place } of jobs) {
      const text = `the job "${name}" never changed anything that the harness sees: if it waits for an age, ${remedy}`;
      if (hasActed) lookups.noteFound([...place, 'run']);
      else lookups.noteMissed([...place, 'run'], text, false);
    }
    return hasActed;
  };
}
