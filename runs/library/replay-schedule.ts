/** `finality replay` of a schedule that the search of a role has saved: `finality test --schedule` against the same target. */
import * as z from 'zod';
import { bySchema } from '../../model/files/document.ts';
import { failurePath } from '../files.ts';
import { usageError } from '../input-error.ts';
import { fileFrom, kindOf } from '../inputs/document-file.ts';
import { isFailureId } from '../inputs/failure-input.ts';
import { type Conformance, runConformance } from './conformance.ts';
import type { RunOptions } from './outcome.ts';
import type { RoleName } from './target.ts';

const KIND = /-schedule$/;
const namesSchema = z.object({ target: z.string(), options: z.string().optional() });

const pathOf = (name: string): string => (isFailureId(name) ? failurePath(name) : name);

export const isSavedSchedule = (name: string): boolean => KIND.test(kindOf(pathOf(name)) ?? '');

/** A file may come from anywhere, so the program that it names runs only for an id of this folder's own store. */
export function replaySchedule(name: string, options: RunOptions): Promise<Conformance> {
  const schedule = pathOf(name);
  const role = (kindOf(schedule) ?? '').replace(KIND, '');
  const saved = fileFrom(schedule, { name: 'saved schedule', kind: KIND, read: bySchema(namesSchema) });
  if (saved.options === undefined && (isFailureId(name) || saved.target.startsWith('builtin:')))
    return runConformance(role as RoleName, saved.target, { ...options, schedule });
  throw usageError(
    `${name} was found in ${saved.target}, which is run only if you name it`,
    ['finality test', role, 'TARGET', saved.options ?? [], '--schedule', schedule].flat().join(' '),
  );
}
