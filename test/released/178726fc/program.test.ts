/** The exports that 178726fc added: systems of one's own, and the entry points `./sink` and `./machines`. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, expectTypeOf, it } from 'vitest';
import { createActor, setup } from 'xstate';
import { identityOf, openDecisionLog } from '../../../extras/production/log/open-log.ts';
import {
  type Alert,
  createSink,
  type HookAnswer,
  type HookCall,
  type Hooks,
  type JournalStore,
  keysSchema,
  type Outcome,
  type OwnOptions,
  openJournal,
  type Row,
  type Sink,
  type SinkClock,
  type SinkOptions,
  sinkUnderTest,
  type VerificationKey,
} from '../../../extras/production/sink/index.ts';
import {
  always,
  branchesOf,
  defineSystem,
  eventually,
  type GateDraftDefinition,
  leadsTo,
  type Messages,
  messages,
  type PartyState,
  type RoleDefinition,
  type SagaDraftDefinition,
  type SystemDefinition,
  type SystemProperty,
  type SystemState,
  sometimes,
  verify,
} from '../../../index.ts';
import {
  type ChildEvent,
  type ChildOutput,
  type CoordinatorEvent,
  type CoordinatorInput,
  type CoordinatorOutput,
  child,
  coordinator,
  type GateEvent,
  type GateOutput,
  gate,
  type LogEvent,
  type LogOutput,
  log,
} from '../../../model/plain/index.ts';
import { systemSchedules } from '../../../runs/fast-check/index.ts';

it("verifies and plays a system of one's own", async () => {
  type Events = { buyer: { type: 'BUY' }; bank: { type: 'PAY' } };
  const { send }: Messages<Events> = messages<Events>();
  const buyer = setup({ types: {} as { events: Events['buyer'] } }).createMachine({
    initial: 'idle',
    states: { idle: { on: { BUY: { target: 'done', actions: send('bank', 'PAY') } } }, done: {} },
  });
  const bank = setup({}).createMachine({ initial: 'idle', states: { idle: { on: { PAY: 'done' } }, done: {} } });
  type Roles = { buyer: typeof buyer; bank: typeof bank };
  type State = SystemState<Roles>;
  const isBought = (state: State) => state.buyer.every((each: PartyState<typeof buyer>) => each.matches('done'));
  const isPaid = (state: State) => state.bank.every((each) => each.matches('done'));
  const asked: SystemProperty<State> = always((state: State) => isBought(state) || !isPaid(state));
  const role: RoleDefinition<typeof buyer, State> = { machine: buyer, spontaneous: [{ type: 'BUY' }] };
  const definition: SystemDefinition<Roles> = {
    roles: { buyer: role, bank: { machine: bank } },
    properties: { asked, pays: leadsTo(isBought, isPaid), ends: eventually(isPaid), can: sometimes(isPaid) },
  };
  const system = defineSystem(definition);
  const { result } = await verify(system);
  expect(result.properties.map(({ verdict }) => verdict)).toEqual(Array(4).fill('held'));
  fc.assert(
    fc.property(systemSchedules(system), (schedule) => schedule.play().assertHolds()),
    { numRuns: 5 },
  );
});

it('edits drafts', () => {
  expect(branchesOf({ on: { GO: 'there' } }, 'GO')).toEqual([{ target: 'there', actions: [] }]);
  expectTypeOf({ extends: 'gate-reference' } as const).toExtend<GateDraftDefinition>();
  expectTypeOf({ extends: 'saga-reference' } as const).toExtend<SagaDraftDefinition>();
});

it('runs the plain machines', () => {
  const input: CoordinatorInput = { children: ['bank'] };
  const [boss, sink, register, record] = [
    createActor(coordinator, { input }).start(),
    createActor(child).start(),
    createActor(log).start(),
    createActor(gate).start(),
  ];
  const outputs: (CoordinatorOutput | ChildOutput | LogOutput | GateOutput)[] = [];
  boss.on('send', (output) => outputs.push(output));
  sink.on('call', (output) => outputs.push(output));
  register.on('answer', (output) => outputs.push(output));
  record.on('send', (output) => outputs.push(output));
  boss.send({ type: 'START', compositeHandle: 'current' } satisfies CoordinatorEvent);
  sink.send({ type: 'PREPARE', verification: 'ok', presented: 'bound', act: 'accepted' } satisfies ChildEvent);
  register.send({ type: 'READ' } satisfies LogEvent);
  record.send({ type: 'DELEGATE' } satisfies GateEvent);
  expect(outputs).toMatchObject([
    { child: 'bank', message: { type: 'PREPARE' } },
    { access: { operation: 'read' } },
    { reply: 'READ.EMPTY' },
    { type: 'send' },
  ]);
});

it('makes a sink of hooks, a journal of its own and a log', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-released-'));
  const decisions = await openDecisionLog(`sqlite:${join(folder, 'decisions.db')}`);
  try {
    expect(await identityOf(decisions)).toBe(await identityOf(decisions));
    const stored = JSON.parse(readFileSync(new URL('stored/documents/keys.json', import.meta.url), 'utf8'));
    const keys: readonly VerificationKey[] = keysSchema.parse(stored.keys);
    const absent = 'absent' satisfies Outcome;
    const post = ({ childId }: HookCall): HookAnswer<'done'> => ({ outcome: 'done', reference: childId });
    const hooks: Hooks = { post, lookUp: (): typeof absent => absent };
    const rows: Row[] = [];
    const journal: JournalStore = { load: async () => [], write: async (more) => void rows.push(...more) };
    const clock: SinkClock = { now: () => 0, at: () => () => {} };
    const own: OwnOptions = { sinkId: 'bank', hooks, journal };
    const options: SinkOptions = { ...own, log: decisions, keys, clock, alert: (_: Alert) => {} };
    const sink: Sink = await createSink(options);
    await sink.handle('sink.stage', { compositeId: 'trip', childId: 'payment', act: { amount: 1250 } });
    await sink.close();
    expect(JSON.stringify(rows)).toContain('1250');
    const tested = await sinkUnderTest(
      { ...own, journal: await openJournal(`sqlite:${join(folder, 'journal')}`) },
      'sink',
    );
    await expect(tested.handle('sink.stage', {})).rejects.toThrow('initialize must name the log first');
    await tested.close();
  } finally {
    await decisions.close?.();
    rmSync(folder, { recursive: true });
  }
});
