/**
 * Streams a recorded trace through the monitors, or the journals of sagas through the analysis that says which sagas need a person. These files may come from
 * production, so secrets are hidden in the results and errors.
 */

import { SagaJournal } from '../../../extras/incidents/recovery/journal.ts';
import { type RecoveryQuestion, recoveryOf } from '../../../extras/incidents/recovery/recovery.ts';
import { TraceCheck, type TraceCheckOptions } from '../../../extras/incidents/trace-checker/trace-check.ts';
import { unitWarning } from '../../../model/files/times.ts';
import type { Recovery } from '../../../properties/results/recovery.ts';
import type { TraceResult } from '../../../properties/results/trace-result.ts';
import { pathForMessage } from '../../../runs/files.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { HeapGuard } from '../../../runs/inputs/heap-guard.ts';
import { withoutSecrets } from '../../../runs/inputs/recorded.ts';
import { type ByteSource, streamInto } from '../../../runs/inputs/stream.ts';
import { notice } from '../../../runs/notices.ts';
import { secretHiderThatKeepsNames } from '../../../runs/secrets.ts';

/** Checks a trace, and stops at the first malformed line. Only the heap limits how many composites may be open at once. */
export const checkTrace = (source: ByteSource, name: string, options: TraceCheckOptions): Promise<TraceResult> =>
  withoutSecrets(secretHiderThatKeepsNames(process.env), () => resultOfTrace(source, name, options));

async function resultOfTrace(source: ByteSource, name: string, options: TraceCheckOptions): Promise<TraceResult> {
  const check = new TraceCheck({ mostOpen: Number.POSITIVE_INFINITY, ...options });
  orThrow(name, await streamInto(source, (chunk) => check.write(chunk)));
  const result = orThrow(name, check.end(name));
  if (check.timeUnit !== undefined) notice(`note: ${name}: ${unitWarning(check.timeUnit)}`);
  return result;
}

/** The share of the heap that the entries may fill. The result and its text need about as much again. */
const JOURNAL_SHARE = 0.5;
const SAGAS_BETWEEN_CHECKS = 64;

export const recoveryOfFiles = (question: RecoveryQuestion): Promise<Recovery> =>
  withoutSecrets(secretHiderThatKeepsNames(process.env), () => recoveryFrom(question));

async function recoveryFrom(question: RecoveryQuestion): Promise<Recovery> {
  const names = question.files.map(pathForMessage).join(', ');
  const heap = new HeapGuard(JOURNAL_SHARE);
  const journal = new SagaJournal(question.workflows);
  for (const path of question.files) {
    const name = pathForMessage(path);
    journal.begin(name);
    orThrow(name, await streamInto(path, (chunk) => journal.write(chunk), heap));
    orThrow(name, journal.end());
  }
  let sagas = 0;
  const beforeEach = () => {
    if (++sagas % SAGAS_BETWEEN_CHECKS === 0) orThrow(names, heap.check());
  };
  return recoveryOf(journal, { ...question, beforeEach });
}
