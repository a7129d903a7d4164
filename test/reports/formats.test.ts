/** A failing check is a failure in every format, and "could not run" or "not exercised" is never a pass. */
import { test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import type { CampaignResult, CaseResult, KillResult, MutantResult } from '../../properties/results/result.ts';
import type { CheckVerdict, PropertyVerdict } from '../../properties/results/verdict.ts';
import { NO_COLOURS } from '../../reports/colours.ts';
import { junit } from '../../reports/formats/junit.ts';
import { resultJson } from '../../reports/json.ts';
import { campaignText } from '../../reports/text/campaign.ts';
import { conformanceText } from '../../reports/text/conformance.ts';
import { lintText } from '../../reports/text/lint.ts';
import { mainText } from '../../reports/text/main.ts';
import { mutationTableText } from '../../reports/text/mutation-table.ts';
import { replayText } from '../../reports/text/replay.ts';
import { traceText } from '../../reports/text/trace.ts';
import { verificationText } from '../../reports/text/verification.ts';
import { exitCode } from '../../runs/exit-code.ts';
import { byLevel, runsOf } from '../level.ts';
import { type AnyReport, anyReport } from './arbitraries.ts';
import { record } from './record.ts';
import { parseXml } from './xml.ts';

/** Written down again here, from the decisions and not from the code, so that one mistake does not fit all formats. */
function verdictsOf(report: AnyReport): readonly PropertyVerdict[] {
  const required = (properties: readonly { readonly required: boolean; readonly verdict: PropertyVerdict }[]) =>
    properties.filter((each) => each.required).map((each) => each.verdict);
  const orNothing = (verdicts: readonly PropertyVerdict[]) =>
    verdicts.length === 0 ? (['not exercised'] as const) : verdicts;
  const refused = (findings: readonly { readonly level: string }[]) => findings.some(({ level }) => level === 'MUST');
  const lint = (good: boolean): PropertyVerdict => (good ? 'held' : 'violated');
  const again = ({ corpus }: CampaignResult) => corpus.map(({ failure }) => lint(failure === null));
  switch (report.kind) {
    case 'main': {
      const { lint: documents, campaign, mutants } = report.result;
      return [
        ...orNothing(documents.map((each) => lint(refused(each.findings) === (each.expected === 'refused')))),
        ...again(campaign),
        ...orNothing(required(campaign.properties)),
        ...orNothing(mutants.map(mutant)),
      ];
    }
    case 'campaign':
      return [...again(report.result), ...orNothing(required(report.result.properties))];
    case 'lint':
      return [lint(!refused(report.result.findings))];
    case 'mutations': {
      const kills = report.result.rows.flatMap((row) => row.kills);
      return orNothing(kills.filter(({ acceptedDifference }) => acceptedDifference === null).map(kill));
    }
    case 'trace':
      return orNothing(
        required([...report.result.composites.flatMap((each) => each.properties), ...report.result.others.verdicts]),
      );
    case 'replay': {
      const { verdict, alsoViolated } = report.result;
      if (verdict === 'DIVERGED') return ['not judged'];
      return [verdict === 'STILL FAILS' || alsoViolated.length > 0 ? 'violated' : 'held'];
    }
    case 'verification': {
      const { properties, bounded } = report.result;
      return [...orNothing(required(properties)), bounded === null ? 'held' : 'not judged'];
    }
    case 'conformance': {
      const { clauses, cases, level } = report.result;
      const counting = ['MUST', ...(level === 'MUST' ? [] : ['SHOULD']), ...(level === 'MAY' ? ['MAY'] : [])];
      const said = { passed: 'held', failed: 'violated', 'could not run': 'not judged' } as const;
      const of = ({ verdict }: CheckVerdict) => (verdict === 'not applicable' ? [] : [said[verdict]]);
      const bound = (clause: string) =>
        counting.includes(clauses.find((each) => each.clause === clause)?.level ?? 'MUST');
      const countsCase = ({ verdict, violated, failed }: CaseResult) =>
        verdict.verdict !== 'failed' || violated.length > 0 || failed.some(({ clause }) => bound(clause));
      const verdicts = [
        ...clauses.filter((each) => counting.includes(each.level)).flatMap(({ verdict }) => of(verdict)),
        ...cases.filter(countsCase).flatMap(({ verdict }) => of(verdict)),
      ];
      const { random } = report.result;
      if (random === null) return orNothing(verdicts);
      const open = random.stuck !== null || random.runs < random.requested;
      return [...verdicts, random.found.length > 0 ? 'violated' : open ? 'not judged' : 'held'];
    }
  }
}

function mutant({ outcome, failure, property, atMost, cleanWithoutMutation }: MutantResult): PropertyVerdict {
  if (outcome === 'survived') return 'violated';
  if (outcome === 'not exercised') return 'not exercised';
  if (failure === null) return 'not judged';
  return failure.property === property && failure.steps <= atMost && cleanWithoutMutation ? 'held' : 'violated';
}

function kill({ outcome, failure, cases, cleanWithoutMutation }: KillResult): PropertyVerdict {
  if (outcome === 'survived') return 'violated';
  if (outcome === 'not exercised') return 'not exercised';
  if (!cleanWithoutMutation) return 'violated';
  return failure === null && cases.length === 0 ? 'not judged' : 'held';
}

/** Whoever could not be judged has a code of its own, by whose fault it is. */
function stuckCode(report: AnyReport): number | undefined {
  const faults =
    report.kind === 'conformance'
      ? report.result.cases.flatMap(({ verdict }) => (verdict.verdict === 'could not run' ? [verdict.fault] : []))
      : [];
  if (report.kind === 'conformance' && report.result.random?.stuck) faults.push(report.result.random.stuck.fault);
  if (faults.includes('harness')) return 70;
  return faults.some((fault) => fault !== 'limit') ? 3 : undefined;
}

function textOf(report: AnyReport): string {
  switch (report.kind) {
    case 'main':
      return mainText(report.result, NO_COLOURS);
    case 'campaign':
      return campaignText(report.result, NO_COLOURS);
    case 'lint':
      return lintText(report.result, NO_COLOURS);
    case 'mutations':
      return mutationTableText(report.result, NO_COLOURS);
    case 'trace':
      return traceText(report.result, NO_COLOURS);
    case 'replay':
      return replayText(report.result, NO_COLOURS, true);
    case 'verification':
      return verificationText(report.result, NO_COLOURS);
    case 'conformance':
      return conformanceText(report.result, NO_COLOURS);
  }
}

describe('every format', () => {
  test.prop([anyReport], { numRuns: byLevel({ run: 80, full: 1_000 }) })(
    'says the same, and it is what the verdicts say',
    (report) => {
      const verdicts = verdictsOf(report);
      const violated = verdicts.includes('violated');
      const open = verdicts.some((verdict) => verdict === 'not exercised' || verdict === 'not judged');
      const conclusion = violated ? 'violated' : open ? 'inconclusive' : 'held';

      expect(exitCode(report)).toBe(violated ? 1 : (stuckCode(report) ?? (open ? 2 : 0)));
      expect(JSON.parse(resultJson(report.kind, report.result))).toMatchObject({ kind: report.kind, conclusion });
      const { failures, errors } = parseXml(junit(record(report))).attributes;
      expect([failures !== '0', errors !== '0']).toEqual([violated, open]);
      const text = textOf(report);
      if (report.kind === 'lint') expect(text.includes(': refused (')).toBe(violated);
      else if (report.kind === 'replay')
        expect(/^STILL FAILS |^ {2}also {6}.* violated by the same schedule$/m.test(text)).toBe(violated);
      else expect(text.split('\n').some((line) => line.startsWith(`${conclusion}: `))).toBe(true);
    },
  );

  test.prop([anyReport])('keeps control characters and half characters from the terminal', (report) => {
    expect(textOf(report).replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cs}\u2028\u2029\u202a-\u202e]/u);
  });

  test.prop([anyReport], { numRuns: runsOf(100) })(
    'reads a result and leaves it alone, and gives the same bytes again',
    (report) => {
      const before = structuredClone(report);
      const all = () => [textOf(report), resultJson(report.kind, report.result), junit(record(report))];
      expect(all()).toEqual(all());
      expect(report).toEqual(before);
    },
  );
});
