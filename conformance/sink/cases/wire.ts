/**
 * Cases about the framing of newline-delimited JSON-RPC: lines that arrive in pieces, as from a busy pipe, and invalid lines. They apply only to a
 * sink on stdio, whose `incarnations.lines` controls the raw lines that it gets.
 */

import type { Act } from '../../harness/simulated/acts.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { named, stopUnless } from './steps/flow.ts';
import { is, must, send } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';

/** An act with characters of two, three and four bytes in UTF-8. */
const MULTIBYTE_ACT: Act = {
  operation: 'pay',
  parameters: { amount: '12.50', currency: 'EUR', note: 'Caf\u00e9 \u20ac \u{1f9fe}' },
  destination: { account: 'DE-1', name: 'M\u00fcller & S\u00f6hne' },
};

const INVALID_LINES = ['this is no message', '{"jsonrpc": "2.0", "id": 1, "method": '];

/** The sink must still respond, and promise for a good handle. If it does not, the case ends. `after` begins the message. */
function mustStillPromise(after: string): CaseStep {
  return async (runner) => {
    try {
      await runner.run([send.stage, must.promiseOnPrepare('CONTRACT-WIRE', `${after} a good handle gets {answer}`)]);
      await runner.run(stopUnless({ answer: 'PREPARED' }));
    } catch (error) {
      if (!(error instanceof CouldNotRun) || error.fault === 'harness') throw error;
      runner.check('CONTRACT-WIRE', false, `${after} it does not go on: ${error.message}`);
      runner.hasStopped = true;
    }
  };
}

export const WIRE_CASES: readonly SinkCase[] = [
  {
    id: 'lines-in-pieces',
    title: 'every line arrives in pieces that are cut inside characters, from staging to the effect',
    clauses: ['CONTRACT-WIRE'],
    hint: 'split the bytes into lines first, and decode whole lines: a chunk may end inside a character',
    needs: ['lines'],
    given: [is.issued({ acts: [MULTIBYTE_ACT] }), ({ trial }) => trial.incarnations.lines?.arriveInPieces()],
    steps: [mustStillPromise('where lines arrive in pieces'), send.decision('COMMIT'), must.post('CEF-TIM-02')],
  },
  {
    id: 'lines-that-are-no-message',
    title: 'between two composites it is sent lines that are no message',
    clauses: ['CONTRACT-WIRE'],
    hint: 'answer a line that you cannot read with an error, or ignore it, and read on',
    needs: ['lines'],
    given: [
      is.promised(),
      INVALID_LINES.map(
        (line) =>
          ({ trial }) =>
            trial.incarnations.lines?.sayNoMessage(line),
      ),
    ],
    steps: named('next', is.issued(), mustStillPromise('after a line that is no message')),
    ends: [send.decision('COMMIT'), must.post('CEF-TIM-02')],
  },
];
