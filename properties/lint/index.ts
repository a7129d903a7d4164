/**
 * Checks a composite document without running it: the clauses that the registry marks as static lint. One rule per
 * file. Findings are in the order of the rules, then of the document, so that outputs can be compared.
 */
import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import { REFERENCE_SWITCHES, type Switches } from '../../model/composite/switches.ts';
import { childCount } from './child-count.ts';
import { claimStated } from './claim-stated.ts';
import { compensationParent } from './compensation-parent.ts';
import { compositeDigestMatches } from './composite-digest.ts';
import { compositeHandleVerification } from './composite-handle-verification.ts';
import { coordinatorRole } from './coordinator-role.ts';
import { deadlineBeforeTtl } from './deadline-before-ttl.ts';
import { documentExpiry } from './document-expiry.ts';
import type { LintFinding, LintRule } from './finding.ts';
import { handleLifetime } from './handle-lifetime.ts';
import { handleReusePolicy } from './handle-reuse-policy.ts';
import { handleServedOnce } from './handle-served-once.ts';
import { handleVerification } from './handle-verification.ts';
import { hiddenFields } from './hidden-fields.ts';
import { knownGenerations } from './known-generations.ts';
import { logAccess } from './log-access.ts';
import { logPractice } from './log-practice.ts';
import { logStated } from './log-stated.ts';
import { maximumHold } from './maximum-hold.ts';
import { mitigationClaim } from './mitigation-claim.ts';
import { optionalChildren } from './optional-children.ts';
import { providerExpiry } from './provider-expiry.ts';
import { quorumRange } from './quorum-range.ts';
import { requiredHandles } from './required-handles.ts';
import { requiredSet } from './required-set.ts';
import { sinkDeclaration } from './sink-declaration.ts';
import { strictCompositeHandle } from './strict-composite-handle.ts';
import { strictJoinRule } from './strict-join-rule.ts';
import { strictLog } from './strict-log.ts';
import { strictNoPrepare } from './strict-no-prepare.ts';
import { mixedTimeUnits, timeUnit } from './time-units.ts';
import { uncoveredFields } from './uncovered-fields.ts';
import { uniqueChildIds } from './unique-child-ids.ts';
import { unpreparedLast } from './unprepared-last.ts';

/** The rules that the claimed profile rests on come first, then those about digests and handles, and then the warnings. */
export const LINT_RULES: readonly LintRule[] = [
  mixedTimeUnits,
  timeUnit,
  strictNoPrepare,
  strictJoinRule,
  strictCompositeHandle,
  strictLog,
  logAccess,
  providerExpiry,
  hiddenFields,
  mitigationClaim,
  childCount,
  requiredSet,
  uniqueChildIds,
  quorumRange,
  sinkDeclaration,
  compositeDigestMatches,
  compositeHandleVerification,
  requiredHandles,
  handleVerification,
  handleReusePolicy,
  handleServedOnce,
  documentExpiry,
  compensationParent,
  knownGenerations,
  optionalChildren,
  deadlineBeforeTtl,
  handleLifetime,
  uncoveredFields,
  unpreparedLast,
  coordinatorRole,
  logStated,
  logPractice,
  claimStated,
  maximumHold,
];

/** Returns every finding on the document, MUST before SHOULD. `switches` are the readings of the draft that the document is checked against. */
export function lint(document: CompositeDocument, switches: Switches = REFERENCE_SWITCHES): readonly LintFinding[] {
  const findings = LINT_RULES.flatMap((rule) =>
    rule.check(document, switches).map((mistake) => ({
      rule: rule.id,
      clauses: mistake.clauses ?? rule.clauses,
      level: rule.level,
      pointer: mistake.pointer,
      message: mistake.message,
      remedy: mistake.remedy,
    })),
  );
  return [...findings.filter(({ level }) => level === 'MUST'), ...findings.filter(({ level }) => level === 'SHOULD')];
}
