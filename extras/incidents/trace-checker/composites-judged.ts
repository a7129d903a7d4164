/**
 * The composites of one trace, each judged separately. If there are few, all results are kept. Otherwise, composites
 * that have ended are only counted per verdict, except for the first ones with a problem, so that memory does not grow
 * with their number. A saga that is closed but has not ended may go on, so its lines are packed and judged again if it does.
 */

import { LIMITS, type Parsed, refused } from '../../../model/input.ts';
import type { JsonObject } from '../../../model/json/canonical-json.ts';
import type { Observation, ObservationType } from '../../../model/observation.ts';
import type { TraceResult } from '../../../properties/results/trace-result.ts';
import type { CompositeCheck } from './composite-check.ts';
import { NameSet } from './name-set.ts';
import { LinePacker } from './packed-lines.ts';

type CompositeResult = TraceResult['composites'][number];
type Counted = TraceResult['others']['verdicts'][number];
type Count = { -readonly [K in keyof Counted]: Counted[K] };

/** How many results are always kept, and how many more if they show a problem. */
export const MOST_KEPT = 1_000;

/** Closed sagas that are not parked yet, because `saga.ended` often follows soon. */
const MAX_UNPARKED = 64;

const ENDS: readonly ObservationType[] = ['run.ended', 'task.ended', 'saga.ended'];

interface Open {
  readonly check: CompositeCheck;
  /** Its position in the trace. */
  readonly place: number;
}

/** A closed saga without a violation: its position in the trace, a space, and its packed lines. */
type Parked = string;

export class CompositesJudged {
  private readonly make: (first: Observation) => CompositeCheck;
  private readonly mostOpen: number;
  private readonly open = new Map<string, Open | Parked>();
  /** Names of sagas in `open` whose last line is `saga.closed` and that are not parked yet, the oldest first. */
  private readonly closed = new Set<string>();
  private readonly packer = new LinePacker<Observation>();
  /** Names of composites in `open` that have ended, the oldest first. */
  private readonly ended = new Set<string>();
  private readonly over = new NameSet();
  private readonly wrong: { readonly place: number; readonly result: CompositeResult }[] = [];
  private readonly counts = new Map<string, Count[]>();
  /** The same counts, in the order in which they began. */
  private readonly verdicts: Count[] = [];
  private places = 0;
  private counted = 0;

  constructor(make: (first: Observation) => CompositeCheck, mostOpen: number = LIMITS.openComposites) {
    this.make = make;
    this.mostOpen = mostOpen;
  }

  /** Whether an earlier line is about this composite, as long as it is not over. */
  has(name: string): boolean {
    return this.open.has(name);
  }

  /** `line`: the observation with its unknown fields, if it has any. */
  observe(observation: Observation, line?: JsonObject): Parsed<null> {
    const { composite: name, type } = observation;
    const known = this.open.get(name);
    if (known === undefined) {
      if (this.over.has(name)) return goesOn(name);
      if (this.open.size - this.ended.size >= this.mostOpen) return tooManyOpen(this.mostOpen);
    }
    const open = known === undefined ? this.begin(observation) : this.resumed(name, known);
    if (open !== known) this.open.set(name, open);
    const { check } = open;
    const observed = check.observe(observation);
    if (line !== undefined) check.names.checkAboutAll(observation, line);
    if (ENDS.includes(type)) this.ended.add(name);
    if (type === 'saga.closed') this.closed.add(name);
    else if (this.closed.size > 0) this.closed.delete(name);
    if (this.closed.size > MAX_UNPARKED) this.parkOldest();
    if (this.open.size > MOST_KEPT && this.ended.size > 0) this.finishOldest();
    return observed;
  }

  results(): Pick<TraceResult, 'composites' | 'others'> {
    /** One at a time, because the results of very many need more memory than their judges. */
    for (const [name, open] of [...this.open].slice(MOST_KEPT)) {
      this.open.delete(name);
      this.finish(this.resumed(name, open));
    }
    const open = [...this.open]
      .map(([name, each]) => this.resumed(name, each))
      .map(({ place, check }) => ({ place, result: check.result() }));
    const composites = [...this.wrong, ...open].sort((a, b) => a.place - b.place).map(({ result }) => result);
    return { composites, others: { composites: this.counted, verdicts: this.verdicts } };
  }

  private begin(first: Observation): Open {
    const made = { check: this.make(first), place: this.places };
    this.places += 1;
    return made;
  }

  private parkOldest(): void {
    const [name = ''] = this.closed;
    this.closed.delete(name);
    const open = this.open.get(name);
    const lines = typeof open === 'object' ? open.check.history() : undefined;
    /** Joined, because a concatenation would keep its pieces as well. */
    if (typeof open === 'object' && lines !== undefined)
      this.open.set(name, [open.place, this.packer.pack(name, lines)].join(' '));
  }

  private resumed(name: string, open: Open | Parked): Open {
    if (typeof open !== 'string') return open;
    const space = open.indexOf(' ');
    const lines = this.packer.unpack(name, open.slice(space + 1));
    const check = this.make(lines[0] as Observation);
    for (const line of lines) check.observe(line);
    return { check, place: Number(open.slice(0, space)) };
  }

  private finishOldest(): void {
    const [name] = this.ended;
    const oldest = name === undefined ? undefined : this.open.get(name);
    if (name === undefined || oldest === undefined) return;
    this.ended.delete(name);
    this.open.delete(name);
    this.over.add(name);
    this.finish(this.resumed(name, oldest));
  }

  private finish({ place, check }: Open): void {
    const result = check.result();
    const isWrong = result.properties.some(({ required, verdict }) => required && verdict !== 'held');
    if (isWrong && this.wrong.length < MOST_KEPT) this.wrong.push({ place, result });
    else this.count(result);
  }

  private count({ properties }: CompositeResult): void {
    this.counted += 1;
    for (const { property, required, verdict } of properties) {
      const counts = this.counts.get(property) ?? [];
      const known = counts.find((each) => each.required === required && each.verdict === verdict);
      if (known === undefined) {
        const count = { property, required, verdict, composites: 1 };
        this.counts.set(property, [...counts, count]);
        this.verdicts.push(count);
      } else known.composites += 1;
    }
  }
}

function goesOn(name: string): Parsed<null> {
  const reason = `Composite ${JSON.stringify(name)} goes on after its end.`;
  return refused('/composite', reason, 'Write "run.ended", "task.ended" or "saga.ended" as the last line about it.');
}

function tooManyOpen(most: number): Parsed<null> {
  const reason = `More than ${most} composites are open at once, and each takes memory until it has ended.`;
  const remedy =
    'End each with "run.ended", "task.ended" or "saga.ended" when nothing more follows about it, or split the trace by composite.';
  return refused('/composite', reason, remedy);
}
