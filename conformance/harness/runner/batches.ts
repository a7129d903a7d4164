/**
 * Chooses and runs the schedules of a numbered *batch*. A batch has one walk (`../search/walks.ts`), and is filled up with drawn scenarios,
 * whose faults are chosen at random while they run. With a depth of 3, batch 0 may have these six schedules:
 *
 * 1. the first base scenario without a fault;
 * 2. a base scenario with `reply-lost at post#1`, where the walk begins;
 * 3. the same, and then `kill at post#2`, which is a call that the run before has made;
 * 4. the same, with a third fault;
 * 5. a drawn scenario;
 * 6. another drawn scenario.
 *
 * A *branch* is a base scenario with the faults (`steps`) that a walk has chosen so far. Each of its `points` is one try of a call, at which a fault can
 * be injected.
 */
import { isPowerFault } from '../power/faults.ts';
import { Dice } from '../search/dice.ts';
import { DrawingInjector } from '../search/drawn-faults.ts';
import type { AnyGenerator } from '../search/generator.ts';
import type { ReuseSlot } from '../search/reuse-slot.ts';
import type { TalliedOutcome } from '../search/tally.ts';
import { type RunCalls, type WalkBranch, Walks, walkBranchText } from '../search/walks.ts';
import type { ScheduleOutcome, ScheduleRunner } from './schedule-runner.ts';
import { batchSize, type SearchPlan } from './search-record.ts';

/** An outcome gets its number only when a batch counts it. */
type UnnumberedOutcome = Omit<TalliedOutcome, 'run'>;

/** The result of running one branch. */
interface Visit {
  readonly outcome: UnnumberedOutcome;
  /** The calls at which a walk can add a fault. It is undefined if the run has not passed, or has missed one of its faults. */
  readonly calls: RunCalls | undefined;
}

export class Batches {
  private readonly generator: AnyGenerator;
  private readonly plan: SearchPlan;
  private readonly runner: ScheduleRunner;
  private readonly baseScenarios: readonly unknown[];
  /** Several walks pass the same branch with no fault or one, so each such branch runs only once. */
  private readonly shortBranches = new Map<string, Promise<Visit>>();
  /** The first batch that needs one of these two makes it, by running each base scenario without a fault. */
  private walksFromCalls: Promise<Walks> | undefined;
  private walksFromPowerCuts: Promise<Walks> | undefined;

  constructor(generator: AnyGenerator, plan: SearchPlan, runner: ScheduleRunner) {
    this.generator = generator;
    this.plan = plan;
    this.runner = runner;
    this.baseScenarios = generator.baseScenarios(runner.learnt);
  }

  /** Runs `count` schedules of the batch, or fewer if `shouldStop` returns true after one of them. */
  async run(
    batch: number,
    count: number,
    reuse: ReuseSlot,
    shouldStop: () => boolean,
  ): Promise<readonly TalliedOutcome[]> {
    const outcomes: TalliedOutcome[] = [];
    const nextRun = (): number => batch * batchSize(this.plan) + outcomes.length;
    const isDone = (): boolean => outcomes.length >= count || shouldStop();
    for await (const { outcome } of this.runSystematicPart(batch, reuse)) {
      outcomes.push({ run: nextRun(), ...outcome });
      if (isDone()) return outcomes;
    }
    do {
      const run = nextRun();
      outcomes.push({ run, ...(await this.runDrawnScenario(run, reuse)) });
    } while (!isDone());
    return outcomes;
  }

  /** A batch has the walk with its own number. Under `--power-loss`, only the even batches walk, and the odd ones cut the power. */
  private runSystematicPart(batch: number, reuse: ReuseSlot): AsyncGenerator<Visit> {
    const cutsPower = Object.keys(this.generator.faults).some(isPowerFault);
    if (!cutsPower) return this.runWalk(batch, reuse);
    return batch % 2 === 0 ? this.runWalk(batch / 2, reuse) : this.runPowerCuts(batch, reuse);
  }

  /** Adds one fault after the other, up to the depth of the plan. The first walks also count the run of one base scenario without faults. */
  private async *runWalk(walk: number, reuse: ReuseSlot): AsyncGenerator<Visit> {
    if (walk < this.baseScenarios.length) yield await this.visitBase(walk, reuse);
    this.walksFromCalls ??= this.planWalks((fault) => !isPowerFault(fault), reuse);
    const walks = await this.walksFromCalls;
    const start = walks.start(walk);
    if (start === undefined) return;

    let branch: WalkBranch | undefined = start.branch;
    while (branch !== undefined) {
      const visit: Visit = await this.visit(branch, `walk-${walk}-${branch.steps.length}`, reuse);
      // If earlier walks have begun with the same fault, they have counted its run, and this walk takes a second fault that they have not.
      const earlierWalks: number = branch.steps.length === 1 ? start.earlierWalks : 0;
      if (earlierWalks === 0) yield visit;
      if (visit.calls === undefined || branch.steps.length >= this.plan.depth) return;
      branch = walks.next(branch, visit.calls, earlierWalks);
    }
  }

  /** Runs the next schedules that have a single power cut at a sync, until each of those has run once. Only the starts of walks are used. */
  private async *runPowerCuts(batch: number, reuse: ReuseSlot): AsyncGenerator<Visit> {
    this.walksFromPowerCuts ??= this.planWalks(isPowerFault, reuse);
    const walks = await this.walksFromPowerCuts;
    const earlierOddBatches = (batch - 1) / 2;
    const size = batchSize(this.plan);
    for (let index = 0; index < size; index++) {
      const start = walks.start(earlierOddBatches * size + index);
      if (start?.earlierWalks === 0) yield await this.visit(start.branch, `sweep-${batch}-${index + 1}`, reuse);
    }
  }

  /** Runs each base scenario without a fault, to see its calls. A walk can begin with any fault at those that `mayBeFirst` accepts. */
  private async planWalks(mayBeFirst: (fault: string) => boolean, reuse: ReuseSlot): Promise<Walks> {
    const callsByBase: (RunCalls | undefined)[] = [];
    for (const base of this.baseScenarios.keys()) {
      const { calls } = await this.visitBase(base, reuse);
      callsByBase.push(calls && withOnlyFaults(mayBeFirst, calls));
    }
    return new Walks(callsByBase, this.generator.faults, this.plan.seed);
  }

  private visitBase(base: number, reuse: ReuseSlot): Promise<Visit> {
    return this.visit({ base, steps: [] }, `base-${base + 1}`, reuse);
  }

  private visit(branch: WalkBranch, id: string, reuse: ReuseSlot): Promise<Visit> {
    const key = walkBranchText(branch);
    const visit = this.shortBranches.get(key) ?? this.runBranch(branch, id, reuse);
    if (branch.steps.length < 2) this.shortBranches.set(key, visit);
    return visit;
  }

  private async runBranch({ base, steps }: WalkBranch, id: string, reuse: ReuseSlot): Promise<Visit> {
    const outcome = await this.runner.run(id, { scenario: this.baseScenarios[base], steps }, { reuse });
    const canGrow = outcome.result.verdict.verdict === 'passed' && outcome.schedule.steps.length === steps.length;
    return { outcome: summarize(outcome, { isDrawn: false }), calls: canGrow ? outcome.calls : undefined };
  }

  private async runDrawnScenario(run: number, reuse: ReuseSlot): Promise<UnnumberedOutcome> {
    const { generator, plan, runner } = this;
    const dice = new Dice(`${plan.seed}/${run}`);
    const scenario = generator.draw(dice, runner.learnt);
    const drawingInjector = new DrawingInjector(generator.faults, dice, plan.depth);
    const outcome = await runner.run(`schedule-${run}`, { scenario, steps: [] }, { drawingInjector, reuse });
    return summarize(outcome, { isDrawn: true });
  }
}

const withOnlyFaults = (isKept: (fault: string) => boolean, calls: RunCalls): RunCalls => ({
  ...calls,
  points: calls.points.map((point) => ({ ...point, faults: point.faults.filter(isKept) })),
});

/** Returns what the journal stores of a schedule. A schedule that breaks only clauses below the level of the run has passed. */
function summarize(
  { result, schedule, brokenRules, remarks }: ScheduleOutcome,
  { isDrawn }: Pick<TalliedOutcome, 'isDrawn'>,
): UnnumberedOutcome {
  const [label] = brokenRules;
  const isBelowLevel = result.verdict.verdict === 'failed' && label === undefined;
  return {
    verdict: isBelowLevel ? { verdict: 'passed' } : result.verdict,
    faults: schedule.steps.length,
    isDrawn,
    ...(remarks.length > 0 && { warnings: remarks }),
    ...(label !== undefined && { failure: { label, schedule, result } }),
  };
}
