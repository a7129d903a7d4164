/** Finds the cases that `--only-failed` repeats: the required ones that did not pass in the last finished run against the same target. */

import type { Role } from '../../conformance/harness/role.ts';
import { candidateCasesOf } from '../../conformance/harness/runner/selection.ts';
import { isObject } from '../../conformance/io/values.ts';
import { usageError } from '../input-error.ts';
import { readRun } from './run-file.ts';
import { storedRecordPaths } from './run-folders.ts';

export function failedBefore(role: Role, target: string): readonly string[] {
  for (const path of storedRecordPaths().toReversed()) {
    const read = readRun(path);
    if (!read.ok || read.value.header.kind !== 'conformance' || read.value.end === null) continue;
    const { header, checks } = read.value;
    const { plan } = header;
    if (!isObject(plan) || plan.role !== role.name || plan.target !== target) continue;
    const open = new Set(
      checks.flatMap(({ suite, name, required, verdict }) =>
        suite === 'cases' && required && verdict !== 'held' ? [name] : [],
      ),
    );
    const cases = candidateCasesOf(role, { only: [...open] }).map(({ id }) => id);
    if (cases.length > 0) return cases;
    throw usageError('--only-failed: every case of the last run passed; run all of them again without it');
  }
  throw usageError(`--only-failed: no run against ${target} is kept here`);
}
