/**
 * Judges a recorded trace as a stream: bytes in, verdicts out. Composites may be interleaved; each has its own judge,
 * whose memory does not grow with the length of the trace.
 */

import { type Draft, parseDraft, REFERENCE } from '../../../model/composite/draft.ts';
import type { SwitchValue } from '../../../model/composite/switches.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import type { TimeUnit } from '../../../model/files/times.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import type { Observation, ObservationType } from '../../../model/observation.ts';
import { claimsOf } from '../../../model/system/claims.ts';
import { assumptionsUnder } from '../../../properties/claims.ts';
import { type Judgement, judgementFor, type Property, type PropertyId } from '../../../properties/property.ts';
import { DELEGATION_PROPERTIES, PROPERTIES, SAGA_PROPERTIES, TESTED_PROPERTIES } from '../../../properties/registry.ts';
import type { TraceResult } from '../../../properties/results/trace-result.ts';
import { SAGA_FAMILY } from '../../sagas/model/draft.ts';
import { CompositeCheck } from './composite-check.ts';
import { CompositesJudged } from './composites-judged.ts';
import { ownProperty } from './own-properties.ts';
import { SagaHistory } from './saga-histories.ts';
import { TraceReader } from './trace-reader.ts';
import { TraceTimelines } from './trace-timelines.ts';
import { Unopened } from './unopened.ts';

export interface TraceCheckOptions {
  /** What children act on. If absent, the draft in the trace's header decides, else `reread`. */
  readonly trust?: SwitchValue<'decision_trust'>;
  /** The coordinator is not trusted. */
  readonly rogueCoordinator?: boolean;
  /** Required even if the trace never exercises them. */
  readonly named?: readonly PropertyId[];
  /** Takes the place of the draft in the trace's header: its readings, claims and own properties. */
  readonly draft?: Draft;
  /** Maximum number of open composites. */
  readonly mostOpen?: number;
}

/** By the observation that begins the task or the saga. */
const OF_ANOTHER_KIND: Readonly<Partial<Record<ObservationType, readonly Property[]>>> = {
  'task.delegated': DELEGATION_PROPERTIES,
  'saga.started': SAGA_PROPERTIES,
};

export class TraceCheck {
  private readonly options: TraceCheckOptions;
  private readonly composites: CompositesJudged;
  private readonly timelines = new TraceTimelines();
  private readonly histories = new SagaHistory();
  private readonly reader: TraceReader;
  private readonly unopened: Unopened;
  /** Those of a composite. */
  private readonly properties: readonly Property[];
  private judgement: Judgement = judgementFor(REFERENCE.switches, 'recorder');

  constructor(options: TraceCheckOptions = {}) {
    this.options = options;
    const own = claimsOf(options.draft?.open?.properties ?? {}).map(ownProperty);
    this.properties = own.length === 0 ? PROPERTIES : [...PROPERTIES, ...own];
    this.composites = new CompositesJudged((first) => this.checkOf(first), options.mostOpen);
    this.reader = new TraceReader({
      header: ({ draft, complete }) => this.settle(draft, complete === true),
      observation: (observation, line) => {
        this.timelines.add(observation);
        this.unopened.observe(observation, !this.composites.has(observation.composite));
        return this.composites.observe(observation, line);
      },
    });
    this.unopened = new Unopened(this.reader.unknown);
  }

  write(chunk: Uint8Array): Parsed<null> {
    return this.reader.write(chunk);
  }

  /** The unit of the times, if it is not milliseconds. They are converted. */
  get timeUnit(): TimeUnit | undefined {
    return this.reader.clock.unit;
  }

  /** `file` is the name that the result shows. */
  end(file: string): Parsed<TraceResult> {
    const size = this.reader.end();
    if (!size.ok) return size;
    this.unopened.end();
    const unknownNames = this.reader.unknown.all();
    const unknown = unknownNames.length === 0 ? {} : { unknownNames };
    return parsed({ file, ...size.value, ...unknown, ...this.composites.results() });
  }

  private settle(name: string | undefined, isComplete: boolean): Parsed<null> {
    const { trust } = this.options;
    /** Our engines write complete traces and say so. A trace that only names a draft may be written by hand. */
    const witness = isComplete ? 'model' : 'recorder';
    /** No property of a delegated task or of a saga depends on its draft. */
    if ([GATE_FAMILY, SAGA_FAMILY].some(({ prefix }) => name?.startsWith(prefix))) {
      this.judgement = { ...this.judgement, witness, isComplete };
      return parsed(null);
    }
    const asked = this.options.draft;
    const draft: Parsed<Draft> | undefined =
      asked !== undefined ? parsed(asked) : name === undefined ? undefined : parseDraft(name);
    if (draft?.ok) this.judgement = { ...judgementFor(draft.value.switches, witness), isComplete };
    /** Without a draft it is a real system: the facts are complete, and reports of its parties are claims. */
    if (name === undefined && isComplete) this.judgement = { ...this.judgement, witness: 'harness', isComplete };
    if (trust !== undefined)
      this.judgement = { ...this.judgement, readings: { ...this.judgement.readings, decision_trust: trust } };
    /**
     * Branches that act on the manager's message use two-phase commit with presumed abort, which does not record
     * aborts.
     */
    if (trust === 'relay' && draft === undefined) this.judgement = { ...this.judgement, presumedAbort: true };
    if (draft === undefined || draft.ok || trust !== undefined) return parsed(null);
    return { ok: false, problems: draft.problems.map((problem) => ({ ...problem, pointer: '/draft' })) };
  }

  /** The judge of a composite, a delegated task or a saga. The first observation shows which of these it is. */
  private checkOf(first: Observation): CompositeCheck {
    const { composite: name, type } = first;
    const side = first.type === 'task.delegated' ? first.tested : undefined;
    const { draft, named = [] } = this.options;
    const rogueCoordinator = this.options.rogueCoordinator === true || draft?.switches.coordinator === 'rogue';
    const properties = side === undefined ? (OF_ANOTHER_KIND[type] ?? this.properties) : TESTED_PROPERTIES[side];
    const demands = {
      judgement: this.judgement,
      rogueCoordinator,
      named,
      unknown: this.reader.unknown,
      ...(draft !== undefined && { assumptionsOf: (property: Property) => assumptionsUnder(property, draft) }),
    };
    return new CompositeCheck(
      name,
      demands,
      properties,
      this.timelines,
      type === 'saga.started' ? this.histories : undefined,
    );
  }
}
