/**
 * Extracts the *facts* of a run from its result: named values, such as the seed or the number of runs, which the record stores under `about`.
 * Reports print them, and policies select and measure runs by their names. So a released name must not change, even where its wording is odd
 * (`struck: …` counts an injected fault).
 *
 * A fact `seen: …` counts a noteworthy situation of a simulation. Of a test, `sink` is the tested program in any role, `oddities` has the texts of its
 * remarks, and `unseen` what it does not cover. Of a proof, `views` counts the states of its invariant.
 */

import type { Remark } from '../../properties/results/remarks/index.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { proofCaveat } from '../proof-checks.ts';
import type { Report } from '../report.ts';
import { comparisonFacts } from './comparison-facts.ts';
import { warningsWithoutIds } from './migrations/unnamed-warnings.ts';
import type { RunFact, RunRecord } from './record.ts';
import { SHORT_RUN_FACT } from './short-run.ts';

const named = (name: string, value: string | number): RunFact => ({ name, value });

export const RANDOM_SCHEDULES_FACT = 'random schedules';
export const DEPTH_FACT_PREFIX = 'schedules of depth';
/** Ends the name of a second fact, which a run has only if it has run fewer schedules than it had planned. */
export const PLANNED_FACT_SUFFIX = ', planned';

const countFacts = (name: string, done: number, planned = done): readonly RunFact[] => [
  named(name, done),
  ...(planned > done ? [named(`${name}${PLANNED_FACT_SUFFIX}`, planned)] : []),
];

const warningFacts = (warnings: readonly string[]): readonly RunFact[] =>
  warnings.map((warning, index) => named(`warning ${index + 1}`, warning));

/** Returns the facts of a comparison with a user's model: the coverage of `test party`, or the lines that `check --system` has read. */
function partyFacts({ party }: ConformanceResult): readonly RunFact[] {
  if (party?.search === undefined) return party?.lines === undefined ? [] : [named('lines', party.lines)];
  const { isExhaustive, seed, bounds = [], ...shares } = party.search;
  return [
    named('model', isExhaustive ? 'searched whole' : 'too large to search, so tested on seeded runs'),
    ...(bounds.length === 0 ? [] : [named('bounds', bounds.map(({ name }) => name).join(', '))]),
    named('seed', seed),
    named('tests', party.tests),
    ...(['states', 'transitions', 'pairs'] as const).flatMap((what) => countFacts(`${what} covered`, ...shares[what])),
  ];
}

export const remarksOfRun = (run: RunRecord): readonly Remark[] => run.end?.remarks ?? warningsWithoutIds(run);

export function factsOfReport(report: Report): readonly RunFact[] {
  switch (report.kind) {
    case 'main':
      return factsOfReport({ kind: 'campaign', result: report.result.campaign });
    case 'campaign': {
      const { draft, composite, scenarios, seed, runs, requested, distinct, events, minimum, witnesses } =
        report.result;
      return [
        named('draft', draft),
        named('composite', composite),
        named('scenarios', scenarios.join(', ')),
        named('seed', seed),
        named('runs', runs),
        named('runs asked for', requested),
        named('distinct schedules', distinct),
        named('events', events),
        named('exercised at least', minimum),
        ...witnesses.map(({ id, count }) => named(`seen: ${id}`, count)),
        ...(report.result.faults ?? []).map(({ name, count }) => named(`struck: ${name}`, count)),
      ];
    }
    case 'lint':
      return [named('document', report.result.file)];
    case 'mutations': {
      const { composite, seed, scenarios, limit, rows } = report.result;
      return [
        named('composite', composite),
        named('scenarios', scenarios.join(', ')),
        named('seed', seed),
        named('mutations', rows.length),
        named('runs at most', limit),
      ];
    }
    case 'trace':
      return [named('trace', report.result.file), named('lines', report.result.lines)];
    case 'replay':
      return [named('failure', report.result.id), named('draft', report.result.draft)];
    case 'verification': {
      const { draft, composite, children, bounds, states, edges, depth, bounded } = report.result;
      return [
        named('draft', draft),
        named('composite', composite),
        ...(children === undefined ? [] : [named('children', children)]),
        ...bounds.map(({ name, value }) => named(`at most: ${name}`, value)),
        named('states', states),
        named('edges', edges),
        named('depth', depth),
        named('explored', bounded ?? 'every schedule within these bounds'),
        ...(report.result.proved ? [named('proved, and not searched', report.result.proved.join(', '))] : []),
        ...warningFacts(report.result.warnings ?? []),
      ];
    }
    case 'proof': {
      const { draft, subject, settings, assumptions, invariant } = report.result;
      const caveat = proofCaveat(report.result);
      return [
        named('draft', draft),
        named('for', subject),
        ...(caveat === undefined ? [] : [named('but', caveat)]),
        ...settings.map(({ name, views }) => named(`views with ${name}`, views)),
        named('assumed', assumptions.join(' ')),
        ...invariant.map(({ given, states }) => named(`invariant: ${given}`, states.join(', '))),
      ];
    }
    case 'conformance': {
      const { target, role, sink, suite, requirements, profile, level, cases, random, oddities, unseen } =
        report.result;
      const judged = cases.filter(({ verdict }) => verdict.verdict === 'passed' || verdict.verdict === 'failed').length;
      return [
        named('target', target),
        ...(role === 'sink' ? [] : [named('role', role)]),
        named('sink', sink?.name ?? 'never answered'),
        named('sink version', sink?.version ?? ''),
        named('sink id', sink?.sinkId ?? ''),
        named('suite', suite),
        ...(report.result.isShortRun === true ? [SHORT_RUN_FACT] : []),
        named('requirements', requirements),
        named('profile', profile ?? ''),
        named('level', level),
        named('cases', cases.length),
        named('cases judged', judged),
        ...(random === null
          ? []
          : [named('seed', random.seed), ...countFacts(RANDOM_SCHEDULES_FACT, random.runs, random.planned)]),
        ...(report.result.search?.levels ?? [])
          .slice(1)
          .flatMap(({ faults, ran, planned }) => countFacts(`${DEPTH_FACT_PREFIX} ${faults}`, ran, planned)),
        ...partyFacts(report.result),
        ...warningFacts([
          ...oddities,
          ...(role === 'party' || role === 'effects' ? cases.flatMap(({ warning }) => warning ?? []) : []),
        ]),
        ...unseen.map((each) => named('not seen', each)),
      ];
    }
    case 'comparison': {
      const { drafts, children, settings, accepted, sink } = report.result;
      return [
        named('draft', drafts[1]),
        named('compared with', drafts[0]),
        ...(children ? [named('children', children)] : []),
        named('settings', settings.length),
        ...(accepted ? [named('accepted', accepted.join(', '))] : []),
        ...(sink ? [named('target', sink.target)] : []),
        ...comparisonFacts(report.result),
      ];
    }
    case 'matrix': {
      const { draft, rows, controls } = report.result;
      return [named('draft', draft), named('mutations', rows.length), named('controls', controls.length)];
    }
    case 'findings': {
      const { findings, neighbours } = report.result;
      return [named('findings', findings.length), named('found of two readings together', neighbours.found.length)];
    }
  }
}
