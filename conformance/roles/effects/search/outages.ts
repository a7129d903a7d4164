/** If a program's retries outlast the usual outage, its schedule is played again with a long one, so that the program gives up. */
import { isDeepStrictEqual } from 'node:util';
import { longOutageOf, usualOutageOf } from '../file/outages.ts';
import type { Spec } from '../file/spec.ts';
import type { Part } from './job.ts';
import type { Run } from './run.ts';

type Play = (part: Part) => Promise<Run | undefined>;

/** Only a single fault is played again. A stored schedule needs nothing for it, since its replay comes this way too. */
export async function playOutlastingRetries(part: Part, spec: Spec, play: Play): Promise<Run | undefined> {
  const usual = await play(part);
  const [only, ...others] = part.schedule;
  const hasPassed = usual?.broken.length === 0 && usual.unjudged === null;
  if (!hasPassed || usual.hasOutlastedOutage !== true || only === undefined || others.length > 0) return usual;
  if (isDeepStrictEqual(longOutageOf(spec, only.fault), usualOutageOf(spec))) return usual;

  const long = await play({ ...part, isOutageLong: true });
  /** The limits of a run are meant for the usual outage, so a program that reaches one in the long outage is not blamed. */
  if (long === undefined || long.unjudged !== null || long.harms.some(({ rule }) => rule === 'EFFECT-ENDS'))
    return usual;
  if (long.broken.length > 0) return long;
  return { ...usual, warnings: long.warnings, exercised: [...(usual.exercised ?? []), ...(long.exercised ?? [])] };
}
