/**
 * This file wraps the monitors of a composite as the model checker's `Observer`. The compiled draft has numbered the
 * observations and has joined the monitors into one, as it does for the simulator. So most members here only translate the
 * model checker's question into a look-up there.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { Observation, ObservationBody } from '../../../../model/observation.ts';
import { LOG_REPLIES, type LogAccess } from '../../../../model/outputs.ts';
import { IntLists } from '../../../../properties/int-tables.ts';
import type { Property } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { registrySteps } from '../../../../properties/registry-steps.ts';
import { type Act, compositeName, groupOf } from '../../../composite/act.ts';
import { CompiledDraft } from '../../../composite/compiled-draft.ts';
import { EngineObservationIds, SECOND_COORDINATOR_NAME, SIDE } from '../../../composite/engine-observation-ids.ts';
import { CAS_ABORT, CAS_COMMIT, READ } from '../../../composite/log-accesses.ts';
import type { MonitorResult, ObservationId, ObservationSource, Observer } from '../../../model-checker/observer.ts';

/** Whether the main search can check a property. TB needs a clock, and liveness depends on cycles, not on single steps. */
export function isStepProperty({ id, kind }: Property): boolean {
  return kind === 'safety' && id !== 'TB';
}

export const STEP_PROPERTIES = PROPERTIES.filter(isStepProperty);

/** The role that a trace shows for each source of observations. */
const ROLES = {
  head: 'coordinator',
  leg: 'coordinator',
  child: 'child',
  log: 'log',
  operator: 'operator',
  engine: 'engine',
} as const;

/** The index of each party in the tables of the engine's observations. */
const SIDES = {
  head: SIDE.coordinator,
  'second head': SIDE.secondCoordinator,
  child: SIDE.child,
  operator: SIDE.operator,
} as const;

/** A memory is the number of a joint state of the monitors. This one is the state before any observation. */
const EMPTY_MEMORY = 0;
const SECOND_HEAD = 1;

function indexOfAccess(access: LogAccess): number {
  if (access.operation === 'read') return READ;
  return access.value === 'ABORT' ? CAS_ABORT : CAS_COMMIT;
}

export function compositeObserver(draft: Draft, act: Act, properties: readonly Property[]): Observer {
  const compiled = new CompiledDraft(draft, properties);
  const engineIds = new EngineObservationIds(compiled);
  // A step of the joint monitor returns nothing, and leaves the next global state, the next local state and its verdicts in the monitor's
  // fields.
  const monitor = compiled.jointMonitor;
  const step = (globalMemory: number, localMemory: number, id: ObservationId): MonitorResult => {
    monitor.step(
      globalMemory,
      localMemory,
      id,
      compiled.abstractObservations[id] as (typeof compiled.abstractObservations)[number],
    );
    const { exercised, violated, unjudged } = monitor.verdict.sets;
    return {
      globalMemory: monitor.nextGlobalState,
      localMemory: monitor.nextLocalState,
      exercised,
      violated,
      unjudged,
    };
  };
  // The prologue is the observation that begins every trace.
  const prologue = engineIds.issued(
    act.children.map((child) => ({
      child: child.child,
      required: child.required,
      ...(groupOf(child) === 'unprepared' ? { unprepared: true } : {}),
    })),
    act.joinRule,
  );
  const observation = observationDecoder(compiled, act);
  return {
    properties: properties.map(({ id }) => id),
    initialMemory: step(EMPTY_MEMORY, EMPTY_MEMORY, prologue).globalMemory,
    prologue,
    step,
    // A path ends at rest, with no legal stop (A4) and with a log that answers (A6). `A7` says whether a coordinator
    // has run until a child was prepared or the log had decided, and `up` whether a coordinator is still running.
    ended: (globalMemory, { A7, up }) =>
      step(globalMemory, EMPTY_MEMORY, engineIds.runEnded({ quiet: true, A4: true, A6: true, A7, up })),
    // The reduction of covered states asks the joint monitor in which single monitors two memories differ.
    memories: monitor,
    statesOf: (index, globalMemory, localMemory) => monitor.statesOf(index, globalMemory, localMemory),
    emitted: observationEncoder(compiled),
    forGroup: (id, group) => {
      if (group === 'preparing') return id;
      return group === 'optional' ? compiled.idAboutOptionalChild(id) : compiled.idAboutPostOnlyChild(id);
    },
    // If two composites share a register of the log, a write of one is foreign to the other.
    asForeignWrite: (id) => compiled.idAsForeignWrite(id),
    // Each of the two is `NOT_OBSERVED` unless the event is that kind of message.
    delivered: (event) => [engineIds.decisionReceived(event), engineIds.prepareReceived(event)],
    fired: (party, timer) => engineIds.timerFired(SIDES[party], timer),
    crashed: (party) => engineIds.crashed[SIDES[party]] as ObservationId,
    restarted: (party) => engineIds.restarted[SIDES[party]] as ObservationId,
    invoked: (party, access) => engineIds.logInvoked(SIDES[party], indexOfAccess(access)),
    answered: (party, access, reply) =>
      engineIds.logAnswered(SIDES[party], indexOfAccess(access), LOG_REPLIES.indexOf(reply)),
    countRegistrySteps: registryStepCounter(observation),
    observation,
  };
}

/** A transition emits the same object every time, so each source caches its ids by that object. */
function observationEncoder(compiled: CompiledDraft): Observer['emitted'] {
  const caches = new Map<ObservationSource, WeakMap<ObservationBody, ObservationId>>(
    (['head', 'leg', 'child', 'log', 'operator'] as const).map((source) => [source, new WeakMap()]),
  );
  return (source, head, body, isAboutChild) => {
    const cache = caches.get(source);
    let id = cache?.get(body);
    if (id === undefined) {
      id = compiled.observationId(ROLES[source], body, isAboutChild);
      cache?.set(body, id);
    }
    // `SECOND_HEAD` is the model checker's number for the second coordinator, and `SECOND_COORDINATOR_NAME` is its name in a trace.
    return head === SECOND_HEAD ? compiled.idBySecondCoordinator(id, SECOND_COORDINATOR_NAME) : id;
  };
}

/** The model checker has no clock, so the position of an observation is also its time. */
function observationDecoder(compiled: CompiledDraft, act: Act): Observer['observation'] {
  const handles = new Map(act.children.map(({ child, handle }) => [child, handle]));
  return (id, seq, child, composite) => {
    const abstractObservation = compiled.abstractObservations[id];
    if (abstractObservation === undefined) throw new RangeError(`no observation has the id ${id}`);
    const { role, body } = abstractObservation;
    const isByChild = role === 'child' && child !== undefined;
    const handle = isByChild ? handles.get(child) : undefined;
    return {
      seq,
      at: seq,
      composite: compositeName(act, composite),
      role,
      party: isByChild ? child : (abstractObservation.party ?? role),
      ...(child === undefined ? {} : { child }),
      ...(handle === undefined ? {} : { handle }),
      ...body,
    } as Observation;
  };
}

/**
 * This observation is no registry step. It is appended where the real trace goes on, so that a decision which is sent last
 * in a step is not taken for the end of the trace, and counted too early.
 */
const FILLER = { seq: 0, composite: '', role: 'engine', party: 'engine', type: 'log.up' } as Observation;

const sendingOf = (received: Observation): Observation =>
  ({ ...received, type: 'decision.sent', role: 'coordinator', party: 'coordinator', child: 'child' }) as Observation;

/**
 * `registrySteps` expects a full trace, so the observations of one step get as much of a trace around them as it needs. It
 * counts the sending of a decision only if that decision is received later, or if the sending ends the trace.
 */
function registryStepCounter(observation: Observer['observation']): Observer['countRegistrySteps'] {
  // The counts are cached. `keys` gives each distinct list of integers a number, and one such list describes a step.
  const keys = new IntLists();
  const knownCounts: number[] = [];
  return (observations, isEndOfTrace) => {
    for (const { id, isAboutChild, composite } of observations) keys.add(id).add(composite * 2 + Number(isAboutChild));
    const key = keys.add(Number(isEndOfTrace)).number();
    const known = knownCounts[key];
    if (known !== undefined) return known;
    const ofStep = observations.map(({ id, isAboutChild, composite }, seq) =>
      observation(id, seq, isAboutChild ? 'child' : undefined, composite),
    );
    // A decision that is received in this step was sent in an earlier one, which has not counted it. So it counts here.
    const earlier = ofStep.filter(({ type }) => type === 'decision.received').map(sendingOf);
    const count = registrySteps([...earlier, ...ofStep, ...(isEndOfTrace ? [] : [FILLER])]).length;
    knownCounts[key] = count;
    return count;
  };
}
