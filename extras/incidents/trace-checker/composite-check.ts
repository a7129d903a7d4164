/**
 * One composite of a trace, judged while its observations arrive. Keeps the two observations that show each first
 * violation.
 */

import { LIMITS, type Parsed, parsed, refused } from '../../../model/input.ts';
import { childOf, type Observation, type ObservationOf } from '../../../model/observation.ts';
import { binds } from '../../../properties/composite/binds.ts';
import { CompositeJudge } from '../../../properties/judge.ts';
import { otherHalfOf } from '../../../properties/other-half.ts';
import type { AssumptionId, Judgement, Property, PropertyId } from '../../../properties/property.ts';
import type { TraceProperty, TraceResult, TraceViolation } from '../../../properties/results/trace-result.ts';
import { propertyVerdict } from '../../../properties/results/verdict.ts';
import { sentence } from '../../../properties/sentences.ts';
import { LineNames } from './line-names.ts';
import type { SagaHistory } from './saga-histories.ts';
import type { TraceTimelines } from './trace-timelines.ts';
import type { UnknownNames } from './unknown-names.ts';
import { WitnessesKept } from './witnesses-kept.ts';

export interface Demands {
  readonly judgement: Judgement;
  /** If the coordinator is not trusted, properties that need an honest one are judged but not required. */
  readonly rogueCoordinator: boolean;
  /** What a property needs under a draft that states its claims. */
  readonly assumptionsOf?: (property: Property) => readonly (AssumptionId | 'not claimed')[];
  /** Always required, whatever the trace shows and assumes. */
  readonly named: readonly PropertyId[];
  /** Is told of the names that no property knows. */
  readonly unknown: UnknownNames;
}

type CompositeResult = TraceResult['composites'][number];

const MAX_HISTORY = 256;

export class CompositeCheck {
  private readonly composite: string;
  private readonly demands: Demands;
  private readonly properties: readonly Property[];
  private readonly timelines: TraceTimelines;
  readonly names: LineNames;
  private lines = 0;
  /** Not made as long as the lines follow a known history. */
  private judge: CompositeJudge | undefined;
  private known: SagaHistory | undefined;
  /** The keys of a saga, in the order of their first use. */
  private readonly keys: string[] = [];
  /** All lines of a saga, as long as they are few and violate nothing. After that only the witnesses are kept. */
  private kept: Observation[] | WitnessesKept;
  private readonly children = new Set<string>();
  private readonly violations: TraceViolation[] = [];
  /** The assumptions that the end of the run states. */
  private ended: ObservationOf<'run.ended'>['assumptions'] | undefined;
  private readonly promised = new Set<string>();
  private readonly unable = new Set<string>();

  /** `timelines` knows each line before it is observed here. `known`: for a saga, the root of the histories under these demands. */
  constructor(
    composite: string,
    demands: Demands,
    properties: readonly Property[],
    timelines: TraceTimelines,
    known?: SagaHistory,
  ) {
    this.composite = composite;
    this.demands = demands;
    this.properties = properties;
    this.timelines = timelines;
    this.names = new LineNames(demands.unknown);
    this.known = known;
    this.kept = known === undefined ? new WitnessesKept() : [];
  }

  observe(observation: Observation): Parsed<null> {
    const child = childOf(observation);
    if (child !== undefined) this.children.add(child);
    if (this.children.size > LIMITS.children) {
      const reason = `Composite ${JSON.stringify(this.composite)} has more than ${LIMITS.children} children.`;
      return refused('/composite', reason, 'Name children alike on all lines; a larger composite is not supported.');
    }
    this.names.observe(observation);
    this.noteAssumptions(observation, child);
    this.lines++;
    const from = this.lines < MAX_HISTORY ? this.known : undefined;
    const key = from === undefined ? -1 : this.keyOf(observation);
    this.known = from?.after(observation, key);
    if (this.known === undefined || this.judge !== undefined) {
      const broken = this.judged().observe(observation);
      if (broken.length > 0) this.noteViolations(broken, observation);
      else this.known ??= from?.extend(observation, key);
    }
    if (Array.isArray(this.kept) && this.kept.length < MAX_HISTORY) this.kept.push(observation);
    else this.witnesses().add(observation);
    return parsed(null);
  }

  /** All lines so far, if they are still known. A new check that observes them is in the same state as this one. */
  history(): readonly Observation[] | undefined {
    return Array.isArray(this.kept) ? this.kept : undefined;
  }

  private propertyOf(id: PropertyId): Property {
    return this.properties.find((each) => each.id === id) as Property;
  }

  private keyOf(observation: Observation): number {
    if (!('key' in observation) || typeof observation.key !== 'string') return -1;
    const index = this.keys.indexOf(observation.key);
    return index === -1 ? this.keys.push(observation.key) - 1 : index;
  }

  /** The judge, which has observed all lines that are kept. */
  private judged(): CompositeJudge {
    if (this.judge !== undefined) return this.judge;
    this.judge = new CompositeJudge(this.properties, this.demands.judgement);
    for (const each of this.history() ?? []) this.judge.observe(each);
    return this.judge;
  }

  private witnesses(): WitnessesKept {
    if (!Array.isArray(this.kept)) return this.kept;
    const witnesses = new WitnessesKept();
    for (const each of this.kept) witnesses.add(each);
    this.kept = witnesses;
    return witnesses;
  }

  private noteViolations(broken: readonly PropertyId[], observation: Observation): void {
    const before = this.witnesses().inOrder();
    const others = broken.map((id) => otherHalfOf(this.propertyOf(id), observation, before));
    const witnesses = others.map((other) => (other === undefined ? [observation] : [other, observation]));
    const { composite, lines, properties, demands } = this;
    const recorded = { composite, lines, properties, judgement: demands.judgement };
    const timelines = this.timelines.of(recorded, witnesses, this.violations.length === 0);
    for (const [index, id] of broken.entries()) {
      const [other, timeline] = [others[index], timelines[index]];
      const seen = [...(other === undefined ? [] : [seenAs('first', other)]), seenAs('then', observation)];
      const { rule, clauses } = this.propertyOf(id);
      const about = { property: id, rule, binds: binds(this.propertyOf(id)), clauses, seq: observation.seq, seen };
      this.violations.push({ ...about, ...(timeline === undefined ? {} : { timeline }) });
    }
  }

  result(): CompositeResult {
    const properties = this.known?.results ?? this.results();
    if (this.known !== undefined) this.known.results = properties;
    return { composite: this.composite, properties, violations: this.violations };
  }

  private results(): readonly TraceProperty[] {
    return this.judged()
      .resultsAtEnd()
      .map(({ id, tally, lacks }): TraceProperty => {
        const verdict = propertyVerdict(tally, 1);
        const { assumptions } = this.propertyOf(id);
        const assumed = (this.demands.assumptionsOf?.(this.propertyOf(id)) ?? assumptions).every(
          (each) => each !== 'not claimed' && this.isAssumed(each),
        );
        // One composite never meets every situation, so `not exercised` counts only for properties that were named.
        const required = this.demands.named.includes(id) || (assumed && verdict !== 'not exercised');
        const { violations, exercised, unjudged } = tally;
        return {
          property: id,
          required,
          verdict,
          violations,
          exercised,
          unjudged,
          lacks: verdict === 'not judged' ? lacks : [],
        };
      });
  }

  /**
   * A4: a child that has promised can post. A child that declares that it cannot breaks this assumption, unless the end
   * of the run says that it holds.
   */
  private noteAssumptions(observation: Observation, child: string | undefined): void {
    const isPromise =
      observation.type === 'prepared' || (observation.type === 'vote.received' && observation.vote === 'PREPARED');
    if (child !== undefined && isPromise) this.promised.add(child);
    if (child !== undefined && observation.type === 'cannot.post') this.unable.add(child);
    if (observation.type !== 'run.ended') return;
    this.ended = observation.assumptions;
  }

  /** Whether a child that has promised cannot post. If the trace shows no promises at all, it may omit them. */
  private isPromiseBroken(): boolean {
    return [...this.unable].some((child) => this.promised.size === 0 || this.promised.has(child));
  }

  private isAssumed(assumption: Property['assumptions'][number]): boolean {
    switch (assumption) {
      case 'decision_trust is not relay':
        return this.demands.judgement.readings.decision_trust !== 'relay';
      case 'decision_trust is not relay, unless no log decides':
        return (
          this.demands.judgement.readings.decision_trust !== 'relay' ||
          this.demands.judgement.readings.profile === 'mitigation_nocdl'
        );
      case 'prevention is claimed':
        return this.demands.judgement.readings.profile === 'strict';
      case 'a log decides':
        return this.demands.judgement.readings.profile !== 'mitigation_nocdl';
      case 'honest coordinator':
        return !this.demands.rogueCoordinator;
      case 'ehc_check is in_cas':
        return true;
      case 'A4':
        return this.ended?.A4 ?? !this.isPromiseBroken();
      default:
        return this.ended?.[assumption] ?? true;
    }
  }
}

const seenAs = (lead: 'first' | 'then', each: Observation): string =>
  `${lead} at ${each.at} ms (seq ${each.seq}): ${sentence(each)}`;
