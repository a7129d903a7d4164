/**
 * Implements `finality doctor party`: it initializes the program, and takes it through one short test with as many kinds of event as possible. It
 * checks the form of the responses, and only mentions whether they match the model.
 */

import { checkInitializeResponse, type RecordCheckupStep } from '../../../../conformance/harness/runner/doctor.ts';
import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import type { Stimulus } from '../stimulus.ts';
import type { TestedRole } from '../tested-role.ts';
import { unknownFieldNotes, verdictOnFields } from './fields.ts';
import type { PartyTrial } from './trial.ts';

/** Returns the shortest of the party's tests that have the most kinds of event, among the 500 shortest tests of the role. */
function sampleOf(tested: TestedRole, party: string): readonly Stimulus[] {
  const kindsIn = (stimuli: readonly Stimulus[]): number => new Set(stimuli.map(({ kind }) => kind)).size;
  const tests = tested.suite
    .shortest()
    .slice(0, 500)
    .map((path) => tested.testOf(path));
  const own = tests.filter((test) => test.party === party).map(({ stimuli }) => stimuli);
  return own.reduce((best, each) => (kindsIn(each) > kindsIn(best) ? each : best));
}

export async function runPartyDoctor(tested: TestedRole, trial: PartyTrial, note: RecordCheckupStep): Promise<void> {
  const { party } = await trial.start();
  note('initialize', true, `${party.name} ${party.version}`);
  checkInitializeResponse(note, trial.incarnations, ['callTimeoutMs']);
  for (const stimulus of sampleOf(tested, trial.party)) {
    /** The program has not started this timer or promise, so the test cannot go on. */
    if (trial.comparison.requestFor(stimulus) === undefined) break;
    await trial.take(stimulus);
    const unanswered = trial.failures.find(({ clause }) => clause === 'CONTRACT-ANSWERS');
    if (unanswered !== undefined) throw new CouldNotRun('target', unanswered.saw);
    const { subject, happened, differences = [] } = trial.steps.at(-1) ?? {};
    const outcome =
      differences.length === 0 ? 'it reacts as the model does' : "the response is well formed, but not yet the model's";
    note(`party.${stimulus.kind}`, true, `${subject} ${happened}: ${outcome}`);
  }
  const { unreported: hidden, unknown } = trial.comparison.state;
  const verdict = verdictOnFields(hidden, tested.readFields());
  const isReported = verdict.verdict === 'passed';
  note('state', isReported, 'why' in verdict ? verdict.why : 'it reports all that the properties read', null, true);
  for (const { text } of unknownFieldNotes(unknown)) note('state', true, `${text}; that is not compared`);
}
