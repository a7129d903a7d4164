/**
 * `npm run -s generate -- history FILE 'reply-lost at charge.do#1'` runs the effects file FILE under these faults, one for each argument, and prints the
 * recorded history with the rules that it violates. The output has the form of the fixtures in `histories/`. A run without faults comes first, since a run
 * with faults builds on it.
 */
import '../../package/parts.ts';
import { dirname, resolve } from 'node:path';
import { faultNameSchema } from '../../conformance/harness/search/faults.ts';
import { check } from '../../extras/effects/check/check.ts';
import { caseId } from '../../extras/effects/check/rules/index.ts';
import { driverFor } from '../../extras/effects/drivers/index.ts';
import type { RunContext } from '../../extras/effects/drivers/run-context.ts';
import { specFrom } from '../../extras/effects/library/test-effects.ts';
import { whyNotContained } from '../../extras/effects/sandbox/network.ts';
import { ScheduleRunner } from '../../extras/effects/search/runner.ts';

const [path = '', ...faults] = process.argv.slice(2);
const schedule = faults.map((text) => {
  const [fault, at = ''] = text.split(/ at (.*)/s);
  return { fault: faultNameSchema.parse(fault), at };
});
const spec = await specFrom(path, { yesSandbox: true });
let stored = '';

/** Returns the usual driver, changed so that it also keeps the history of its run in `stored`, with secrets scrubbed. */
function open(context: RunContext) {
  const driver = driverFor(context);
  const run = driver.run.bind(driver);
  driver.run = async () => {
    const recording = await run();
    const history = context.history(recording);
    const violates = [...new Set(check(spec, history).violations.map(({ rule, name }) => caseId(rule, name)))];
    stored = context.scrubbed(JSON.stringify({ faults, violates, file: spec.written, history }, null, 2));
    return recording;
  };
  return driver;
}

const player = new ScheduleRunner({
  spec,
  here: resolve(dirname(path)),
  isContained: whyNotContained() === null,
  open,
});
const root = await player.play([], undefined);
if (schedule.length > 0) await player.play(schedule, root);
await player.close();
process.stdout.write(`${stored}\n`);
