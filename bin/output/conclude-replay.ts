/** The end of every replay: the whole trace if it was asked for, else the verdict like any other. */
import type { Draft } from '../../model/composite/draft.ts';
import type { Observation } from '../../model/observation.ts';
import type { ReplayResult } from '../../properties/results/result.ts';
import { replayText } from '../../reports/index.ts';
import { exitCode } from '../../runs/exit-code.ts';
import { filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import { headerOf, OpenRun, type RunPlace } from '../../runs/store/open-run.ts';
import { traceLines } from '../../sims/run/trace-lines.ts';
import { conclude, type Output } from './conclude.ts';
import { paint, print } from './terminal.ts';

export interface ReplayOutput extends Output, RunPlace {
  readonly draft?: string;
  readonly full?: boolean;
  readonly trace?: boolean;
}

export function concludeReplay(
  path: string,
  draft: Pick<Draft, 'name' | 'written'>,
  trace: readonly Observation[],
  result: ReplayResult,
  output: ReplayOutput,
): number {
  const report = { kind: 'replay', result } as const;
  if (output.trace === true) {
    print(traceLines(draft, trace).join('\n'));
    return exitCode(report);
  }
  const run = new OpenRun(
    headerOf('replay', [path, ...filesOfOptions(output)], { failure: result.id, draft: draft.name }),
    output,
  );
  return conclude(run, report, () => replayText(result, paint(), output.full === true), output);
}
