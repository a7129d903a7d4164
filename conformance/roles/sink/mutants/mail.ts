/** Mutants of the sink that cannot prepare. */
import { type Mutants, mutant, wrap } from '../../../mutant.ts';
import type { MailSink } from '../reference/mail-sink.ts';

const newKeyEachTime = (sink: MailSink): void =>
  wrap(sink, 'idempotencyKey', (keyOf, message) => {
    const attempt = Number(sink.host.disk.get('attempts') ?? 0);
    sink.host.disk.set('attempts', attempt + 1);
    return `${keyOf(message)} ${attempt}`;
  });

export const MAIL_MUTANTS = {
  sendsWhenAskedToPrepare: mutant('Sends the mail at a prepare, and then refuses the prepare.', (sink) =>
    wrap(sink, 'prepare', (prepare, request) => sink.send(request).then(() => prepare(request))),
  ),
  promisesWhatItCannot: mutant('Answers PREPARED though it can reserve nothing.', (sink) =>
    wrap(sink, 'prepare', async () => ({ decision: 'PREPARED' })),
  ),
  sendsAgain: mutant('Sends another mail at a repeated commit.', (sink) => {
    newKeyEachTime(sink);
    wrap(sink, 'commit', (commit, message) =>
      sink.state(message) === 'EFFECTUATED' ? sink.send(message) : commit(message),
    );
  }),
  bindsNothing: mutant('Sends without verifying the handle.', (sink) => wrap(sink, 'verify', () => 'ok')),
  takesANewKey: mutant('Takes a new idempotency key for each attempt.', newKeyEachTime),
  forgetsToSend: mutant('Never sends.', (sink) => wrap(sink, 'send', async () => ({ decision: 'NEVER_PREPARED' }))),
} satisfies Mutants<MailSink>;
