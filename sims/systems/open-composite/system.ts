/**
 * Makes a composite under a draft with functions (added roles or properties) available to the commands as a `System`. `genericComposite` wraps one
 * model. `GenericCompositeSystem` serves seeded runs of any act, and builds a model for each act on first use.
 *
 * `sent` is what identifies the system to a job, and `replayedUnder` is the `--draft` that a replay needs. `ownsStimuli` says that the model defines
 * which events can happen, so a replay that meets other ones blames the model. `keepInThread` keeps the jobs out of worker threads, since functions
 * cannot be sent there. The property TB bounds time, which this engine cannot check.
 */

import type * as z from 'zod';
import type { Draft } from '../../../model/composite/draft.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import { modelPropertiesOf } from '../../../model/system/claims.ts';
import { type MonitorSettings, monitorSettingsFor, type Property } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import { type Act, actSchema, whyNotSimulable, withChildren } from '../../composite/act.ts';
import { claimProperty } from '../../generic/compiled.ts';
import { type GenericScenario, genericScenarioSchema } from '../../generic/scenario.ts';
import { GenericSimulator } from '../../generic/simulator.ts';
import { GenericSystem } from '../../generic/system.ts';
import type { Choices } from '../../run/choices.ts';
import type { Recorder } from '../../run/observations/recorder.ts';
import { keepInThread } from '../../run/systems/in-thread.ts';
import type { SystemKind } from '../../run/systems/kind.ts';
import { SystemWithDefaults } from '../../run/systems/plain-system.ts';
import type { CampaignFault, RunOutcome, System } from '../../system.ts';
import { allowOptionValue } from '../composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../composite/model-checked/bounds.ts';
import { compositeBounds, compositeSettingSchema } from '../composite/model-checked/explorable.ts';
import { countChildrenWithOwnMachine } from '../composite/model-checked/small-closure.ts';
import { canComeUp, isLeftOut, isRequired } from '../composite/required.ts';
import { whyNotJudged } from '../composite/switch-support.ts';
import { type CompositeModelSetting, compositeJudging, compositeModel } from './model.ts';

const FAILURE_FILE = { format: 'composite-finality/open-composite-failure', version: 1 } as const;

/** `monitors` are the built-in properties to check; the draft's own are always checked. `stored` goes into failure files. */
export function genericComposite(
  draft: Draft,
  setting: CompositeModelSetting,
  monitors: readonly Property[],
  stored: object = {},
): GenericSystem {
  const system = new GenericSystem({
    name: draft.name,
    digest: draft.written?.digest ?? '',
    model: compositeModel(draft, setting),
    judging: compositeJudging(draft, setting, monitors),
    stored,
  });
  /** The header of a trace names the draft that the file starts from. */
  return Object.assign(system, { written: draft.written });
}

/** The faults that a seeded run may have. Each run draws a few of them. */
const IN_RUNS: CompositeBounds = {
  ...FAULT_FREE,
  logAccess: 'split',
  coordinatorCrashes: 2,
  childCrashes: 2,
  logOutages: 2,
  lostReplies: 'all',
  refusedWithoutValue: true,
  unreachable: true,
  refusals: true,
  storeDown: true,
  atOnce: true,
  replica: true,
  attacks: 1,
  revocations: 1,
  stops: 1,
  operatorActs: 1,
  impatience: 1,
  rogueActs: 2,
  logRestarts: 1,
  logCollections: 1,
};

/** A run's saved choices mean something else under other faults. So an act with other than the usual faults names them, also in a failure file. */
const simulatedActSchema = actSchema.extend({
  faults: compositeSettingSchema.pick({ allow: true, logAccess: true }).optional(),
});
export type SimulatedAct = z.infer<typeof simulatedActSchema>;

/** Returns the act with its faults named, if `limits` changes any of the usual bounds of seeded runs. */
export function actUnder(act: Act, limits: Partial<CompositeBounds> = {}): SimulatedAct {
  if (Object.keys(limits).length === 0) return act;
  const bounds = { ...IN_RUNS, ...limits };
  return { ...act, faults: { allow: allowOptionValue(bounds), logAccess: bounds.logAccess } };
}

const boundsOf = ({ faults }: SimulatedAct): Parsed<CompositeBounds> =>
  faults === undefined ? parsed(IN_RUNS) : compositeBounds(faults);

/** A trace's lines have numbers only within one model, so each recorder remembers the model of its last run. */
const MODEL_OF_RECORDER = new WeakMap<Recorder, GenericSystem>();

/** A composite that retries never comes to rest, so a whole run takes thousands of steps, however early it has failed. */
class CompositeRunSimulator extends GenericSimulator {
  private readonly system: GenericSystem;

  constructor(system: GenericSystem, scenario: GenericScenario) {
    super(system.compiled, scenario);
    this.system = system;
  }

  runUntilViolated(choices: Choices, property: number, mostEvents: number): RunOutcome {
    return this.runUntil(choices, (steps) => this.violatedAt[property] !== -1 || steps > mostEvents);
  }

  protected override runUntil(choices: Choices, isOver: (steps: number) => boolean): RunOutcome {
    if (this.recorder !== undefined) MODEL_OF_RECORDER.set(this.recorder, this.system);
    return super.runUntil(choices, isOver);
  }
}

/** Returns the act with an optional last child, if the others can remain required. */
function withOptionalChild(draft: Draft, act: SimulatedAct): SimulatedAct {
  const last = act.children.at(-1);
  const hasRoom =
    act.joinRule === 'ALL_REQUIRED' && act.children.length > Math.max(1, countChildrenWithOwnMachine(draft));
  if (last === undefined || !hasRoom || act.children.some(({ noPrepare }) => noPrepare === true)) return act;
  return { ...act, joinRule: 'ALL_THEN_OPTIONAL', children: act.children.with(-1, { ...last, required: false }) };
}

export class GenericCompositeSystem
  extends SystemWithDefaults<Act, GenericScenario>
  implements System<Act, GenericScenario>
{
  readonly draft: Draft;
  readonly name: string;
  readonly sent: Pick<Draft, 'name' | 'written'>;
  readonly replayedUnder: string;
  readonly failureFile = FAILURE_FILE;
  readonly ownsStimuli = true;
  /** A replay costs as much as dozens on the specialised simulator. */
  readonly shrinkBudget = 400;
  readonly properties: readonly Property[];
  override readonly judgement: MonitorSettings;
  private readonly byAct = new Map<string, GenericSystem>();

  constructor(draft: Draft) {
    super();
    const { name, written } = draft;
    this.draft = draft;
    this.name = name;
    this.sent = { name, ...(written && { written }) };
    this.replayedUnder = name;
    this.properties = [...PROPERTIES, ...modelPropertiesOf(draft.open?.properties ?? {}).map(claimProperty)];
    this.judgement = monitorSettingsFor(draft.switches);
    keepInThread(this);
  }

  override isRequired(property: Property): boolean {
    return !this.isLeftOut(property) && isRequired(property, this.draft);
  }

  override isLeftOut(property: Property): boolean {
    return property.id === 'TB' || isLeftOut(property, this.draft);
  }

  cannotPass({ id }: Property): boolean {
    return whyNotJudged('generic', this.draft, id) !== undefined;
  }

  override canComeUp(property: Property, act: Act): boolean {
    return canComeUp(property, act);
  }

  simulation(act: Act, scenario: GenericScenario): GenericSimulator {
    return new CompositeRunSimulator(this.systemFor(act, scenario.variant), scenario);
  }

  trace(recorder: Recorder, act: Act, end?: number): readonly Observation[] {
    return (MODEL_OF_RECORDER.get(recorder) ?? this.systemFor(act)).trace(recorder, act, end);
  }

  /** Offers a smaller act for shrinking. Saved choices are named by party, so only the last child can go, and none if the draft's properties might name it. */
  override simpler(act: Act, scenario: GenericScenario): readonly (readonly [Act, GenericScenario])[] {
    const { length } = act.children;
    return length > 2 && this.properties.length === PROPERTIES.length
      ? [[withChildren(act, (index) => index < length - 1), scenario]]
      : [];
  }

  size(act: Act): readonly [number] {
    return [act.children.length];
  }

  nameOf({ compositeId }: Act): string {
    return compositeId;
  }

  /** Whether a fault of the composite can occur depends on the draft, so a campaign requires only the faults of the added roles. */
  faults(act: Act, scenarios: readonly GenericScenario[]): readonly CampaignFault[] {
    const roles = Object.keys(this.draft.open?.roles ?? {});
    const isOwn = ({ name }: CampaignFault) => roles.some((role) => name.endsWith(` ${role}`));
    return this.systemFor(act)
      .faults(act, scenarios)
      .map((fault) => (fault.use === 'required' && !isOwn(fault) ? { ...fault, use: 'optional' } : fault));
  }

  private systemFor(act: SimulatedAct, variant?: GenericScenario['variant']): GenericSystem {
    return this.byAct.getOrInsertComputed(JSON.stringify([act, variant]), () => this.makeSystem(act, variant));
  }

  private makeSystem(act: SimulatedAct, variant: GenericScenario['variant']): GenericSystem {
    const bounds = boundsOf(act);
    if (!bounds.ok) throw new RangeError(`${act.faults?.allow} is no list of faults`);
    const setting = {
      act: variant === 'optional child' ? withOptionalChild(this.draft, act) : act,
      bounds: variant === 'two coordinators' ? { ...bounds.value, secondCoordinator: true } : bounds.value,
      mode: 'run',
    } as const;
    return genericComposite(this.draft, setting, PROPERTIES);
  }
}

export const GENERIC_COMPOSITE: SystemKind<Act, GenericScenario> = {
  name: 'open composite',
  failureFile: FAILURE_FILE,
  act: simulatedActSchema,
  scenario: genericScenarioSchema,
  propertyIds: null,
  named: (name: string): Parsed<System<Act, GenericScenario>> =>
    refused('/draft', `${name} has functions, which only its file says`, `name it: --draft ${name}`),
  misfit(system, act) {
    const bounds = boundsOf(act);
    return bounds.ok
      ? whyNotSimulable(act, (system as GenericCompositeSystem).draft.switches.profile)
      : bounds.problems[0];
  },
};
