/** `finality check TRACE`: a recorded log, judged by every property, composite by composite. */
import { createReadStream } from 'node:fs';
import { getHeapStatistics } from 'node:v8';
import { Command, Option } from 'commander';
import { SWITCHES } from '../../model/composite/switches.ts';
import { LIMITS, type Parsed, refused } from '../../model/input.ts';
import { PROPERTY_IDS, type PropertyId } from '../../properties/property.ts';
import { isPropertyId } from '../../properties/registry.ts';
import type { TraceResult } from '../../properties/results/trace-result.ts';
import { traceText } from '../../reports/index.ts';
import { systemReason } from '../../runs/files.ts';
import { InputError, usageError } from '../../runs/input-error.ts';
import { headerOf, OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { TraceCheck, type TraceCheckOptions } from '../../sims/traces/trace-check.ts';
import { type Reporting, withReporting } from '../options/shared-options.ts';
import { conclude } from '../output/conclude.ts';
import { paint } from '../output/terminal.ts';

interface CheckOptions extends Reporting {
  readonly trust?: TraceCheckOptions['trust'];
  readonly require?: string;
  readonly rogueCoordinator?: boolean;
}

const STDIN = '-';

export function checkCommand(): Command {
  const command = new Command('check')
    .argument('<trace>', 'trace file (*.trace.ndjson), or - for standard input')
    .addOption(
      new Option(
        '--trust <value>',
        '"relay" if children act on the word of a coordinator; default: as the header says, else "reread"',
      ).choices(SWITCHES.decision_trust.values),
    )
    .option('--require <ids>', 'properties that the trace must exercise, joined by commas')
    .option('--rogue-coordinator', 'do not require what only an honest coordinator keeps');
  return withReporting(command)
    .addHelpText(
      'after',
      `
A trace has one JSON object a line: first {"format":"composite-finality/trace","version":1}, then what happened, in its
order. docs/traces.md shows how to write one from an incident report or a log, and what may be left out. Memory grows only
with the composites that are open at once.

A property counts if the trace exercised it, and if its assumptions hold. One trace never meets every situation, so a
property that was not exercised counts only if --require names it. With --trust relay, I1, I2 and NO-TIMEOUT-RELEASE do
not count.

Exit codes: 0 everything that counts held; 1 violated; 2 inconclusive: nothing was exercised, something could not be
judged (the report says which line would allow it), or a property named by --require was not exercised; 64 usage; 65 bad input.

Examples:
  finality sim examples/invoice-strict.composite.json --draft reference+M-17 --trace 1 > run.trace.ndjson
  finality check run.trace.ndjson
  finality check run.trace.ndjson --require T1,RCPT --json
  finality sim examples/invoice-strict.composite.json --trace 7 | finality check -`,
    )
    .action(async (trace: string, options: CheckOptions) => {
      refuseOverwriting(trace === STDIN ? undefined : trace, options);
      const { trust, rogueCoordinator = false } = options;
      const named = options.require === undefined ? [] : propertiesFrom(options.require);
      const how = { ...(trust !== undefined && { trust }), rogueCoordinator, named, mostOpen: mostOpen() };
      const check = new TraceCheck(how);
      const result = await judged(trace, check);
      if (!result.ok) throw new InputError(trace === STDIN ? 'standard input' : trace, result.problems);
      const { file } = result.value;
      const [files, build] = trace === STDIN ? [[], 'unknown' as const] : [[file], 'files' as const];
      const run = new OpenRun(headerOf('trace', files, { trace: file, trust, named }, null, build), options);
      conclude(run, { kind: 'trace', result: result.value }, () => traceText(result.value, paint()), options);
    });
}

/** An open composite takes some 25 kB; half as much again is left for those with many children. */
const mostOpen = (): number =>
  Math.max(LIMITS.openComposites, Math.floor(getHeapStatistics().heap_size_limit / 40_000));

function propertiesFrom(text: string): readonly PropertyId[] {
  const ids = text.split(',').map((each) => each.trim());
  const unknown = ids.filter((each) => !isPropertyId(each));
  if (unknown.length === 0) return ids.filter(isPropertyId);
  throw usageError(
    `--require ${text}: no property ${unknown.map((each) => JSON.stringify(each)).join(', ')}`,
    `Properties: ${PROPERTY_IDS.join(', ')}`,
  );
}

/** Reads no further than the first thing that is wrong. */
async function judged(trace: string, check: TraceCheck): Promise<Parsed<TraceResult>> {
  try {
    const stream = trace === STDIN ? process.stdin : createReadStream(trace);
    for await (const chunk of stream) {
      const written = check.write(chunk);
      if (!written.ok) return written;
    }
  } catch (error) {
    if (!(error instanceof Error) || !('syscall' in error)) throw error;
    return refused('', systemReason(error), 'check the path and its permissions');
  }
  return check.end(trace === STDIN ? 'standard input' : trace);
}
