/** A failing check is a failure in every format, and what could not be judged, or never ended, is never a pass. */

import { test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { isWarning } from '../../../properties/results/remarks/index.ts';
import type { Conclusion } from '../../../reports/checks.ts';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { formatted, RUN_FORMATS, type RunFormat } from '../../../reports/formats/index.ts';
import { remarksOfRun } from '../../../reports/run/about.ts';
import type { RunRecord, RunTimings } from '../../../reports/run/record.ts';
import { ASSETS } from '../html/assets.ts';
import { anyEnvelope, anyRun } from './any-run.ts';
import { readCommands, readCtrf, readJunit, readSarif, tokensOf } from './readers.ts';

const means = {
  paint: NO_COLOURS,
  clauseText: (id: string) => `what ${id} says`,
  clausesOf: () => [],
  meaningOf: () => undefined,
  pageAssets: () => ASSETS,
};
const as = (format: RunFormat, run: RunRecord, envelope: RunTimings | null = null) =>
  formatted(format, run, envelope, means);

/** Written down again here, from what a gate needs and not from the code, so that one mistake does not fit all formats. */
function expected({ checks, end }: RunRecord): Conclusion {
  const required = checks.filter((check) => check.required).map(({ verdict }) => verdict);
  if (required.includes('violated') || end?.conclusion === 'violated') return 'violated';
  const isWhole = end !== null && end.conclusion === 'held' && end.exitCode === 0;
  return isWhole && required.length > 0 && required.every((verdict) => verdict === 'held') ? 'held' : 'inconclusive';
}

describe('every format of a run', () => {
  test.prop([anyRun, anyEnvelope], { numRuns: 200 })('says the same, and it is what the run says', (run, envelope) => {
    const conclusion = expected(run);
    /** A clause that is kept only sums up cases that have passed. */
    const passed = run.checks.filter(({ suite, verdict }) => verdict === 'held' && suite !== 'clauses').length;

    const lines = as('text', run, envelope).split('\n');
    expect(lines.findLast((line) => /^\S/.test(line))).toMatch(new RegExp(`^${conclusion}: `));
    expect(Number(/(\d+) passed/.exec(lines.at(-1) ?? '')?.[1] ?? 0)).toBe(passed);
    expect(JSON.parse(as('json', run, envelope))).toMatchObject({ conclusion });
    expect(readJunit(as('junit', run))).toMatchObject({ conclusion, passed });
    expect(readCtrf(as('ctrf', run, envelope))).toMatchObject({ conclusion, passed });
    expect(readSarif(as('sarif', run))).toBe(conclusion);

    const [heading] = tokensOf(as('markdown', run, envelope));
    expect(heading?.raw).toMatch(new RegExp(`^### composite-finality ${run.header.kind}: ${conclusion}: `));
    const commands = readCommands(as('annotations', run));
    const verdicts = commands.filter(({ kind }) => kind !== 'warning').map(({ kind }) => kind);
    expect(new Set(verdicts)).toEqual(new Set([conclusion === 'held' ? 'notice' : 'error']));
    expect(commands.length - verdicts.length).toBe(Math.min(remarksOfRun(run).filter(isWarning).length, 9));
    const status = as('implementation-status', run).replaceAll(/\n {6}(?=\S)/g, ' ');
    expect(status.match(/^ {3}\* {2}Result: (\w+)/m)?.[1]).toBe(conclusion);
  });

  test.prop([anyRun], { numRuns: 50 })('gives the same bytes again, and leaves the run alone', (run) => {
    const before = structuredClone(run);
    for (const format of RUN_FORMATS) expect(as(format, run)).toBe(as(format, run));
    expect(run).toEqual(before);
  });
});
