/** The exports that 9d641e7 added, and the arguments and types that it changed. */
import { describe, expect, expectTypeOf, it } from 'vitest';
import { closedProtocol } from '../../../extras/own-models/protocol/model/closed-protocol.ts';
import {
  type Action,
  atLeast,
  type Chart,
  type ChartState,
  type ClaimName,
  CompositeJudge,
  type Condition,
  coordinatorIs,
  type DecisionLog,
  defineDraft,
  defineProtocol,
  every,
  type Happening,
  type Held,
  judgementFor,
  judgeReplay,
  lengthOf,
  no,
  type OfParticipants,
  PARTS,
  type Part,
  PROPERTIES,
  type Property,
  type ProtocolDefinition,
  type ProtocolProperty,
  REFERENCE,
  type Register,
  readAnyFailure,
  runTape,
  type Setting,
  send,
  shrink,
  some,
  startTimer,
  stopTimer,
  type Transition,
  tell,
  type Writer,
  type Written,
} from '../../../index.ts';
import {
  COMPENSATION_URI,
  type CompensationAnswer,
  compensationAnswerSchema,
  compensationRequestSchema,
  ERROR_CODES,
  type ExtensionParams,
  extensionJsonSchema,
  extensionParamsSchema,
  PENDING_REASONS,
  revocationSchema,
  STATEMENT_LIMIT,
  STATEMENT_TYPE,
  type Statement,
  statementSchema,
} from '../../../model/delegation/extension.ts';
import { storedFiles } from '../stored.ts';

describe('a program for 9d641e7', () => {
  it('replays and shrinks a failure with a system', () => {
    const read = readAnyFailure(JSON.parse(storedFiles('9d641e7').get('failures/GATE-LEAK-07685884b4.json') ?? ''));
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    const { failure, system } = read.value;
    const run = runTape(system, failure.act, failure.scenario, failure.tape);
    expect(judgeReplay(failure, system, run).verdict).toBe('STILL FAILS');
    expect(shrink(system, failure, failure.property, false, 20)?.length.steps).toBe(failure.steps);
    expect(lengthOf([], 2).children).toBe(2);
  });

  it('gives a judge readings of its own', () => {
    const seen: string[] = [];
    const first = PROPERTIES[0] as Property;
    const monitor: Property['monitor'] = (judgement) => {
      seen.push(`${judgement.witness} ${judgement.readings.decision_trust}`);
      return first.monitor(judgement);
    };
    const readings = { ...REFERENCE.switches, decision_trust: 'relay' } as const;
    new CompositeJudge([{ ...first, monitor }], { ...judgementFor(REFERENCE.switches, 'recorder'), readings });
    new CompositeJudge([{ ...first, monitor }], {
      witness: 'harness',
      isComplete: false,
      presumedAbort: false,
      readings,
    });
    expect(seen).toEqual(['recorder relay', 'harness relay']);
  });

  it('defines a protocol, and the claims of a draft', () => {
    const actions: readonly Action[] = [tell('GO'), startTimer('wait')];
    const go: Transition = { target: 'done', actions };
    const chart = (on: NonNullable<ChartState['on']>, done: ChartState = { tags: 'done' }): Chart => ({
      initial: 'new',
      states: { new: { on }, done },
    });
    const start: Happening = { name: 'it starts', to: 'coordinator', event: 'START' };
    const counts: readonly OfParticipants[] = [some('done'), atLeast(1, 'done'), no('done')];
    const never: readonly Condition[] = [coordinatorIs('done'), ...counts];
    const properties: readonly ProtocolProperty[] = [
      { id: 'NEVER', rule: 'no contradiction', never },
      { id: 'END', rule: 'all are done', finally: [every('done')] },
    ];
    const definition: ProtocolDefinition = defineProtocol({
      name: 'go',
      participants: 1,
      coordinator: chart({ START: go, 'TIMER.wait': { actions: stopTimer('wait') } }),
      memory: chart({ GO: { actions: send('GO') } }, {}),
      participant: chart({ GO: 'done' }),
      timers: { wait: 10 },
      events: [start],
      properties,
    });
    const parts: readonly Part[] = PARTS;
    const closed = closedProtocol(definition);
    expect(closed.ok ? Object.keys(closed.value.charts) : closed.problems).toEqual(parts);
    const claims: readonly ClaimName[] = ['atomicity'];
    expect(defineDraft({ extends: 'reference', claims }).claims).toBe(claims);
  });

  it('implements a decision log', async () => {
    const setting: Setting = { name: 'fsync', value: 'on' };
    const log: DecisionLog = {
      write: async (_: Register, value, { name }: Writer): Promise<Written> =>
        name === 'first' ? { outcome: 'won' } : { outcome: 'refused', value },
      read: async (): Promise<Held> => ({ value: 'EMPTY' }),
      settings: async () => [setting],
    };
    const register = { compositeId: 'C', compositeDigest: 'sha256:0' };
    expect(await log.write(register, 'ABORT', { name: 'first', role: 'child' })).toEqual({ outcome: 'won' });
  });

  it('reads messages of the A2A extension', () => {
    expect([COMPENSATION_URI, STATEMENT_TYPE, STATEMENT_LIMIT]).toEqual([
      'urn:composite-finality:a2a-compensation:v1',
      'a2a-compensation+jws',
      2 ** 20,
    ]);
    expect([...PENDING_REASONS, ...ERROR_CODES]).toEqual(expect.arrayContaining(['reversing', 'unknown_task']));
    for (const schema of [
      revocationSchema,
      compensationRequestSchema,
      statementSchema,
      compensationAnswerSchema,
      extensionParamsSchema,
    ])
      expect(schema.safeParse('text').success).toBe(false);
    expectTypeOf(statementSchema.parse).returns.toEqualTypeOf<Statement>();
    expectTypeOf(compensationAnswerSchema.parse).returns.toEqualTypeOf<CompensationAnswer>();
    expectTypeOf(extensionParamsSchema.parse).returns.toEqualTypeOf<ExtensionParams>();
    expect(extensionJsonSchema()).toHaveProperty('$schema');
  });
});
