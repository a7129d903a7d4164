/**
 * Chooses random faults for a randomly drawn scenario. The faults are chosen while the calls arrive, so no run is spent on finding out what the calls are.
 * `depth` limits their number. The order of the draws from the random generator `dice` decides what a seed means, so a change of it changes every seeded
 * schedule.
 */
import type { Dice } from './dice.ts';
import type { FaultKind } from './faults.ts';
import { Injector } from './injector.ts';

/** The chance of a fault at a call. Each schedule has one of them, so that short and long runs both get faults. */
const RATES = [0.02, 0.05, 0.12, 0.25] as const;
/** Recovery goes wrong more often than the usual path, so the calls that follow a fault get the next one more often. */
const AFTER_FAULT = { calls: 4, rate: 0.3, killWeight: 4 } as const;
/** The chance that a fault at a retry is the same as the fault before, as in an outage. */
const SAME_FAULT_AGAIN = 0.4;
/** The share of the kinds of fault that a schedule may use. Each schedule has one of these. */
const ENABLED_SHARES = [0.3, 0.6, 1] as const;
/** A long run gets `depth` more faults each time that it has made this many calls. */
const CALLS_PER_ROUND = 30;

export class DrawingInjector extends Injector<string> {
  private readonly dice: Dice;
  private readonly depth: number;
  private readonly rate: number;
  private readonly kinds: Readonly<Record<string, FaultKind>>;
  /** Swarm testing: most schedules use only some kinds of fault, which then meet each other more often. */
  private readonly enabled: ReadonlySet<string>;

  constructor(kinds: Readonly<Record<string, FaultKind>>, dice: Dice, depth: number) {
    super([]);
    this.kinds = kinds;
    this.dice = dice;
    this.depth = depth;
    this.rate = dice.one(RATES);
    const share = dice.one(ENABLED_SHARES);
    this.enabled = new Set(Object.keys(kinds).filter(() => dice.chance(share)));
  }

  /**
   * `Injector` calls this at each try of a call, and injects the returned one of `faults`. The base class records the tries in `points`, the injected
   * faults in `injected`, and the index of each one's point in `injectedAt`.
   */
  protected override planned(_id: string, call: string, faults: readonly string[]): string | undefined {
    const { dice, points, injectedAt, kinds } = this;
    const possible = faults.filter((name) => this.enabled.has(name));
    const allowed = this.depth * (1 + Math.floor(points.length / CALLS_PER_ROUND));
    if (possible.length === 0 || injectedAt.length >= allowed) return undefined;
    const last = injectedAt.at(-1);
    const isRetry = last !== undefined && points[last]?.call === call;
    const isAfterFault = isRetry || (last !== undefined && points.length - last <= AFTER_FAULT.calls);
    if (!dice.chance(isAfterFault ? AFTER_FAULT.rate : this.rate)) return undefined;
    const again = this.injected.at(-1)?.fault;
    if (isRetry && again !== undefined && possible.includes(again) && dice.chance(SAME_FAULT_AGAIN)) return again;
    return dice.weighted(possible, (name) => {
      const { weight = 1, kills = false } = kinds[name] ?? {};
      return isAfterFault && kills ? weight * AFTER_FAULT.killWeight : weight;
    });
  }
}
