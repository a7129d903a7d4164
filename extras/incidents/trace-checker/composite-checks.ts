/**
 * This class keeps one `CompositeCheck` for each composite of a trace, and passes each observation to the right one. If there are few
 * composites, all results are kept. Otherwise, composites that have ended are only counted per verdict, except for the first ones with a
 * problem, so that memory does not grow with their number.
 *
 * A saga that is closed but has not ended may go on. It is *parked*: its check is dropped and its lines are packed, and a new check reads
 * those lines again if the saga does go on.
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

/** So many results are always kept, and as many more if they show a problem. */
export const MOST_KEPT = 1_000;

/** So many closed sagas are not parked yet, because `saga.ended` often follows soon. */
const MAX_UNPARKED = 64;

const ENDS: readonly ObservationType[] = ['run.ended', 'task.ended', 'saga.ended'];

interface Open {
  readonly check: CompositeCheck;
  /** This is the composite's index among all composites, in the order of their first lines. */
  readonly position: number;
}

/** A parked saga is one string: its `position`, a space, and its packed lines. */
type Parked = string;

export class CompositeChecks {
  private readonly make: (first: Observation) => CompositeCheck;
  private readonly mostOpen: number;
  private readonly open = new Map<string, Open | Parked>();
  /** These sagas in `open` have `saga.closed` as their last line, and are not parked yet. The oldest comes first. */
  private readonly closed = new Set<string>();
  private readonly packer = new LinePacker<Observation>();
  /** These composites in `open` have ended. The oldest comes first. */
  private readonly ended = new Set<string>();
  private readonly finishedNames = new NameSet();
  private readonly resultsWithProblems: { readonly position: number; readonly result: CompositeResult }[] = [];
  private readonly counts = new Map<string, Count[]>();
  /** These are the same counts, in the order in which they began. */
  private readonly verdicts: Count[] = [];
  private nextPosition = 0;
  private counted = 0;

  constructor(make: (first: Observation) => CompositeCheck, mostOpen: number = LIMITS.openComposites) {
    this.make = make;
    this.mostOpen = mostOpen;
  }

  /** Returns whether an earlier line is about this composite, as long as the composite has not been finished and dropped. */
  has(name: string): boolean {
    return this.open.has(name);
  }

  /** `line` is the observation with its unknown fields, if it has any. */
  observe(observation: Observation, line?: JsonObject): Parsed<null> {
    const { composite: name, type } = observation;
    const known = this.open.get(name);
    if (known === undefined) {
      if (this.finishedNames.has(name)) return refuseLineAfterEnd(name);
      if (this.open.size - this.ended.size >= this.mostOpen) return tooManyOpen(this.mostOpen);
    }
    const open = known === undefined ? this.begin(observation) : this.unparked(name, known);
    if (open !== known) this.open.set(name, open);
    const { check } = open;
    const observed = check.observe(observation);
    if (line !== undefined) check.names.checkMisnamedChildField(observation, line);
    if (ENDS.includes(type)) this.ended.add(name);
    if (type === 'saga.closed') this.closed.add(name);
    else if (this.closed.size > 0) this.closed.delete(name);
    if (this.closed.size > MAX_UNPARKED) this.parkOldest();
    if (this.open.size > MOST_KEPT && this.ended.size > 0) this.finishOldest();
    return observed;
  }

  results(): Pick<TraceResult, 'composites' | 'others'> {
    /** These are finished one at a time, because the results of very many composites need more memory than their checks. */
    for (const [name, open] of [...this.open].slice(MOST_KEPT)) {
      this.open.delete(name);
      this.finish(this.unparked(name, open));
    }
    const open = [...this.open]
      .map(([name, each]) => this.unparked(name, each))
      .map(({ position, check }) => ({ position, result: check.result() }));
    const composites = [...this.resultsWithProblems, ...open]
      .sort((a, b) => a.position - b.position)
      .map(({ result }) => result);
    return { composites, others: { composites: this.counted, verdicts: this.verdicts } };
  }

  private begin(first: Observation): Open {
    const made = { check: this.make(first), position: this.nextPosition };
    this.nextPosition += 1;
    return made;
  }

  private parkOldest(): void {
    const [name = ''] = this.closed;
    this.closed.delete(name);
    const open = this.open.get(name);
    const lines = typeof open === 'object' ? open.check.history() : undefined;
    /** `join` makes one flat string, whereas a concatenation would keep its pieces in memory too. */
    if (typeof open === 'object' && lines !== undefined)
      this.open.set(name, [open.position, this.packer.pack(name, lines)].join(' '));
  }

  private unparked(name: string, open: Open | Parked): Open {
    if (typeof open !== 'string') return open;
    const space = open.indexOf(' ');
    const lines = this.packer.unpack(name, open.slice(space + 1));
    const check = this.make(lines[0] as Observation);
    for (const line of lines) check.observe(line);
    return { check, position: Number(open.slice(0, space)) };
  }

  private finishOldest(): void {
    const [name] = this.ended;
    const oldest = name === undefined ? undefined : this.open.get(name);
    if (name === undefined || oldest === undefined) return;
    this.ended.delete(name);
    this.open.delete(name);
    this.finishedNames.add(name);
    this.finish(this.unparked(name, oldest));
  }

  private finish({ position, check }: Open): void {
    const result = check.result();
    const hasProblem = result.properties.some(({ required, verdict }) => required && verdict !== 'held');
    if (hasProblem && this.resultsWithProblems.length < MOST_KEPT) this.resultsWithProblems.push({ position, result });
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

function refuseLineAfterEnd(name: string): Parsed<null> {
  const reason = `Composite ${JSON.stringify(name)} goes on after its end.`;
  return refused('/composite', reason, 'Write "run.ended", "task.ended" or "saga.ended" as the last line about it.');
}

function tooManyOpen(most: number): Parsed<null> {
  const reason = `More than ${most} composites are open at once, and each takes memory until it has ended.`;
  const remedy =
    'End each with "run.ended", "task.ended" or "saga.ended" when nothing more follows about it, or split the trace by composite.';
  return refused('/composite', reason, remedy);
}
