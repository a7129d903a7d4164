/** `finality sim FILE --trace K`: one run of a campaign as a trace, to read, to keep, or to give to `finality check`. */

import { scenarioOf } from '../../sims/run/campaign.ts';
import { SeededChoices } from '../../sims/run/choices.ts';
import { runTape } from '../../sims/run/run.ts';
import { traceLines } from '../../sims/run/trace-lines.ts';
import { integerFrom } from './documents.ts';
import { draftOf, type SubjectOptions, subjectFrom } from './subject.ts';

/** The same file, draft, faults, seed and run give the same bytes on every machine. */
export function traceOfRun(
  file: string,
  options: SubjectOptions & { readonly seed: string; readonly trace: string },
): readonly string[] {
  const run = integerFrom('--trace', options.trace, 0, 999_999_999);
  const { system, act, scenarios } = subjectFrom(file, options);
  const scenario = scenarioOf({ scenarios }, run);
  const choices = new SeededChoices(`${options.seed}/${run}`);
  const simulation = system.simulation(act, scenario);
  simulation.run(choices);
  const { trace } = runTape(system, act, scenario, choices.tape(simulation.sites));
  return traceLines(draftOf(system), trace);
}
