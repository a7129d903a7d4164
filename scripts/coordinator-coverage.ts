/**
 * Renders the last section of `docs/generated/coverage.md`. For each clause of the groups COO (the coordinator), CMP (compensation), JOIN (which children must
 * take effect), COD (error codes) and SEC (security), the table names a mutant that violates it and the case of `finality test coordinator` that catches that,
 * or has a string that says why none can. extras/production/test/conformance/coordinator/suite.slow.test.ts runs every mutant of the table.
 */

/** A mutant that breaks the clause, the case that fails, and the clause that is reported if that is another one. */
export type ClauseCatch = readonly [mutant: string, inCase: string, reportedAs?: string];

const NO_DUTY = 'it states no duty that a coordinator can break';
const OF_A_SINK = 'a duty of the sink, which the harness plays';
const OF_THE_LOG = 'it is about the log, which the harness plays';
const NO_SUCH_JOIN = 'the contract gives QUORUM and BEST_EFFORT only to be refused (CEF-JOIN-06)';
const WHATEVER_IT_DOES = 'sinks and log keep it whatever the coordinator does';

export const COORDINATOR_CLAUSE_CATCHES: Readonly<Record<string, ClauseCatch | string>> = {
  'CEF-COO-01': NO_DUTY,
  'CEF-COO-02': ['effectuatedAtCommit', 'composite-closes', 'CEF-COO-12'],
  'CEF-COO-03': ['tellsBeforeCas', 'composite-closes'],
  'CEF-COO-04': ['hasNoDeadline', 'votes-and-deadline'],
  'CEF-COO-05': ['skipsLastVote', 'composite-closes'],
  'CEF-COO-06': ['neverChecksHandle', 'composite-handle'],
  'CEF-COO-07': ['losesCode', 'composite-handle'],
  'CEF-COO-08': ['commitsAnyway', 'the-log-decides', 'CEF-COO-03'],
  'CEF-COO-09': ['abortsOnFailure', 'redrive-to-the-end', 'CEF-COO-11'],
  'CEF-COO-10': ['givesUp', 'redrive-to-the-end'],
  'CEF-COO-11': ['abortsOnFailure', 'redrive-to-the-end'],
  'CEF-COO-12': ['effectuatedAtCommit', 'composite-closes'],
  'CEF-COO-13': ['stopsAtFirstCannot', 'redrive-to-the-end'],
  'CEF-COO-14': ['abortsWithoutCas', 'votes-and-deadline'],
  'CEF-COO-15': ['abortsAnyway', 'the-log-decides', 'CEF-COO-11'],
  'CEF-COO-16': ['neverTellsAbort', 'votes-and-deadline'],
  'CEF-COO-17': ['abortsWithoutCas', 'votes-and-deadline', 'CEF-COO-14'],
  'CEF-COO-18': ['dropsCommitted', 'kill-at-every-call'],
  'CEF-COO-19': 'a permission: after a restart both ABORT and new votes pass',
  'CEF-COO-20': ['abortsFoundCommit', 'kill-at-every-call', 'CEF-COO-11'],
  'CEF-COO-21': ['trustsDigest', 'wrong-composites'],
  'CEF-COO-22': ['forgetsOutcome', 'kill-at-every-call'],
  'CEF-COO-23': ['ignoresRefusal', 'votes-and-deadline', 'CEF-COO-05'],
  'CEF-COO-24': ['claimsStrict', 'mitigation-posts-last'],
  'CEF-COO-25': ['losesCode', 'votes-and-deadline'],
  'CEF-COO-26': ['omitsConsume', 'composite-closes'],
  'CEF-COO-27': ['omitsReceipts', 'composite-closes'],
  'CEF-CMP-01': ['undoesWithOldHandle', 'split-is-compensated', 'CEF-CMP-02'],
  'CEF-CMP-02': ['undoesWithOldHandle', 'split-is-compensated'],
  'CEF-CMP-03': OF_A_SINK,
  'CEF-CMP-04': OF_A_SINK,
  'CEF-CMP-05': ['reversesTooEarly', 'redrive-to-the-end'],
  'CEF-CMP-06': ['coversOneChild', 'split-is-compensated'],
  'CEF-CMP-07': ['containedIsSuccess', 'split-is-compensated'],
  'CEF-CMP-08': ['namesCompensation', 'split-is-compensated'],
  'CEF-CMP-09': ['hidesUnknown', 'split-is-compensated', 'CEF-CMP-06'],
  'CEF-CMP-10': ['neverAlerts', 'split-is-compensated'],
  'CEF-CMP-11': ['releasesIfRevoked', 'composite-handle', 'CEF-COO-11'],
  'CEF-CMP-12': ['splitIsSuccess', 'split-is-compensated', 'CEF-CMP-07'],
  'CEF-CMP-13': ['splitIsAbort', 'split-is-compensated', 'CEF-COO-11'],
  'CEF-CMP-14':
    'a duty of the sinks: a played one posts only on a COMMIT in the log; telling it earlier breaks CEF-COO-03',
  'CEF-CMP-15': "a duty of the PED, which issues C' and which the harness plays",
  'CEF-CMP-16': NO_DUTY,
  'CEF-JOIN-01': ['presumesEffect', 'redrive-to-the-end', 'CEF-COO-12'],
  'CEF-JOIN-02': ['acceptsUnprepared', 'wrong-composites', 'CEF-PRE-13'],
  'CEF-JOIN-03': ['optionalFirst', 'mitigation-posts-last'],
  'CEF-JOIN-04': NO_SUCH_JOIN,
  'CEF-JOIN-05': NO_SUCH_JOIN,
  'CEF-JOIN-06': ['acceptsAnyProfile', 'wrong-composites'],
  'CEF-JOIN-07': ['presumesEffect', 'redrive-to-the-end', 'CEF-COO-12'],
  'CEF-JOIN-08': ['optionalBlocks', 'mitigation-posts-last'],
  'CEF-JOIN-09': ['advertisesOptional', 'mitigation-posts-last'],
  'CEF-JOIN-10': 'advice to the author of a composite',
  'CEF-JOIN-11': ['presumesEffect', 'redrive-to-the-end', 'CEF-COO-12'],
  'CEF-JOIN-12': ['splitIsSuccess', 'split-is-compensated', 'CEF-CMP-07'],
  'CEF-JOIN-13': NO_SUCH_JOIN,
  'CEF-JOIN-14': ['acceptsAnyProfile', 'wrong-composites', 'CEF-JOIN-06'],
  'CEF-COD-01': `${OF_A_SINK}; passing the code on is CEF-COO-25`,
  'CEF-COD-02': `${OF_A_SINK}; passing the code on is CEF-COO-25`,
  'CEF-COD-03': ['losesCode', 'composite-handle', 'CEF-COO-07'],
  'CEF-COD-04': ['omitsCode', 'split-is-compensated'],
  'CEF-COD-05': `${OF_A_SINK}; an ABORT by another writer may have any code (AMB-12)`,
  'CEF-COD-06': `${OF_A_SINK}; passing the code on is CEF-COO-25`,
  'CEF-COD-07': NO_DUTY,
  'CEF-COD-08': 'not visible through the contract, which has no problem+json',
  'CEF-SEC-01': WHATEVER_IT_DOES,
  'CEF-SEC-02': WHATEVER_IT_DOES,
  'CEF-SEC-03': WHATEVER_IT_DOES,
  'CEF-SEC-04': `${WHATEVER_IT_DOES}; withholding a decision breaks CEF-COO-04`,
  'CEF-SEC-05': OF_THE_LOG,
  'CEF-SEC-06': OF_THE_LOG,
  'CEF-SEC-07': 'it is about a compromised sink; following its ABORT is CEF-COO-08',
  'CEF-SEC-08': ['omitsReceipts', 'composite-closes', 'CEF-COO-27'],
  'CEF-SEC-09': OF_A_SINK,
  'CEF-SEC-10': NO_DUTY,
  'CEF-SEC-11': ['keepsActs', 'keeps-no-acts'],
  'CEF-SEC-12': ['showsActs', 'composite-closes'],
  'CEF-SEC-13': NO_DUTY,
};

export function coordinatorSection(): readonly string[] {
  const rows = Object.entries(COORDINATOR_CLAUSE_CATCHES);
  const reasons = new Set(rows.flatMap(([, row]) => (typeof row === 'string' ? [row] : [])));
  const clausesWith = (reason: string) => rows.flatMap(([id, row]) => (row === reason ? [id] : []));
  return [
    '',
    '## In a running coordinator',
    '',
    'The groups COO, CMP, JOIN, COD and SEC. A test plays each row; so does',
    '`finality test coordinator builtin:reference+MUTANT --case CASE --level should`. One step often breaks several clauses, and the report',
    'names the most specific one.',
    '',
    '| clause | mutant that breaks it | case that fails | reported as, if different |',
    '| --- | --- | --- | --- |',
    ...rows.flatMap(([id, row]) =>
      typeof row === 'string' ? [] : [`| \`${id}\` | ${row[0]} | ${row[1]} | ${row[2] ?? ''} |`],
    ),
    '',
    'Not tested at a coordinator:',
    '',
    ...[...reasons].map((reason) => `- ${clausesWith(reason).join(', ')}: ${reason}.`),
  ];
}
