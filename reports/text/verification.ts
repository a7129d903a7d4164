/**
 * Prints the result of `finality verify`, the model checker: the bounds and size of its search, the verdict on every
 * property, and the shortest failing schedules.
 */

import type { ExploredProperty, MachineCoverage, VerificationResult } from '../../properties/results/result.ts';
import { countWithNoun, formatNumber } from '../characters.ts';
import { checksOf } from '../checks.ts';
import type { TextColours } from '../colours.ts';
import { explainModelCheckerVerdict } from '../reasons.ts';
import { remarksOf, rulesNamedByRemarks } from '../remarks.ts';
import { type Cell, table } from '../table.ts';
import { verdictCell } from './campaign.ts';
import { type LabelledFact, terminalReport } from './conclusion.ts';
import { unrequiredViolationLines } from './excused.ts';
import { indented } from './layout.ts';

export function verificationText(result: VerificationResult, colours: TextColours, isVerbose = false): string {
  const details = [
    `${colours.bold('Properties')} ${colours.dim('(passed: no schedule violates it, and some schedule could have)')}`,
    ...indented(propertyTable(result, colours)),
    '',
    `${colours.bold('Machines')} ${colours.dim('(how much of each these bounds reach)')}`,
    ...indented(coverageTable(result.coverage, colours)),
  ];
  const checks = checksOf({ kind: 'verification', result });
  const remarks = remarksOf({ kind: 'verification', result });
  const caveat = caveatsOf(result).join('; ') || undefined;
  const excuseOf = (id: string) => result.properties.find(({ property }) => property === id)?.excuse;
  const excused = unrequiredViolationLines(checks, excuseOf, colours, isVerbose);
  return terminalReport(
    {
      checks,
      facts: factsOf(result),
      remarks,
      showsAllFacts: result.warnings !== undefined,
      unrequiredViolations: excused,
      details,
      verdictCaveat: caveat,
    },
    colours,
    isVerbose,
  );
}

/** What the verdict does not cover. Closure is the liveness property that every transaction ends. */
function caveatsOf({ closure, deadlock, failures, cutBy, beyondWithin = [] }: VerificationResult): readonly string[] {
  return [
    ...(closure === null ? ['whether it always closes was not judged'] : []),
    ...(deadlock !== undefined && failures.length === 0 ? ['there is a deadlock'] : []),
    /** `cutBy` names the bounds of a user's model that kept the search from taking a step. "Those" are such steps. */
    ...(cutBy === undefined ? [] : [`some steps were cut by ${cutBy.join(' and ')}`]),
    ...beyondWithin.map(({ property }) => `one of those violates ${property}`),
  ];
}

/** `bounded` says why the search did not finish, and is null if it did. `order` is the order in which the states were searched. */
function factsOf(result: VerificationResult): readonly LabelledFact[] {
  const { draft, composite, children, bounds, reductions, order, bounded, states, edges, changingEdges } = result;
  const subject = children === undefined ? composite : `${composite}, ${countWithNoun(children, 'child', 'children')}`;
  const size = `depth ${formatNumber(result.depth)}, ${formatNumber(Math.ceil(result.bytes / 2 ** 20))} MiB`;
  return [
    result.model === undefined
      ? ['Subject', `${subject}, with the rules of ${draft}`]
      : ['Model', `${result.model}, under the rules of ${draft}`],
    ['Search', `${order}, ${bounded === null ? 'complete' : `bounded: ${bounded}`}`],
    [
      'States',
      `${formatNumber(states)}, ${formatNumber(edges)} edges, ${formatNumber(changingEdges)} of them change something; ${size}`,
    ],
    ['Bounds', bounds.map(({ name, value }) => `${name} ${value}`).join(', ')],
    ...proofFacts(result),
    ...changeFacts(result),
    ['Closure', result.closure ?? 'not judged'],
    ...(result.seededRuns === undefined
      ? []
      : [['Cross-check', `${formatNumber(result.seededRuns)} seeded runs`] as const]),
    ['Reductions', reductions.join(', ') || 'none'],
    ...violationsBeyondBound(result),
    ...deadlockFacts(result),
  ];
}

/**
 * A user's model may bound its states by a condition called `within`. A property that is violated only in a state
 * beyond that bound does not fail, but the run to that state is shown.
 */
function violationsBeyondBound({ beyondWithin = [] }: VerificationResult): readonly LabelledFact[] {
  return beyondWithin.flatMap(({ property, schedule }): readonly LabelledFact[] => [
    ['Cut run', `this one violates ${property}:`],
    ...schedule.map((step, index): LabelledFact => ['Cut run', `${index + 1}. ${step}`]),
  ]);
}

/** A proved property is not searched. Nor is one with an `excuse`, which says why: it is not required, for example. */
function proofFacts({ proved, properties }: VerificationResult): readonly LabelledFact[] {
  if (proved === undefined) return [];
  const searched = properties.filter(({ property, excuse }) => excuse === null && !proved.includes(property));
  return [
    ['Searched', searched.map(({ property }) => property).join(', '), 'always'],
    ['Proved', `${proved.join(', ')} (under the faults of the bounds; --no-proofs searches these too)`, 'always'],
  ];
}

/** For a changed draft, `provedBeyondBounds` says which properties are also proved, and under which faults. */
const changeFacts = ({ provedBeyondBounds: proved }: VerificationResult): readonly LabelledFact[] =>
  proved === undefined ? [] : [['Change', `${proved.properties.join(', ')}: proved ${proved.scope}`, 'always']];

/** A deadlock that is a failure is shown like any other. */
function deadlockFacts({ deadlock, failures }: VerificationResult): readonly LabelledFact[] {
  if (deadlock === undefined || failures.length > 0) return [];
  return deadlock.schedule.map((step, index): LabelledFact => ['Deadlock', `${index + 1}. ${step}`]);
}

function propertyTable(result: VerificationResult, colours: TextColours): readonly string[] {
  const rows = result.properties.map((each): readonly Cell[] => [
    each.property,
    isNotClaimed(each) ? 'not claimed' : verdictCell(each.verdict, colours),
    each.required ? 'yes' : 'no',
    remark(each, result),
  ]);
  return table(
    [{ title: 'property' }, { title: 'verdict' }, { title: 'required' }, { title: 'remark' }],
    rows,
    colours,
  );
}

/** A draft file may list the guarantees that it claims, and the properties of all other guarantees are then not run. */
const isNotClaimed = ({ required, verdict, excuse }: ExploredProperty): boolean =>
  !required && verdict === 'not judged' && excuse?.startsWith('not claimed:') === true;

function remark(each: ExploredProperty, result: VerificationResult): string {
  if (each.verdict === 'held' && rulesNamedByRemarks(result.remarks ?? []).has(each.property)) return 'with a warning';
  if (each.excuse !== null) return each.excuse;
  if (each.verdict !== 'held') return explainModelCheckerVerdict(each, result);
  return result.proved?.includes(each.property) === true ? 'proved' : '';
}

function coverageTable(coverage: readonly MachineCoverage[], colours: TextColours): readonly string[] {
  const rows = coverage.map(({ role, states, statesReached, transitions, transitionsTaken }): readonly Cell[] => [
    role,
    `${formatNumber(statesReached)} of ${formatNumber(states)}`,
    `${formatNumber(transitionsTaken)} of ${formatNumber(transitions)}`,
  ]);
  const columns = [
    { title: 'machine' },
    { title: 'states reached', align: 'right' as const },
    { title: 'transitions taken', align: 'right' as const },
  ];
  return table(columns, rows, colours);
}
