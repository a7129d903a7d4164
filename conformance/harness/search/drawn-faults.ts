/** Faults for a drawn scenario. They are chosen while the calls arrive, so no play is spent on learning the calls. */
import type { Dice } from './dice.ts';
import type { FaultKind } from './faults.ts';
import { Injector } from './injector.ts';

/** The chance of a fault at a call. Each schedule has one of them, so that short and long runs both get faults. */
const RATES = [0.02, 0.05, 0.12, 0.25] as const;
/** Recovery goes wrong more often than the usual path, so the calls that follow a fault get the next one more often. */
const AFTERMATH = { calls: 4, rate: 0.3, killWeight: 4 } as const;
/** A long run gets `depth` more faults for every so many calls. */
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
    const share = dice.one([0.3, 0.6, 1]);
    this.enabled = new Set(Object.keys(kinds).filter(() => dice.chance(share)));
  }

  protected override planned(_id: string, call: string, faults: readonly string[]): string | undefined {
    const { dice, points, struck, kinds } = this;
    const menu = faults.filter((name) => this.enabled.has(name));
    const allowed = this.depth * (1 + Math.floor(points.length / CALLS_PER_ROUND));
    if (menu.length === 0 || struck.length >= allowed) return undefined;
    const last = struck.at(-1);
    const isRetry = last !== undefined && points[last]?.call === call;
    const isAftermath = isRetry || (last !== undefined && points.length - last <= AFTERMATH.calls);
    if (!dice.chance(isAftermath ? AFTERMATH.rate : this.rate)) return undefined;
    const again = this.played.at(-1)?.fault;
    if (isRetry && again !== undefined && menu.includes(again) && dice.chance(0.4)) return again;
    return dice.weighted(menu, (name) => {
      const { weight = 1, kills = false } = kinds[name] ?? {};
      return isAftermath && kills ? weight * AFTERMATH.killWeight : weight;
    });
  }
}
