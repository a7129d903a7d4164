/** `finality replay` of a schedule that a search has saved: `finality test --schedule` against the same target. */
import * as z from 'zod';
import { bySchema } from '../../model/files/document.ts';
import { failurePath } from '../files.ts';
import { usageError } from '../input-error.ts';
import { fileFrom, kindOf } from '../inputs/document-file.ts';
import { isFailureId } from '../inputs/failure-input.ts';
import type { RunOptions } from './outcome.ts';
import type { Tester } from './tester.ts';
import { TESTERS } from './testers.ts';

const namesSchema = z.object({ target: z.string(), options: z.string().optional() });

const pathOf = (name: string): string => (isFailureId(name) ? failurePath(name) : name);

/** Undefined if the failure is not one of `finality test`. */
export function testerOfFailure(name: string): Tester | undefined {
  const kind = kindOf(pathOf(name));
  return TESTERS.find(({ failureKind }) => failureKind === kind);
}

/** A file may come from anywhere, so the program that it names runs only for an id of this folder's own store. */
export function replaySchedule(tester: Tester, name: string, options: RunOptions): ReturnType<Tester['test']> {
  const schedule = pathOf(name);
  const kind = new RegExp(`^${tester.failureKind}$`);
  const saved = fileFrom(schedule, { name: 'saved schedule', kind, read: bySchema(namesSchema) });
  const isBuiltin = tester.target === 'TARGET' && saved.target.startsWith('builtin:');
  const powerLoss = saved.options === '--power-loss';
  if ((saved.options === undefined || powerLoss) && (isFailureId(name) || isBuiltin))
    return tester.test(saved.target, { ...options, schedule, ...(powerLoss && { powerLoss }) });
  throw usageError(
    `${name} was found in ${saved.target}, which is run only if you name it`,
    ['finality test', tester.name, tester.target, saved.options ?? [], '--schedule', schedule].flat().join(' '),
  );
}
