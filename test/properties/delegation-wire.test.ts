/** Rules of `properties/delegation/wire/` that no named case of a mutant reaches: a history that keeps each, and one line that breaks it. */
import { expect, test } from 'vitest';
import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import type { Observation, ObservationBody } from '../../model/observation.ts';
import { CompositeJudge } from '../../properties/judge.ts';
import { monitorSettingsFor } from '../../properties/property.ts';
import { TESTED_PROPERTIES } from '../../properties/registry.ts';

const READ_ONLY = {
  type: 'task.delegated',
  taskClass: 'read_only',
  organization: 'o',
  hasSharedCoordinator: false,
} as const;
const FREED = { type: 'budget.released' } as const;
const CANCEL = { type: 'cancel.sent' } as const;
const ASKED = { type: 'compensation.requested', key: 1 } as const;
const seen = (state: string) => ({ type: 'status.seen', state, call: 'look' }) as const;
const REVERSED: ObservationBody = {
  type: 'effects.seen',
  effects: [{ reference: 'PO-1', standing: false, reversals: 1 }],
};
const answer = (outcome: 'answer' | 'error') =>
  ({ type: 'call.answered', call: 'question', outcome, stranger: true }) as const;

function violatedBy(side: 'delegator' | 'agent', bodies: readonly ObservationBody[]): readonly string[] {
  const judge = new CompositeJudge(TESTED_PROPERTIES[side], monitorSettingsFor(REFERENCE_SWITCHES, 'harness'));
  return bodies.flatMap((body, seq) =>
    judge.observe({ seq, at: seq, composite: 't', party: 'delegator', role: 'delegator', ...body } as Observation),
  );
}

test.each<[string, 'delegator' | 'agent', ObservationBody[], ObservationBody[]]>([
  ['GATE-HOLD', 'delegator', [READ_ONLY, CANCEL, FREED], [READ_ONLY, FREED]],
  ['GATE-HOLD', 'delegator', [READ_ONLY, CANCEL, FREED], [READ_ONLY, CANCEL, FREED, { type: 'budget.held' }]],
  ['GATE-SPARE', 'agent', [CANCEL, seen('completed'), REVERSED], [seen('completed'), REVERSED]],
  ['GATE-SPARE', 'agent', [ASKED, seen('working')], [ASKED, seen('canceled')]],
  ['GATE-CALLER', 'agent', [answer('error')], [answer('answer')]],
])('%s tells a right history of the %s from a wrong one', (id, side, right, wrong) => {
  expect(violatedBy(side, right)).toEqual([]);
  expect(violatedBy(side, wrong)).toEqual([id]);
});
