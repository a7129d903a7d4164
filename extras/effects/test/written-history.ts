/** Makes the history of one customer, `o`, from a few words. */
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent, CallOutcome, EffectState } from '../../../conformance/harness/events/events.ts';
import type { ClientOperation, RunHistory } from '../../../extras/effects/history/history.ts';

const CALL = {
  type: 'call',
  subject: 'o',
  key: null,
  incarnation: 1,
  fault: null,
  isReplay: false,
  reply: '',
} as const;

/** In "pay ok, undo ok" the actions follow each other, and in "pay ok + undo ok" they overlap. `provided` has the states of each effect. */
export function historyOf(
  spec: Spec,
  actions: string,
  provided: Readonly<Record<string, readonly EffectState[]>> = {},
): RunHistory {
  const operations = actions.split(', ').flatMap((concurrent, time) =>
    concurrent.split(' + ').map((words) => {
      const [name = '', outcome] = words.split(' ');
      const claims = Object.fromEntries(spec.actions.find((action) => action.name === name)?.claims ?? []);
      return {
        name,
        verb: 'do',
        order: 'o',
        claims,
        outcome: outcome as CallOutcome,
        began: time,
        ended: time + 0.5,
      } satisfies ClientOperation;
    }),
  );
  const requests = operations.map(
    ({ name, outcome, began, ended }): CallEvent => ({
      ...CALL,
      ...{
        from: 'client',
        to: 'program',
        label: name,
        effect: name,
        verb: 'do',
        outcome,
        changes: [],
        at: began,
        endedAt: ended,
      },
    }),
  );
  const calls = Object.entries(provided).flatMap(([effect, states]) =>
    states.map(
      (to): CallEvent => ({
        ...CALL,
        ...{ from: 'program', to: 'bank', label: to, effect, verb: 'do', outcome: 'ok' },
        changes: [{ effect, subject: 'o', id: '1', to }],
      }),
    ),
  );
  return {
    events: [...requests, ...calls],
    orders: [{ name: 'o', effects: [...spec.effects, ...spec.books].map(({ name }) => name), isAmbiguous: false }],
    operations,
    snapshots: [{ moment: 'end', eventCount: requests.length + calls.length, records: [], invariants: [] }],
    asides: [],
    isFaultless: false,
    clientFault: null,
    hasClockJumped: false,
    hasRecovered: false,
    hasPreparedTransaction: false,
  };
}
