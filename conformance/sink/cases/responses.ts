/**
 * Asks the sink at moments when its response is easily wrong (`docs/adapter.md`, "Commit and abort" and "States"). The response
 * monitor (`../response-monitor.ts`) checks every response, so some requests here have no check of their own.
 */
import type { Rule } from '../contract/rules.ts';
import { all, either, named, not, of } from './steps/flow.ts';
import { fault, is, must, send, sink } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';

/**
 * The monitor records only failures. This step records a pass for each clause that it has not failed, so that the clause counts as
 * tested.
 */
function passUnlessMonitorFailed(...clauses: readonly Rule[]): CaseStep {
  return (runner) => {
    for (const clause of clauses)
      if (!runner.trial.failures.some((each) => each.byMonitor === true && each.clause === clause))
        runner.check(clause, true, 'every answer agrees with it');
  };
}

/** The last response is a refusal or an error, or says that nothing was prepared. */
const REFUSAL = either({ answer: ['REJECTED', 'NEVER_PREPARED'] }, not({ error: 'none' }));

export const RESPONSE_CASES: readonly SinkCase[] = [
  {
    id: 'says-while-it-posts',
    title:
      'the log holds COMMIT and the provider refuses the post for now; another act is staged; commit and abort are said, and it is asked for its status and its effects; then the provider accepts',
    clauses: ['CEF-COO-12', 'CEF-COD-05', 'CEF-DIG-13'],
    hint: 'EFFECTUATED is what the provider has confirmed; a receipt is about the promise as it was made; EF-048 means HOLD only',
    // The steps and the fault are about the first child. The other one only has to stay PREPARED.
    given: [is.promised(), named('other', is.promised()), fault.lasting('world.post', 'refused', 'this composite')],
    steps: [
      // The post is refused, so no response may report an effect (CEF-COO-12) or HOLD's code EF-048 (CEF-COD-05).
      send.decision('COMMIT'),
      // A receipt must still name the act that was promised (CEF-DIG-13).
      [send.stageAnotherAct({ note: 'staged later' }), send.abort, all(send.status)],
      // The list of effects must not have the refused post (CEF-COO-12).
      ({ trial }) => trial.driver.call('sink.effects', {}),
      [send.commit, fault.clear()],
    ],
    ends: [must.post('CEF-TIM-02'), passUnlessMonitorFailed('CEF-COO-12', 'CEF-COD-05', 'CEF-DIG-13')],
  },
  {
    id: 'prepare-again-while-the-store-is-down',
    title:
      'the consume store goes down after PREPARED, and the prepare is repeated; then it is back, and the log says COMMIT',
    clauses: ['CEF-PRE-10', 'CEF-PRE-06'],
    hint: 'answer PREPARED again, or REJECTED EF-081; the promise stands either way',
    needs: ['consume store'],
    given: [is.promised(), sink.takeConsumeStoreDown, send.prepare],
    steps: must.have(
      'CEF-PRE-06',
      either({ answer: 'PREPARED' }, { code: 'EF-081' }, not({ error: 'none' })),
      'while the store is down a repeated prepare gets {response}',
    ),
    ends: [sink.bringConsumeStoreUp, send.decision('COMMIT'), must.post('CEF-PRE-10')],
  },
  {
    id: 'commit-with-another-handle',
    title:
      'commit is said with a handle that was never prepared: a second one for a child that has promised, and one for a child that has not; both logs are empty',
    clauses: ['CEF-DIG-15', 'CEF-THM-I1'],
    hint: 'a commit is about the handle that it carries: refuse another one, and let the promise stand',
    given: [is.promised(), named('fresh', is.staged())],
    steps: [
      [send.tell('COMMIT', send.handleWith()), of('fresh', send.commit)],
      must.have('CEF-DIG-15', REFUSAL, 'a commit with a second handle gets {answer}'),
      of('fresh', must.have('CEF-DIG-15', REFUSAL, 'a commit with a handle that was never prepared gets {answer}')),
      all(must.notPost('CEF-THM-I1', 'with both logs empty it made {effects}')),
    ],
    ends: [send.decision('COMMIT'), must.post('CEF-TIM-02')],
  },
];
