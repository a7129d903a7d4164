/** The exports that 17cb4506 added: the library, and the entry points `./coordinator`, `./log` and `./fast-check`. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, expectTypeOf, it } from 'vitest';
import { Coordinator, logOver, preparing, registerOf } from '../../../extras/production/coordinator/coordinator.ts';
import { openDecisionLog } from '../../../extras/production/log/open-log.ts';
import {
  type CheckOptions,
  CompositeSystem,
  type Conformance,
  type ConformanceOptions,
  type ConformanceResult,
  check,
  type DoctorOptions,
  type DraftInput,
  describeConformance,
  doctor,
  type EffectsOptions,
  type EffectsTested,
  type Input,
  InputError,
  LintError,
  type Outcome,
  REFERENCE,
  type Replayed,
  type ReplayOptions,
  type ReplayResult,
  type RoleName,
  type RunOptions,
  readFailure,
  replay,
  runConformance,
  type Simulated,
  type SimulateOptions,
  type System,
  simulate,
  systemNamed,
  type TargetHost,
  type TargetInput,
  type TargetObject,
  type TraceInput,
  type TraceResult,
  testEffects,
  traceOfRun,
  type Verification,
  type VerificationResult,
  type VerifyOptions,
  verify,
} from '../../../index.ts';
import {
  compositeSchedules,
  type PlayedRun,
  type Schedule,
  type ScheduleOptions,
  type Schedules,
  sagaSchedules,
  taskSchedules,
} from '../../../runs/fast-check/index.ts';
import { storedFiles } from '../stored.ts';

const stored = (name: string): Input => JSON.parse(storedFiles('9d641e7').get(name) ?? '');
const invoice = stored('documents/invoice-strict.composite.json');
const draft: DraftInput = 'reference';

describe('a program for 17cb4506', () => {
  describeConformance('sink', 'builtin:reference', { describe, it, cases: ['timer-log-empty'] });

  it('tests a target', async () => {
    const role: RoleName = 'sink';
    const target: TargetInput = 'builtin:reference+releasesByTimer';
    const run: RunOptions = { store: false };
    const options: ConformanceOptions = { ...run, cases: ['timer-log-empty'], jobs: 1 };
    const outcome: Conformance = await runConformance(role, target, options);
    const result: ConformanceResult = outcome.result;
    expect([outcome.exitCode, result.cases[0]?.verdict.verdict]).toEqual([1, 'failed']);
    const patient: DoctorOptions = { callTimeout: 10_000 };
    expect((await doctor(role, 'builtin:reference', patient)).ok).toBe(true);
    expectTypeOf<(host: TargetHost) => TargetObject>().toExtend<TargetInput>();
  });

  it('is refused an effects file that is not there', async () => {
    const options: EffectsOptions = { depth: 1, all: false, contain: false };
    const tested: Promise<EffectsTested> = testEffects('no-such.effects.json', options);
    await expect(tested).rejects.toBeInstanceOf(InputError);
  });

  it('simulates, and checks the trace of a run', async () => {
    const options: SimulateOptions = { draft, runs: 1, workers: 1, faults: 'calm' };
    const simulated: Simulated = await simulate(invoice, options);
    expect(simulated.failures).toEqual([]);
    const trace: TraceInput = traceOfRun(invoice, 0);
    const named: CheckOptions = { name: 'run 0' };
    const checked: Outcome<TraceResult> = await check(trace, named);
    expect(checked.exitCode).toBe(0);
    const refused = new URL('../../../examples/invoice-mail.composite.json', import.meta.url);
    await expect(simulate(refused, options)).rejects.toBeInstanceOf(LintError);
  });

  it('verifies', async () => {
    const options: VerifyOptions = { children: 1, allow: 'none' };
    const verification: Verification = await verify(invoice, options);
    const result: VerificationResult = verification.result;
    expect([result.states > 0, verification.traces]).toEqual([true, []]);
  });

  it('replays a failure', async () => {
    const failure = stored('failures/T1-c2c5da166d.json');
    const options: ReplayOptions = { full: true };
    const replayed: Replayed = await replay(failure, options);
    const result: ReplayResult = replayed.result;
    expect([replayed.exitCode, result.verdict]).toEqual([1, 'STILL FAILS']);
    expect([readFailure(failure).ok, systemNamed('reference+M-20').ok]).toEqual([true, true]);
    expectTypeOf(new CompositeSystem(REFERENCE)).toExtend<Pick<System, 'name'>>();
  });

  it('draws schedules with fast-check', () => {
    const options: ScheduleOptions = { draft, faults: 'main' };
    const all: readonly Schedules<string, never>[] = [
      compositeSchedules(invoice, options),
      taskSchedules(stored('documents/purchase.task.json')),
      sagaSchedules(stored('documents/order-payment-shipment.workflow.json')),
    ] as never;
    for (const schedules of all) {
      const drawn: readonly Schedule<string, never>[] = fc.sample(schedules, { seed: 1, numRuns: 1 });
      const runs: readonly PlayedRun<string>[] = drawn.map((schedule) => schedule.play());
      expect(runs.map(({ trace }) => trace.length > 0)).toEqual([true]);
    }
  });

  it('opens a decision log, and gives a coordinator its ports', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'finality-released-'));
    const log = await openDecisionLog(`sqlite:${join(folder, 'decisions.db')}`);
    const register = registerOf({ compositeId: 'C', compositeDigest: 'sha256:0' });
    try {
      expect(await log.write(register, 'ABORT', { name: 'first', role: 'child' })).toEqual({ outcome: 'won' });
      const remote = logOver(async () => ({ ...(await log.read(register)) }));
      expect(await remote.read(register)).toEqual({ value: 'ABORT' });
      const coordinator = new Coordinator({
        name: 'coordinator',
        log: remote,
        call: async () => ({}),
        alert: () => undefined,
        compensates: false,
        clock: { now: () => 0, until: async () => undefined },
        store: { all: () => [], save: () => undefined },
      });
      coordinator.resume();
      const composite = { ...register, profile: '', joinRule: '', deadlineAt: 0, handle: {}, children: [] };
      expect(preparing({ composite, outcome: { state: 'ABORTED' }, receipts: [], isDone: true })).toEqual([]);
    } finally {
      await log.close?.();
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
