/** Chooses and plays the schedules of a batch: one walk down a tree of faults, and drawn scenarios. */
import { isPowerFault } from '../power/faults.ts';
import { Dice } from '../search/dice.ts';
import { DrawingInjector } from '../search/drawn-faults.ts';
import type { AnyGenerator } from '../search/generator.ts';
import { pooled } from '../search/pooled.ts';
import type { Spare } from '../search/spare.ts';
import type { Outcome } from '../search/tally.ts';
import { type Branch, branchText, type Calls, Walks } from '../search/walks.ts';
import type { Play, SchedulePlayer } from './generated-case.ts';
import { batchSize, type SearchPlan } from './search-record.ts';

/** What a walk needs of a schedule that was played. `calls`: undefined if no further fault is to follow. */
interface Visit {
  readonly outcome: Omit<Outcome, 'run'>;
  readonly calls: Calls | undefined;
}

export class Batches {
  private readonly generator: AnyGenerator;
  private readonly plan: SearchPlan;
  private readonly player: SchedulePlayer;
  private readonly bases: readonly unknown[];
  /** Bases without faults, and single faults: several walks pass them. */
  private readonly visits = new Map<string, Promise<Visit>>();
  private walks: Promise<Walks> | undefined;
  /** With `--power-loss`: the single faults at the syncs of the bases. */
  private sweep: Promise<Walks> | undefined;

  constructor(generator: AnyGenerator, plan: SearchPlan, player: SchedulePlayer) {
    this.generator = generator;
    this.plan = plan;
    this.player = player;
    this.bases = generator.bases(player.learnt);
  }

  /** A walk, and then drawn scenarios up to `count`. The first batches begin with a base without faults. */
  async played(batch: number, count: number, spare: Spare, isOver: () => boolean): Promise<readonly Outcome[]> {
    const first = batch * batchSize(this.plan);
    const outcomes: Outcome[] = [];
    const add = ({ outcome }: Visit): boolean => outcomes.push({ run: first + outcomes.length, ...outcome }) < count;
    for await (const visit of this.planned(batch, spare)) if (!add(visit) || isOver()) return outcomes;
    while (add(await this.drawn(first + outcomes.length, spare)) && !isOver());
    return outcomes;
  }

  /** With `--power-loss`, every other batch cuts the power at syncs, as long as there are some left. */
  private async *planned(batch: number, spare: Spare): AsyncGenerator<Visit> {
    if (!Object.keys(this.generator.faults).some(isPowerFault)) return yield* this.walk(batch, spare);
    if (batch % 2 === 0) return yield* this.walk(batch / 2, spare);
    this.sweep ??= this.learntWalks(spare, isPowerFault);
    const sweep = await this.sweep;
    const size = batchSize(this.plan);
    for (let index = 0; index < size; index++) {
      const start = sweep.start(((batch - 1) / 2) * size + index);
      if (start?.lap === 0) yield await this.visit(start.branch, spare, `sweep-${batch}-${index + 1}`);
    }
  }

  private async *walk(batch: number, spare: Spare): AsyncGenerator<Visit> {
    if (batch < this.bases.length) yield await this.visit({ base: batch, steps: [] }, spare);
    this.walks ??= this.learntWalks(spare, (fault) => !isPowerFault(fault));
    const walks = await this.walks;
    const start = walks.start(batch);
    let branch = start?.branch;
    const rank = start?.lap ?? 0;
    while (branch !== undefined) {
      const visit = await this.visit(branch, spare, `walk-${batch}-${branch.steps.length}`);
      const isSingle = branch.steps.length === 1;
      /** A single fault counts for the first walk that passes it. */
      if (!isSingle || rank === 0) yield visit;
      if (visit.calls === undefined || branch.steps.length >= this.plan.depth) return;
      branch = walks.next(branch, visit.calls, isSingle ? rank : 0);
    }
  }

  /** `isFirst`: the faults that a walk may begin with. */
  private async learntWalks(spare: Spare, isFirst: (fault: string) => boolean): Promise<Walks> {
    const roots = await pooled([...this.bases.keys()], 1, (base) => this.visit({ base, steps: [] }, spare));
    const calls = roots.map(
      ({ calls: all }) =>
        all && { ...all, points: all.points.map((each) => ({ ...each, faults: each.faults.filter(isFirst) })) },
    );
    return new Walks(calls, this.generator.faults, this.plan.seed);
  }

  private visit(branch: Branch, spare: Spare, id = `base-${branch.base + 1}`): Promise<Visit> {
    const { base, steps } = branch;
    const key = branchText(branch);
    const visit =
      this.visits.get(key) ??
      this.player.play(id, { scenario: this.bases[base], steps }, { spare }).then((play) => {
        const canGrow = play.result.verdict.verdict === 'passed' && play.schedule.steps.length === steps.length;
        return { outcome: outcomeOf(play, false), calls: canGrow ? play.calls : undefined };
      });
    if (steps.length < 2) this.visits.set(key, visit);
    return visit;
  }

  private async drawn(run: number, spare: Spare): Promise<Visit> {
    const { generator, plan, player } = this;
    const dice = new Dice(`${plan.seed}/${run}`);
    const scenario = generator.draw(dice, player.learnt);
    const injector = new DrawingInjector(generator.faults, dice, plan.depth);
    const play = await player.play(`schedule-${run}`, { scenario, steps: [] }, { injector, spare });
    return { outcome: outcomeOf(play, true), calls: undefined };
  }
}

/** A schedule that breaks only clauses below the level has passed. */
function outcomeOf({ result, schedule, broken, remarks }: Play, isDrawn: boolean): Visit['outcome'] {
  const [label] = broken;
  const isExcused = result.verdict.verdict === 'failed' && label === undefined;
  return {
    verdict: isExcused ? { verdict: 'passed' } : result.verdict,
    faults: schedule.steps.length,
    isDrawn,
    ...(remarks.length > 0 && { warnings: remarks }),
    ...(label !== undefined && { failure: { label, schedule, result } }),
  };
}
