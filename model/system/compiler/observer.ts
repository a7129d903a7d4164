/**
 * An *observer* is a user's machine that gets events about what the parties do, and whose tags state a property. It must never reach the tag
 * `violated`, and must always leave the tag `pending`. This class checks its chart, derives those properties (`claims`), and runs it as a party.
 *
 * `seen.remarks` maps the text of each warning to its name. A claim with `needsEvent` counts as exercised only if the observer gets an event.
 */
import type { AnyStateMachine } from 'xstate';
import { handlerMatchesEvent } from '../../../model/machine/handlers.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { Chart, pathOf, transitionsOf } from '../../../model/system/chart.ts';
import { frozenDataCopy } from '../../../model/system/data.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import {
  type Behaviour,
  type BehaviourReaction,
  type ModelProperty,
  type PartyEvent,
  type StateCondition,
  type StateView,
  SystemRefused,
} from '../../../model/system/model.ts';
import { ContextFields } from './context-fields.ts';
import { MachineBehaviour } from './machine-behaviour.ts';
import type { MachineState } from './machine-state.ts';
import { eventsInBundle } from './observed-events.ts';
import { RoleWarnings } from './role-warnings.ts';

export const [VIOLATED, PENDING] = ['violated', 'pending'];

const ONLY_WATCHES = 'an observer only watches, so it has no messages, timers or promises: make it a role';

function defectOf(chart: Chart): string | undefined {
  const { nodes, tags, sends } = chart;
  const unknownTag = [...tags].find((tag) => tag !== VIOLATED && tag !== PENDING);
  if (unknownTag !== undefined)
    return `nothing reads the tag "${unknownTag}": ${nearestNameAdvice(unknownTag, [VIOLATED, PENDING])}`;
  if (tags.size === 0) return `it demands nothing: give a state the tag "${VIOLATED}" or "${PENDING}"`;
  if (sends.length > 0 || nodes.some(({ after, invoke }) => after.length + invoke.length > 0)) return ONLY_WATCHES;
  const left = nodes.find((node) => node.tags.includes(VIOLATED) && transitionsOf(node).some(({ target }) => target));
  if (left !== undefined) return `a transition leaves ${pathOf(left)}, but a violation is final: remove it`;
  return chart.whyNotRunnable();
}

/** `react` takes all events of one step at once, as `bundleOf` packs them. */
export class Observer implements Behaviour<MachineState> {
  /** The observer's id is also its role. No role of the author has a space in its name, so they cannot collide. */
  readonly id: string;
  readonly chart: Chart;
  readonly seen: RoleWarnings;
  /** The roles that it watches. */
  readonly roles: SystemDefinition['roles'];
  private readonly name: string;
  private readonly keepsOrder: boolean;
  private readonly machine: MachineBehaviour;

  /** Throws `SystemRefused` if the machine is unfit to be an observer. */
  constructor(name: string, machine: AnyStateMachine, roles: Observer['roles'], keepsOrder: boolean) {
    const id = `observer ${name}`;
    const chart = new Chart(machine);
    const defect = defectOf(chart);
    if (defect !== undefined) throw new SystemRefused(`${id}: ${defect}`);
    this.id = id;
    this.name = name;
    this.roles = roles;
    this.chart = chart;
    this.keepsOrder = keepsOrder;
    this.seen = new RoleWarnings(id, chart.nodes, new ContextFields(id, chart, [], false));
    const asParty = {
      id,
      chart,
      seen: this.seen,
      input: undefined,
      durable: true,
      atomic: true,
      waits: false,
    } as const;
    this.machine = new MachineBehaviour({ ...asParty, keepsOrder, addressees: (address) => [address] });
    this.start();
  }

  /** One property for each of the two tags that the machine uses. */
  get claims(): readonly ModelProperty[] {
    const { id, name, chart } = this;
    const { description } = chart.machine.root;
    const has =
      (tag: string, isWanted: boolean): StateCondition =>
      (world) =>
        world[id]?.[0]?.hasTag(tag) === isWanted;
    const safety: ModelProperty = {
      id: name,
      rule: description ?? `the ${id} never reaches the tag "${VIOLATED}"`,
      kind: 'always',
      holds: has(VIOLATED, false),
      observer: id,
      needsEvent: !this.onlyForbidsEvents,
    };
    const progress: ModelProperty = {
      id: chart.tags.has(VIOLATED) ? `${name}-ends` : name,
      rule: description ?? `the ${id} always leaves the tag "${PENDING}"`,
      kind: 'leadsTo',
      from: has(PENDING, true),
      holds: has(PENDING, false),
      observer: id,
    };
    return [...(chart.tags.has(VIOLATED) ? [safety] : []), ...(chart.tags.has(PENDING) ? [progress] : [])];
  }

  /** True if every transition is an unguarded violation. Such an observer gets no event in a correct system, so it counts as exercised without one. */
  private get onlyForbidsEvents(): boolean {
    const transitions = this.chart.nodes.flatMap(transitionsOf);
    const bans = transitions.filter(
      ({ guard, target }) => !guard && target?.some(({ tags }) => tags.includes(VIOLATED)),
    );
    return bans.length > 0 && bans.length === transitions.length;
  }

  /** Returns the observer's handlers for events of these types. Handlers and types may be wildcards. */
  handlersFor(types: readonly string[]): readonly string[] {
    return [...this.chart.handlers.keys()].filter((handler) =>
      types.some((type) => handlerMatchesEvent(handler, type) || handlerMatchesEvent(type, handler)),
    );
  }

  start(): BehaviourReaction<MachineState> {
    return this.withoutOutputs(this.machine.start());
  }

  react(first: MachineState, step: PartyEvent): BehaviourReaction<MachineState> | undefined {
    const isPending = ({ snapshot }: MachineState): boolean => snapshot.tags.has(PENDING);
    let state = first;
    let hasLeftPending = false;
    for (const event of eventsInBundle(step)) {
      if (state.snapshot.tags.has(VIOLATED)) break;
      const reaction = this.machine.react(state, frozenDataCopy(event, this.keepsOrder));
      if (reaction !== undefined) state = this.withoutOutputs(reaction).state;
      hasLeftPending ||= isPending(first) && !isPending(state);
    }
    if (hasLeftPending && isPending(state))
      this.seen.remarks.set(
        `${this.id} leaves "${PENDING}" and enters it again within one step, which does not count as leaving it: let it leave on an event of an earlier step, such as the sending of the response`,
        'observer-reenters',
      );
    return state.key === first.key ? undefined : { state, outputs: [] };
  }

  key({ key }: MachineState): string {
    return key;
  }

  view(state: MachineState): StateView {
    return this.machine.view(state);
  }

  renamed(state: MachineState, names: ReadonlyMap<string, string>): MachineState {
    return this.machine.renamed(state, names);
  }

  coverage(): ReturnType<MachineBehaviour['coverage']> {
    return this.machine.coverage();
  }

  forgetStates(): void {
    this.machine.forgetStates();
  }

  private withoutOutputs(reaction: BehaviourReaction<MachineState>): BehaviourReaction<MachineState> {
    if (reaction.outputs.length > 0) throw new SystemRefused(`${this.id}: ${ONLY_WATCHES}`);
    return reaction;
  }
}
