/**
 * Implements `finality replay` for a failure that `finality test` has saved. The file names its target, so the replay is `finality test
 * --schedule FILE` against that target. `name` is always the id of a stored failure, or a path.
 */
import * as z from 'zod';
import { readerFromSchema } from '../../model/files/document.ts';
import { failurePath } from '../files.ts';
import { usageError } from '../input-error.ts';
import { documentKindOf, readDocumentOrThrow } from '../inputs/document-file.ts';
import { isFailureId } from '../inputs/failure-input.ts';
import type { RunOptions } from './outcome.ts';
import type { Tester } from './tester.ts';
import { allTesters } from './testers.ts';

const namesSchema = z.object({ target: z.string(), options: z.string().optional() });

const pathOf = (name: string): string => (isFailureId(name) ? failurePath(name) : name);

/** Returns the tester of the role that has saved this failure, or undefined if the failure is not one of `finality test`. */
export function testerOfFailure(name: string): Tester | undefined {
  const kind = documentKindOf(pathOf(name));
  return allTesters().find(({ failureKind }) => failureKind === kind);
}

/**
 * A file may come from anywhere, so its target runs only if the failure is in this folder's own store or the target is built in. A target with options other
 * than `--power-loss` never runs. The error then has the command to type.
 */
export function replaySchedule(tester: Tester, name: string, options: RunOptions): ReturnType<Tester['test']> {
  const schedule = pathOf(name);
  const kind = new RegExp(`^${tester.failureKind}$`);
  const saved = readDocumentOrThrow(schedule, { name: 'saved schedule', kind, read: readerFromSchema(namesSchema) });
  const isBuiltin = tester.target === 'TARGET' && saved.target.startsWith('builtin:');
  const powerLoss = saved.options === '--power-loss';
  if ((saved.options === undefined || powerLoss) && (isFailureId(name) || isBuiltin))
    return tester.test(saved.target, { ...options, schedule, ...(powerLoss && { powerLoss }) });
  throw usageError(
    `${name} was found in ${saved.target}, which is run only if you name it`,
    ['finality test', tester.name, tester.target, saved.options ?? [], '--schedule', schedule].flat().join(' '),
  );
}
