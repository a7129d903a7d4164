/**
 * Decides when a failure still counts for the CI gate, although its run was set aside or a retry has passed. Otherwise a team could hide a
 * flaky failure by running the job again, or a real one by editing an unrelated file.
 */

import { isOfSameCode } from '../run/index.ts';
import { type DatedBaseline, type DisqualifiedRun, type GateInput, isSameBuild } from './gate.ts';
import { areOtherSuites } from './place.ts';
import { matchesEntry, testsSameSubject } from './policy.ts';
import { type GateReason, isObjection } from './reason.ts';
import { entryWithoutDemands, labelOfUnrequestedRun, reasonsForRun } from './run-verdict.ts';
import { repeatsTest } from './same-test.ts';
import type { InspectedRun } from './standing.ts';

/**
 * A run that was set aside proves no pass, but its failures may count until it has a successor. A successor is a valid run of the same subject. After a
 * failure, it must also repeat the test that failed.
 */
export function reasonsForRunSetAside({ run, standing }: DisqualifiedRun, gate: GateInput): readonly GateReason[] {
  const entry = gate.entries.find((each) => matchesEntry(each, run.record));
  const about = entry?.name ?? labelOfUnrequestedRun(run);
  const failures = unexcusedFailures(run, about, gate);
  const hasFailed = failures.length > 0;
  /** This test has let its failure through only because the gate would fail the job, so nothing cancels the failure. */
  if (hasFailed && run.isLeftToGate === true) return failures;
  const isSuccessor = hasFailed ? repeatsTest : testsSameSubject;
  const successors = gate.validRuns.filter((later) => isSuccessor(run.record, later.record));
  const missing = (why: string): readonly GateReason[] => [{ about, run: run.path, answer: 'missing', why }];
  switch (standing.kind) {
    case 'outdated': {
      /** Only a run on changed code shows that a failure is repaired. */
      if (successors.length > 0) return successors.every((later) => isRetryOnSameCode(run, later)) ? failures : [];
      if (hasFailed)
        return missing(
          `${standing.why}. It did not pass, and that stands until the same test has run on the present code`,
        );
      /** If an entry asks for the run, `reasonsForEntry` has reported that the run is outdated. */
      return entry === undefined && run.changed.length > 0 ? missing(standing.why) : [];
    }
    case 'other release':
      return successors.length > 0 ? [] : failures;
    case 'foreign':
    case 'unidentified':
    case 'first look':
      /**
       * The run is of another CI job, of an unknown program, or has ignored its warnings. It may have tested the present code, so no later pass cancels
       * its failures.
       */
      return failures;
  }
}

/** Whether one of these runs has repeated the test of an outdated run on changed code, so that the old result says nothing any more. */
export const isSuperseded = (run: InspectedRun, current: readonly InspectedRun[]): boolean =>
  current.some(
    (later) => later.record.end !== null && repeatsTest(run.record, later.record) && !isRetryOnSameCode(run, later),
  );

function unexcusedFailures(run: InspectedRun, about: string, excuses: DatedBaseline): readonly GateReason[] {
  const { end } = run.record;
  if (end?.conclusion === 'held') return [];
  const objections = reasonsForRun(entryWithoutDemands(run, about), run, excuses).filter(isObjection);
  /** That a run has no end is no failure of its program. */
  return end === null ? objections.filter(({ answer }) => answer === 'no') : objections;
}

/**
 * Whether both runs began on the same code. A file that a job writes after the second run has repaired nothing. `digestOfChanged` covers what the files
 * that have changed since held during a run.
 */
function isRetryOnSameCode(first: InspectedRun, second: InspectedRun): boolean {
  const { code, release } = first.record.header;
  const later = second.record.header;
  if (code === undefined || later.code === undefined || release !== later.release) return false;
  const digest = first.repository?.digestOfChanged;
  const hasSameFiles = digest !== undefined && digest === second.repository?.digestOfChanged;
  return isSameBuild(first.record, second.record) && (hasSameFiles || isOfSameCode({ job: null, code }, later));
}

/** A retry that passed does not cancel a failure of the same build. The user is told why the failure still counts. */
export function reasonsForFlakyRuns(gate: GateInput): readonly GateReason[] {
  const passed = gate.validRuns.filter(({ record }) => record.end?.conclusion === 'held');
  return gate.validRuns.flatMap((run): readonly GateReason[] => {
    const retry = passed.find(
      ({ record }) =>
        testsSameSubject(run.record, record) &&
        isSameBuild(run.record, record) &&
        !areOtherSuites(run.record.header, record.header),
    );
    if (retry === undefined) return [];
    const hasFailed = reasonsForRun(entryWithoutDemands(run), run, gate).some(isObjection);
    if (!hasFailed) return [];
    const why = `a repeat takes nothing back: ${retry.path} is of the same build. Change it, or remove ${run.path} if something else was at fault`;
    return [{ about: labelOfUnrequestedRun(run), run: run.path, answer: 'missing', why }];
  });
}
