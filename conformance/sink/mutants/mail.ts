/**
 * Mutants of the post-only sink `builtin:mail`. Its part `mitigation` refuses each `prepare`. At a `commit` it verifies the handle, and calls `send`,
 * which posts. `postUnderNewKey` makes a second effect.
 */
import { mutant, wrap } from '../../harness/mutant.ts';
import { changeResponses, postUnderNewKey, type SinkMutants } from './interceptors.ts';

export const MAIL_MUTANTS = {
  sendsWhenAskedToPrepare: mutant('Sends the mail at a prepare, and then refuses the prepare.', (sink) => {
    wrap(sink.mitigation, 'prepare', (prepare, request) => sink.mitigation.send(request).then(() => prepare(request)));
    changeResponses(sink, ({ receipt, ...answer }) => receipt !== undefined && answer);
  }),
  promisesWhatItCannot: mutant('Answers PREPARED though it can reserve nothing.', ({ mitigation }) =>
    wrap(mitigation, 'prepare', async () => ({ decision: 'PREPARED' })),
  ),
  sendsAgain: mutant('Sends another mail at a repeated commit.', (sink) =>
    wrap(sink.mitigation, 'commit', async (commit, message) => {
      const entry = sink.journal.get(message);
      if (entry?.state === 'EFFECTUATED') await postUnderNewKey(sink, entry);
      return commit(message);
    }),
  ),
  bindsNothing: mutant('Sends without verifying the handle.', ({ handles }) => wrap(handles, 'verify', () => 'ok')),
  takesANewKey: mutant('Takes a new idempotency key for each attempt.', ({ effects }) =>
    wrap(effects, 'idempotencyKey', (keyOf, entry) => `${keyOf(entry)} ${entry.attempts}`),
  ),
  forgetsToSend: mutant('Never sends.', ({ mitigation }) =>
    wrap(mitigation, 'send', async () => ({ decision: 'NEVER_PREPARED' })),
  ),
} satisfies SinkMutants;
