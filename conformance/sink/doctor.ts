/**
 * Implements `finality doctor` for a sink, the quick check that a user runs before the suite. It takes one composite from the prepare to its effect,
 * and stops at the first step without which it cannot go on.
 *
 * Each call of `note(name, isRight, message, fix)` prints one line for the user. The fix is printed only if the step is wrong. The step `sight` says how
 * effects are observed, and `claims` are the capabilities that the sink declares. `checkInitializeResponse` prints the steps that check the response to `initialize`.
 */

import { checkInitializeResponse, type RecordCheckupStep } from '../harness/runner/doctor.ts';
import { KNOWN_CAPABILITIES } from '../kit/contract/sink-methods.ts';
import { CAPABILITY_CASES } from './cases/capabilities.ts';
import { whyNeedsAreNotMet } from './cases/steps/needs.ts';
import { runSinkCase } from './cases/steps/sink-case.ts';
import { decisionOrErrorOf, reasonCodeOfResponse, TestContext } from './cases/test-context.ts';
import type { Trial } from './trial.ts';

/** Runs the cases that try the declared capabilities. It prints each failure of the case itself, or one line if the case has none. */
async function checkCapabilities(trial: Trial, note: RecordCheckupStep): Promise<void> {
  for (const testCase of CAPABILITY_CASES.filter(({ id }) => HARMLESS_CASES.includes(id))) {
    if (whyNeedsAreNotMet(trial, testCase.needs) !== null) continue;
    const before = trial.failures.length;
    await runSinkCase(testCase, trial);
    const broken = trial.failures.slice(before).filter(({ byMonitor }) => byMonitor !== true);
    for (const { saw: message } of broken) note('claim', false, message, testCase.hint);
    if (broken.length === 0) note('claims', true, testCase.title);
  }
}

/** The two cases that the doctor runs. They were chosen because they neither kill nor stop the sink. */
const HARMLESS_CASES = ['claims-are-honoured', 'the-clock-is-driven'];

export async function sinkDoctor(trial: Trial, note: RecordCheckupStep): Promise<void> {
  const { sink, sinkId, capabilities } = await trial.start();
  note('initialize', true, `${sink.name} ${sink.version}, sinkId ${sinkId}`);
  checkInitializeResponse(note, trial.incarnations, KNOWN_CAPABILITIES);
  if (!capabilities.prepare) {
    note('prepare', true, 'it declares that it cannot prepare: the strict profile is refused to it');
    return;
  }
  note(
    'time',
    true,
    trial.hasVirtualClock
      ? 'driven: virtualClock is claimed'
      : 'real: without virtualClock the suite waits for its timers, a minute or more',
  );
  note(
    'sight',
    trial.effectSourceName !== null,
    trial.effectSourceName === null ? 'its effects cannot be seen' : `effects are seen by ${trial.effectSourceName}`,
    'call world.reserve, world.post and world.release and claim world; or give a --probe; or answer sink.effects',
  );
  if (trial.effectSourceName === null) return;
  const context = new TestContext(trial);
  const child = context.issueChild();
  await trial.driver.stage(child);
  note('sink.stage', true, 'answered');
  const prepared = await trial.driver.prepare(child);
  note(
    'sink.prepare',
    decisionOrErrorOf(prepared) === 'PREPARED',
    `it answers ${decisionOrErrorOf(prepared)}${prepared.kind === 'answered' && prepared.result.reasonCode !== undefined ? ` ${prepared.result.reasonCode}` : ''}`,
    // EF-023 says that the sink computes another digest for the act. EF-040 says that it finds the handle invalid.
    reasonCodeOfResponse(prepared) === 'EF-023'
      ? `its digest is ${child.handle.actDigest}: "sha256:" and the hex of SHA-256 over the RFC 8785 JSON of ${JSON.stringify(child.act)}`
      : 'a good handle must be PREPARED: EF-040 is its signature (over the RFC 8785 JSON of the handle without signature) or what it binds; see docs/adapter.md',
  );
  if (decisionOrErrorOf(prepared) !== 'PREPARED') return;
  const isReserved = capabilities.reservesAt === 'sink' || context.isReserved(child);
  note(
    'reservation',
    isReserved,
    isReserved ? 'it stands' : 'nothing is reserved at the provider',
    capabilities.world === true
      ? 'call world.reserve before you answer PREPARED, or declare reservesAt sink'
      : `it must be there within the settle time, as ${trial.effectSourceName} sees it, or declare reservesAt sink`,
  );
  trial.driver.decide(child, 'COMMIT');
  const answer = decisionOrErrorOf(await trial.driver.commit(child));
  // `settle` lets time pass until the sink has no work left for the child, since a sink may post after its response.
  if (answer !== 'EFFECTUATED') await context.settle(child);
  const postsLater = answer !== 'EFFECTUATED' && (await trial.driver.status(child)).state === 'EFFECTUATED';
  note(
    'sink.commit',
    answer === 'EFFECTUATED' || postsLater,
    `it answers ${answer}${postsLater ? ', and posts later' : ''}`,
    'read the log when you are told to commit; it holds COMMIT: post, and answer EFFECTUATED, or POSTING until then',
  );
  const [effect] = context.effects(child);
  note(
    'effect',
    effect !== undefined,
    effect === undefined ? 'there is none at the provider' : 'it is there, once',
    'post with world.post: a receipt is no effect',
  );
  if (effect !== undefined)
    note(
      'digest of the effect',
      effect.actDigest === child.handle.actDigest,
      effect.actDigest,
      'send the complete staged act with world.post',
    );
  await checkCapabilities(trial, note);
  const { state } = await trial.driver.status(child);
  note('sink.status', state === 'EFFECTUATED', `it is ${state}`, 'after the effect the status is EFFECTUATED');
  const ended = await trial.incarnations.shutdown();
  note('shutdown', ended !== undefined, ended ?? 'it did not end in two seconds', 'answer shutdown, then exit');
}
