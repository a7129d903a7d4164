/** The machines that can be taken away do under `createActor` what the reference does in the engines. */

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type AnyStateMachine, createActor, createMachine } from 'xstate';
import { referenceChild } from '../../../model/composite/child.ts';
import { builtInFoldsOf, foldHolds } from '../../../model/composite/coordinator.ts';
import { referenceHead } from '../../../model/composite/coordinator-head.ts';
import { referenceLeg } from '../../../model/composite/coordinator-leg.ts';
import { referenceLog } from '../../../model/composite/decision-log.ts';
import { REFERENCE } from '../../../model/composite/draft.ts';
import { MACHINE_BUILDERS } from '../../../model/composite/machines.ts';
import { legEventOfMessage } from '../../../model/composite/received-events.ts';
import { delegatorMachine } from '../../../model/delegation/delegator-variants.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { ANY_TASK } from '../../../model/delegation/machines.ts';
import { stateKey } from '../../../model/machine/chart-states.ts';
import { branchesIn, handlersIn, statesWithPathsIn } from '../../../model/machine/redraw.ts';
import type { EventObject, RoleMachine } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { CHILD_STATES } from '../../../model/names.ts';
import { type CompositeMessage, childGroupsOfOrder } from '../../../model/outputs.ts';
import { child, coordinator, gate, log } from '../../../model/plain/index.ts';
import { chartWithoutUnreachableParts } from '../../../model/plain/pruned.ts';
import { byLevel } from '../../level.ts';
import { seedOr } from '../../search.ts';

const { rules } = REFERENCE;
const GATE = delegatorMachine(GATE_FAMILY.reference.rules, ANY_TASK);

/** What only a wrong party, a wrong log or a provider that voids reservations causes. */
const OF_FAULTS = /^(WRITE\.|.*\.replica|OPERATOR|IMPATIENT|TIMER\.provider)/;

function started(machine: AnyStateMachine, options: object) {
  const actor = createActor(machine, options).start();
  const send = (event: EventObject): readonly unknown[] => {
    const emitted: unknown[] = [];
    const listening = actor.on('*', (output) => emitted.push(output));
    actor.send(event);
    listening.unsubscribe();
    return emitted;
  };
  return { actor, send };
}

test.each<readonly [string, AnyStateMachine, RoleMachine, number]>([
  ['child', child, MACHINE_BUILDERS.child(rules), 30],
  ['log', log, MACHINE_BUILDERS.log(rules), 3],
  ['gate', gate, GATE, 100],
])('%s takes every event in every state as the reference does', (_, machine, role, least) => {
  const table = new MachineTable({ ...role, alphabet: role.alphabet.filter(({ type }) => !OF_FAULTS.test(type)) });
  expect(table.computeAllRows()).toBeGreaterThanOrEqual(least);
  expect(stateKey(createActor(machine).getSnapshot())).toBe(table.keys[0]);
  /** By the number of the state, in the order in which the table has found them. */
  const snapshots = [createActor(machine).getPersistedSnapshot()];
  const differences = table.keys.flatMap((_key, state) => {
    const snapshot = snapshots[state];
    return table.events.flatMap((event, number) => {
      const row = table.row(state, number);
      const { actor, send } = started(machine, { snapshot });
      const seen = JSON.stringify([send(event), stateKey(actor.getSnapshot())]);
      snapshots[table.next[row] as number] ??= actor.getPersistedSnapshot();
      return seen === JSON.stringify([table.outputs[row], table.keys[table.next[row] as number]])
        ? []
        : [table.rowName(row)];
    });
  });
  expect(differences.slice(0, 3)).toEqual([]);
});

describe('the coordinator', () => {
  const [head, leg] = [new MachineTable(MACHINE_BUILDERS.head(rules)), new MachineTable(MACHINE_BUILDERS.leg(rules))];
  const CHILDREN = ['a', 'b', 'optional'];

  /** Head and legs as tables, joined as `model/composite/coordinator.ts` describes it. */
  function reference() {
    const states = { head: 0, legs: CHILDREN.map(() => 0) };
    let outputs: unknown[] = [];
    const atLeg = (place: number, event: EventObject): void => {
      const row = leg.row(states.legs[place] as number, leg.event(event));
      states.legs[place] = leg.next[row] as number;
      outputs.push(...(leg.outputs[row] ?? []).map((output) => ({ ...output, child: CHILDREN[place] })));
    };
    const atHead = (event: EventObject): boolean => {
      const row = head.row(states.head, head.event(event));
      states.head = head.next[row] as number;
      for (const output of head.outputs[row] ?? []) {
        if (output.type !== 'tell') outputs.push(output);
        else
          for (const place of CHILDREN.keys())
            if (childGroupsOfOrder(output.order).includes(place < 2 ? 'preparing' : 'optional'))
              atLeg(place, { type: output.order });
      }
      return head.ignored[row] === 0;
    };
    const folds = (): boolean => {
      const tags = states.legs.map((state) => leg.tags[state] as ReadonlySet<string>);
      const legs = { preparing: tags.slice(0, 2), optional: tags.slice(2) };
      return builtInFoldsOf(rules).some((fold) => foldHolds(fold, legs) && atHead(fold.event));
    };
    const send = ({ child: from, ...event }: EventObject & { readonly child?: string }): readonly unknown[] => {
      outputs = [];
      if (from === undefined) atHead(event);
      else atLeg(CHILDREN.indexOf(from), legEventOfMessage(event as CompositeMessage));
      while (folds());
      return outputs;
    };
    return { send, head: () => head.keys[states.head] as string };
  }

  const MESSAGES: readonly CompositeMessage[] = [
    { type: 'VOTE', vote: 'PREPARED' },
    { type: 'VOTE', vote: 'REJECTED', code: 'ACT_REFUSED' },
    { type: 'PREPARE_FAILED', reason: 'LOG_UNREACHABLE' },
    ...CHILD_STATES.map((state): CompositeMessage => ({ type: 'REPORT', state })),
    ...([1, 2] as const).flatMap((attempt) =>
      (['EFFECTUATED', 'REJECTED'] as const).map(
        (outcome): CompositeMessage => ({ type: 'COMPENSATION', attempt, outcome }),
      ),
    ),
  ];
  const EVENTS = [
    ...head.events.filter(({ type }) => !/^(FOLD|ROGUE)/.test(type)),
    ...CHILDREN.flatMap((name) => MESSAGES.map((message) => ({ ...message, child: name }))),
  ];
  const START = { type: 'START', compositeHandle: 'current' };
  const COMMITTED = [START, ...['a', 'b'].map((name) => ({ ...MESSAGES[0], child: name })), { type: 'CAS.won' }];
  const SPLIT = [
    ...COMMITTED,
    { type: 'REPORT', state: 'EFFECTUATED', child: 'a' },
    { type: 'REPORT', state: 'CANNOT_POST', child: 'b' },
  ];

  test('does what head and legs do together, also when it is restored from its snapshot', async () => {
    const reached = new Set<string>();
    const events = fc.array(fc.constantFrom(...EVENTS), { minLength: 30, maxLength: 30 });
    await fc.assert(
      fc.property(fc.constantFrom<readonly object[]>([START], COMMITTED, SPLIT), events, (first, rest) => {
        const expected = reference();
        let plain = started(coordinator, { input: { children: ['a', 'b'], optional: ['optional'] } });
        for (const event of [...first, ...rest] as readonly EventObject[]) {
          if (event.type === 'CRASH')
            plain = started(coordinator, { snapshot: JSON.parse(JSON.stringify(plain.actor.getPersistedSnapshot())) });
          expect(plain.send(event)).toEqual(expected.send(event));
          const { value, context, status } = plain.actor.getSnapshot();
          const { legs: _, ...own } = context;
          expect(stateKey({ value, context: own, status })).toBe(expected.head());
          reached.add(typeof value === 'string' ? value : String(Object.keys(value)));
        }
      }),
      { seed: seedOr(1), numRuns: byLevel({ run: 70, full: 200 }) },
    );
    const ends = ['EFFECTUATED', 'ABORTED', 'SPLIT', 'CONTAINED', 'UNKNOWN', 'STALLED', 'IN_DOUBT', 'RECOVERING'];
    expect([...reached]).toEqual(expect.arrayContaining(ends));
  });

  test('needs its children', () => {
    const { error } = createActor(coordinator, { input: { children: ['a', 'a'] } }).getSnapshot();
    expect(String(error)).toContain('a coordinator needs its children, each once');
  });
});

test.each<readonly [string, AnyStateMachine, readonly string[]]>([
  ['coordinator', coordinator, ['DECLARING', 'GIVEN_UP', 'committed anyway', 'sent early', 'ROGUE']],
  ['child', child, ['timer releases', 'HOLD limit', 'posts again', 'OPERATOR', 'RESERVING', 'lose the reservation']],
  ['log', log, ['WRITE', 'replica']],
  ['gate', gate, ['frees it', 'writes it off', 'volatile', 'overwritten']],
])('%s has no branch and no guard of a mutation', (_, { config, implementations }, planted) => {
  const text = JSON.stringify([config, Object.keys(implementations.guards)]);
  expect(planted.filter((name) => text.includes(name))).toEqual([]);
});

test.each<readonly [string, RoleMachine]>([
  ['a mutant child', MACHINE_BUILDERS.child({ ...rules, decisionTrust: 'relay', providerAutovoid: 'at_time' })],
  ['the head', MACHINE_BUILDERS.head(rules)],
  ['the leg', MACHINE_BUILDERS.leg(rules)],
])('the pruned chart of %s, as JSON, has the transitions of the whole chart', (_, role) => {
  const machine = createMachine(JSON.parse(JSON.stringify(chartWithoutUnreachableParts(role)))).provide(
    role.machine.implementations as never,
  );
  expect(new MachineTable({ ...role, machine }).toCompleteTable()).toEqual(new MachineTable(role).toCompleteTable());
});

test.each([
  'composite/child',
  'composite/child-guards',
  'composite/coordinator-head',
  'composite/coordinator-leg',
  'composite/decision-log',
  'delegation/delegator',
  'delegation/delegator-guards',
])('the source of %s reads no rule of a draft', (file) => {
  expect(readFileSync(`model/${file}.ts`, 'utf8')).not.toMatch(/\brules\.|Rules\b/);
});

test.each<readonly [string, AnyStateMachine, RoleMachine]>([
  ['child', referenceChild(), MACHINE_BUILDERS.child(rules)],
  ['head', referenceHead(), MACHINE_BUILDERS.head(rules)],
  ['leg', referenceLeg(), MACHINE_BUILDERS.leg(rules)],
  ['log', referenceLog(), MACHINE_BUILDERS.log(rules)],
])('the reference takes every branch in the source of its %s', (_, machine, role) => {
  const count = (chart: object) =>
    [...statesWithPathsIn(chart)].flatMap(([state]) => handlersIn(state).flatMap(branchesIn)).length;
  expect(count(chartWithoutUnreachableParts({ ...role, machine }))).toBe(count(machine.config));
});
