/**
 * Prints the result of `finality test`. The result has one of three shapes, and the facts of each have their own file:
 *
 * - `test effects` searches the faults at an application's calls, and sets `search` (`effects-facts.ts`).
 * - `test party` and `check --system` compare with a user's model, and set `party` (`party.ts`).
 * - Every other role, such as sink, has a suite of named cases, and may add `random` schedules (`suite-facts.ts`).
 */

import type { CaseResult, ConformanceResult } from '../../properties/results/result.ts';
import { ONLY_SHORT_RUN } from '../../properties/results/short-run.ts';
import { countWithNoun, sanitizedLine } from '../characters.ts';
import { type Check, checksOf, conclusionOf } from '../checks.ts';
import type { TextColours } from '../colours.ts';
import { explainClauseVerdict } from '../conformance-checks.ts';
import { outcomeOf } from '../explanation/index.ts';
import { gapsWithoutWarning, remarksOf, rulesNamedByRemarks } from '../remarks.ts';
import { type LabelledFact, terminalReport } from './conclusion.ts';
import { checksCutShort, effectsFacts, notSeenLines } from './effects-facts.ts';
import { indented, joinedIntoLines, withHangingLabel, wrapped } from './layout.ts';
import { isLogFile, partyCaveats, partyFacts } from './party.ts';
import { isTestOfSink, suiteFacts } from './suite-facts.ts';

/** What the conclusion means if the run only replays a saved failure. */
const REPLAYED = { held: 'FIXED', violated: 'STILL FAILS', inconclusive: 'DIVERGED' } as const;
/** The width of the wrapped text beside a label. */
const TEXT_WIDTH = 100;

export function conformanceText(result: ConformanceResult, colours: TextColours, isVerbose = false): string {
  const { cases, search, unseen, party } = result;
  const checks = checksOf({ kind: 'conformance', result });
  const remarks = remarksOf({ kind: 'conformance', result });
  const conclusion = conclusionOf(checks);
  const hasFailed = conclusion === 'violated';
  const skipped = checks.filter((check) => check.suite === 'cases' && outcomeOf(check) === 'skipped');
  const facts = [
    ...(search === undefined ? brokenClauseFacts(checks) : []),
    ...factsOfShape(result),
    /** For a tested agent, `posture` says what a delegator has to do about its behaviour. */
    ...factsWithLabel('Delegators', result.posture ?? []),
    /** `unseen` says what a pass does not cover. */
    ...(search === undefined
      ? factsWithLabel(isTestOfSink(result) ? 'Not tested' : 'Not seen', gapsWithoutWarning(unseen, remarks))
      : notSeenLines(unseen, search, { hasFailed })),
    ...factsWithLabel('Not reached', search?.unreached ?? []),
    ...factsWithLabel(
      'Skipped',
      skipped.length === 0 ? [] : [`${countWithNoun(skipped.length, 'case')}; --verbose says which, and why`],
    ),
  ];
  const details = [
    ...(search === undefined ? [] : cases.flatMap((each) => unconfirmedRunLines(each, colours))),
    colours.bold('Clauses'),
    ...indented(clauseLines(result, rulesNamedByRemarks(remarks))),
    ...(skipped.length === 0 ? [] : ['', colours.bold('Skipped')]),
    ...indented(skipped.flatMap(({ name, why }) => wrapped(`${name}: ${why}`))),
  ];
  const caveat = isReplay(result) ? REPLAYED[conclusion] : caveatOf(result, conclusion === 'held');
  const unlisted = hasFailed ? checksCutShort(result, checks) : [];
  return terminalReport(
    {
      checks,
      facts,
      remarks,
      verboseOnlyChecks: unlisted,
      showsAllFacts: isLogFile(party),
      details,
      verdictCaveat: caveat,
    },
    colours,
    isVerbose,
  );
}

function factsWithLabel(label: string, texts: readonly string[]): readonly LabelledFact[] {
  return texts.map((text): LabelledFact => [label, text]);
}

function factsOfShape(result: ConformanceResult): readonly LabelledFact[] {
  if (result.party !== undefined) return partyFacts(result, result.party);
  return result.search === undefined ? suiteFacts(result) : effectsFacts(result, result.search);
}

function brokenClauseFacts(checks: readonly Check[]): readonly LabelledFact[] {
  const broken = checks.filter((check) => check.suite === 'clauses' && outcomeOf(check) === 'failed');
  return broken.length === 0 ? [] : [['Broken', broken.map(({ name }) => name).join(', ')]];
}

/** A suite has no flag for a replay. It then runs no case, one saved schedule (`kept`), and no random schedule. */
function isReplay({ search, party, cases, random }: ConformanceResult): boolean {
  return (search ?? party)?.isReplay ?? (cases.length === 0 && random?.kept === 1 && random.requested === 0);
}

/** Someone who reads only the last line of the report must still learn of a party's gaps, and that a run was short. */
function caveatOf({ party, isShortRun }: ConformanceResult, hasPassed: boolean): string | undefined {
  if (isShortRun === true) return ONLY_SHORT_RUN;
  const caveats = party === undefined ? [] : partyCaveats(party, hasPassed);
  return caveats.length === 0 ? undefined : `but ${caveats.join(', and ')}`;
}

/** Under `test effects`, a case that has not failed has a schedule only if that schedule failed once, and not again. */
function unconfirmedRunLines({ id, verdict, schedule }: CaseResult, colours: TextColours): readonly string[] {
  if (verdict.verdict === 'failed' || schedule.length === 0) return [];
  const steps = schedule.flatMap(({ text }, index) => withHangingLabel(`${index + 1}`, 5, wrapped(text, TEXT_WIDTH)));
  return [colours.bold(`The run that failed ${sanitizedLine(id)} once`), ...indented(steps), ''];
}

/** Lists each clause that has not passed with its reason, and then the ids of those that have. */
function clauseLines(result: ConformanceResult, inDoubt: ReadonlySet<string>): readonly string[] {
  const withVerdict = (verdict: string) => result.clauses.filter((each) => each.verdict.verdict === verdict);
  const passed = withVerdict('passed').map(({ clause }) => clause);
  const warned = passed.filter((clause) => inDoubt.has(clause));
  const kept = passed.filter((clause) => !inDoubt.has(clause));
  return [
    ...['failed', 'could not run', 'not applicable'].flatMap((verdict) =>
      withVerdict(verdict).flatMap((each) => {
        const text = `${sanitizedLine(each.clause)} ${each.level}: ${explainClauseVerdict(each, result)}`;
        return withHangingLabel(verdict, 16, wrapped(text, TEXT_WIDTH));
      }),
    ),
    ...withHangingLabel('with a warning', 16, joinedIntoLines(warned, ' ', TEXT_WIDTH)),
    ...withHangingLabel('kept', 16, joinedIntoLines(kept, ' ', TEXT_WIDTH)),
  ];
}
