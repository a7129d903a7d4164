/**
 * Builds the generic engine's model of one composite under a draft, with the same faults and monitors as in the specialised engines. The parties are
 * the coordinator's *head*, which decides, one *leg* for each child, which exchanges the messages with it, the children, the operator, the log, and
 * the draft's added roles. A `place` is a child's index in the act. Saved runs depend on the order of the parties and events.
 */

import { foldsOfDraft } from '../../../model/composite/coordinator.ts';
import { type Draft, timersOf } from '../../../model/composite/draft.ts';
import { chartOf, mayGetAddressedMessages, outputsIn } from '../../../model/composite/generic-part.ts';
import { minPostsOf, parseJoinRule } from '../../../model/composite/join-rule.ts';
import {
  builtInMachine,
  type ChartName,
  type InitialStatesOfChildren,
  initialStateOfChild,
  kindOfChart,
} from '../../../model/composite/machines.ts';
import { PROMISED } from '../../../model/composite/promise-status.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import { type ChildGroup, type CompositeMessage, LOG_REPLIES, type LogAccess } from '../../../model/outputs.ts';
import { modelPropertiesOf } from '../../../model/system/claims.ts';
import { caveatsOf } from '../../../model/system/compiler/role-warnings.ts';
import {
  defaultNetworkCapacity,
  type GlobalStateView,
  type Model,
  type ModelledParty,
  type ModelProperty,
  type PartyObservation,
  type PartyView,
  repeatsOf,
  type StateCondition,
} from '../../../model/system/model.ts';
import { monitorSettingsFor, type Property } from '../../../properties/property.ts';
import { type Act, groupOf } from '../../composite/act.ts';
import { MAIN_SCENARIOS } from '../../composite/built-in-scenarios.ts';
import { SECOND_COORDINATOR_NAME } from '../../composite/engine-observation-ids.ts';
import type { CompositeScenario } from '../../composite/scenario.ts';
import type { MonitorSetup } from '../../generic/monitor-setup.ts';
import { type ChildKind, isMachineEditedByDraft, type LogCaller } from '../../model-checker/assembly.ts';
import { compositeRules, tellsRetriesApart } from '../composite/model-checked/assembly.ts';
import { type CompositeBounds, FAULT_FREE } from '../composite/model-checked/bounds.ts';
import { hasOperator, SWEEP } from '../composite/model-checked/spontaneous-events.ts';
import { isLeftOut, isRequired, whyNotClaimed } from '../composite/required.ts';
import { timingOf } from '../composite/simulated/timing.ts';
import { AddedRoles } from './added-roles.ts';
import { type FutureEffectsKey, Inbox } from './inbox.ts';
import { CompositeEvents } from './internal-events.ts';
import { type LogFacts, LogParty } from './log-party.ts';
import { CompositeParty, type PartyFacts } from './party.ts';
import { LOG, legGroupAndTags, type PartyWiring } from './party-wiring.ts';
import { ChartStepper } from './steps.ts';

export interface CompositeModelSetting {
  readonly act: Act;
  readonly bounds: CompositeBounds;
  /** `search` is a search for safety, `ends` one for liveness, and `run` a seeded run with a clock. In the last two, a crashed coordinator may stay away. */
  readonly mode: PartyWiring['mode'];
  /** If false, the roles that the draft's file adds neither crash nor stop. */
  readonly ownFaults?: boolean;
}

const NO_CLOCK = 'the generic engine keeps no time bounds';

const factsOfParty = (party: PartyView): PartyFacts => party as PartyView & PartyFacts;
const hasMark = (party: PartyView, mark: string): boolean => factsOfParty(party).marks.includes(mark);

/** Says whether a child counts towards a proven COMMIT. A child whose reservation was voided may still believe in its promise. */
function hasVoted(child: PartyView): boolean {
  const { promise, tags } = factsOfParty(child);
  return promise === 'ended' ? tags.has(PROMISED) : promise !== 'none';
}

const isDecided: StateCondition = ({ log = [] }) => log.some((each) => (each as PartyView & LogFacts).wasDecided);

/** Says whether a child has promised or the log holds a decision. Before that, a crashed coordinator must come back (assumption A7). */
const isStarted: StateCondition = (world) =>
  (world.child ?? []).some((each) => ['kept', 'ended'].includes(factsOfParty(each).promise)) || isDecided(world);

/** Like the built-in closure property, a `leadsTo` of the draft assumes that no child has a legal stop, and that the coordinator comes back. */
function excused(claim: ModelProperty): ModelProperty {
  const isExcused: StateCondition = ({ child = [], head = [] }) =>
    child.some((each) => hasMark(each, 'stopped')) || head.some((each) => hasMark(each, 'gone'));
  return claim.kind === 'leadsTo' ? { ...claim, holds: (world) => claim.holds(world) || isExcused(world) } : claim;
}

/** Gives a first and a last child with charts of their own the numbers 1 and 2. Any other child has 0. */
export function startsOfCharts({ open }: Draft): InitialStatesOfChildren {
  const { firstChild, lastChild } = open?.charts ?? {};
  return { ...(firstChild && { firstChild: 1 }), ...(lastChild && { lastChild: 2 }) };
}

/** The network that carries the messages of `sendTo` and `reply`. */
export function networkOf({ open }: Draft): Model['network'] {
  const { order = 'none', loses = true, repeats = true, redelivers, capacity } = open?.network ?? {};
  const links = { order, loses, ...repeatsOf(order, repeats, redelivers) };
  return { ...links, timely: false, capacity: capacity ?? defaultNetworkCapacity(order), partitions: 0 };
}

class Composition {
  private readonly draft: Draft;
  private readonly setting: CompositeModelSetting;
  private readonly assembly: ReturnType<typeof compositeRules>;
  private readonly heads: readonly string[];
  private readonly children: readonly {
    readonly id: string;
    readonly chart: ChartName;
    readonly kind: ChildKind;
    readonly group: ChildGroup;
  }[];
  private readonly added: AddedRoles;
  private readonly happenings: CompositeEvents;
  private readonly durations: readonly number[];
  private readonly sweepsAfter: number;
  private readonly steps = new Map<ChartName, ChartStepper>();
  private readonly inboxes = new Map<string, Inbox>();
  private readonly futures = new Map<string, FutureEffectsKey | undefined>();

  constructor(draft: Draft, setting: CompositeModelSetting) {
    const { act, bounds } = setting;
    this.draft = draft;
    this.setting = setting;
    this.assembly = compositeRules(draft, act, bounds);
    this.heads = bounds.secondCoordinator ? ['head 1', 'head 2'] : ['head'];
    const preparing = act.children.filter((child) => groupOf(child) === 'preparing').length;
    const starts = startsOfCharts(draft);
    this.children = act.children.map((child, place) => ({
      id: `child ${place + 1}`,
      chart:
        (['child', 'firstChild', 'lastChild'] as const)[
          initialStateOfChild({ written: { starts } }, place, preparing)
        ] ?? 'child',
      kind: { group: groupOf(child), verification: child.verification },
      group: groupOf(child),
    }));
    const children = this.children.map(({ id }) => id);
    const operators = hasOperator(draft, bounds) ? ['operator'] : [];
    const callers = [...this.heads, ...children, ...operators];
    this.added = new AddedRoles(draft.open, { head: this.heads, child: children }, callers);
    const timing = timingOf(act, MAIN_SCENARIOS[0] as CompositeScenario, draft.written?.timers);
    this.durations = timing.durations.flat();
    this.sweepsAfter = timing.faultsEndAt + timing.longestTtl;
    const least = minPostsOf(parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' }, preparing);
    const isEnough: StateCondition = ({ child = [] }) => child.slice(0, preparing).filter(hasVoted).length >= least;
    this.happenings = new CompositeEvents(this.assembly, { soon: timing.latency, outage: 3 * timing.retry }, isEnough);
  }

  model(keepsOrder = this.draft.open?.ordered === true): Model {
    const { draft, assembly, happenings, heads, children, setting } = this;
    const { open } = draft;
    const parties: readonly ModelledParty[] = [
      ...heads.map((id, head) => this.party('head', id, { head })),
      ...heads.flatMap((_, head) =>
        children.map((_child, place) => this.party('leg', this.legOf(head, place), { head, place })),
      ),
      ...children.map(({ id, chart }, place) => this.party(chart, id, { place })),
      ...(hasOperator(draft, setting.bounds) || open !== undefined ? [this.party('operator', 'operator', {})] : []),
      { id: LOG, role: 'log', behaviour: new LogParty(this.stepsOf('log'), assembly.eventsAtLog, heads), speaks: true },
    ];
    for (const kind of ['head', 'child'] as const) happenings.abandonedWrites(kind, this.accessesOf(kind));
    for (const each of assembly.spontaneous) {
      const chosen = [...heads.keys()].filter((head) => each.head === undefined || each.head === head);
      const legs = chosen.flatMap((head) =>
        children.map(({ group }, place) => ({ id: this.legOf(head, place), group })),
      );
      happenings.spontaneous(
        each,
        each.at === 'head'
          ? chosen.map((head) => ({ id: heads[head] as string }))
          : each.at === 'leg'
            ? legs
            : children,
        /** A run ends only if the sweeper, an operator that tries to write ABORT, stops once the log is decided. */
        each.name === SWEEP.name ? { when: (world) => !isDecided(world), after: this.sweepsAfter } : {},
      );
    }
    if (this.mayStayAway)
      for (const head of heads)
        happenings.add(
          head,
          'the coordinator stays away',
          { type: '$mark', mark: 'gone' },
          { fault: 'coordinator gone', when: draft.switches.A7 === 'on' ? isStarted : undefined },
        );
    const composite = { children: children.filter(({ group }) => group === 'preparing').length };
    const cast = this.added.buildParties(happenings.faults, setting.ownFaults ?? true, keepsOrder, composite);
    const network = networkOf(draft);
    const { warnings, blindSpot } = caveatsOf(cast.roleWarnings, open?.properties ?? {}, network);
    return {
      name: setting.act.compositeId,
      parties: [...parties, ...cast.parties],
      happenings: [...happenings.all, ...cast.happenings],
      faults: cast.faults,
      network,
      ...(open?.within !== undefined && { within: open.within as unknown as StateCondition }),
      claims: modelPropertiesOf(open?.properties ?? {}).map(excused),
      symmetric: [...(open === undefined ? this.alikeChildren() : []), ...cast.symmetric],
      warnings,
      /** The argument says that a search has only some of the faults. */
      blindSpot: () => blindSpot(true),
      /** Builds the model again. With `isKept` it keeps the order of Sets and keys. Without, it serves a short probe, which reaches further without faults. */
      ...(cast.parties.length > 0 &&
        !keepsOrder && {
          remade: (isKept) =>
            new Composition(draft, isKept ? setting : { ...setting, bounds: FAULT_FREE, ownFaults: false }).model(
              isKept,
            ),
        }),
    };
  }

  /** With a log, the children close a composite without the coordinator (CEF-TIM-13 and 14), so the coordinator need not come back. */
  private get mayStayAway(): boolean {
    const { mode, bounds } = this.setting;
    return mode !== 'search' && bounds.coordinatorCrashes > 0 && this.draft.rules.profile !== 'mitigation_nocdl';
  }

  /**
   * Groups the children of the same kind, each with its legs, for symmetry. It is not used if the draft has properties or roles, which may tell
   * children apart.
   */
  private alikeChildren(): Model['symmetric'] {
    const members = this.children.map(({ id, kind }, child) => ({
      key: JSON.stringify(kind),
      member: { parties: [id, ...this.heads.map((_, head) => this.legOf(head, child))], child },
    }));
    const keys = [...new Set(members.map(({ key }) => key))];
    return keys
      .map((key) => members.flatMap((each) => (each.key === key ? [each.member] : [])))
      .filter(({ length }) => length > 1);
  }

  private legOf(head: number, place: number): string {
    return `leg ${head * this.children.length + place + 1}`;
  }

  private stepsOf(name: ChartName): ChartStepper {
    const kind = kindOfChart(name);
    const steps = this.steps.getOrInsertComputed(
      name,
      () => new ChartStepper(kind, chartOf(this.draft, name), builtInMachine(this.draft, kind)),
    );
    return steps;
  }

  private outputsOf(kind: ChartName): ReturnType<typeof outputsIn> {
    const names = kind === 'child' ? [...new Set(this.children.map(({ chart }) => chart))] : [kind];
    return names.flatMap((name) => outputsIn(chartOf(this.draft, name).machine));
  }

  private messagesOf(kind: ChartName): readonly CompositeMessage[] {
    return this.outputsOf(kind).flatMap((output) =>
      output.type === 'send' && output.to === undefined ? [output.message] : [],
    );
  }

  /** Returns the accesses to the log that a party may make. A draft with functions gets all, because one of its actions may compute any. */
  private accessesOf(kind: LogCaller): readonly LogAccess[] {
    const writes = [{ value: 'ABORT' }, { value: 'COMMIT' }, { value: 'COMMIT', guarded: true }] as const;
    const all: readonly LogAccess[] = [
      { operation: 'read' },
      ...writes.map((write) => ({ operation: 'cas', ...write }) as const),
    ];
    const named = this.outputsOf(kind).flatMap((output) =>
      output.type === 'call' ? [JSON.stringify(output.access)] : [],
    );
    return this.draft.open === undefined ? all.filter((access) => named.includes(JSON.stringify(access))) : all;
  }

  /** Returns the inbox of the child at this index, or without one the inbox that all legs use. */
  private inboxOf(place?: number): Inbox {
    const { messageKey: kindOf, eventsAtChild: arrivalsAtChild, eventsAtLeg: arrivalsAtLeg } = this.assembly;
    const kind = place === undefined ? undefined : this.children[place]?.kind;
    const key = JSON.stringify(kind ?? 'leg');
    const inbox =
      this.inboxes.get(key) ??
      (kind === undefined
        ? new Inbox(this.messagesOf('child'), (message) => kindOf(message, 'leg'), arrivalsAtLeg)
        : new Inbox(
            this.messagesOf('leg'),
            (message) => kindOf(message, 'child'),
            (message, isRevoked) => arrivalsAtChild(message, kind, isRevoked),
          ));
    this.inboxes.set(key, inbox);
    return inbox;
  }

  /** Returns what decides whether a waiting message still matters. It is undefined if the chart can get events that are not known beforehand. */
  private futuresOf(name: ChartName, inbox: Inbox, mayCrash: boolean): FutureEffectsKey | undefined {
    const key = `${name} ${[...this.inboxes.values()].indexOf(inbox)} ${mayCrash}`;
    return this.futures.getOrInsertComputed(key, () =>
      mayGetAddressedMessages(this.draft, name) ? undefined : this.newFuturesOf(name, inbox, mayCrash),
    );
  }

  private newFuturesOf(name: ChartName, inbox: Inbox, mayCrash: boolean): FutureEffectsKey {
    const kind = kindOfChart(name);
    const orders = this.outputsOf('head').flatMap((output) => (output.type === 'tell' ? [output.order] : []));
    const timers = timersOf(this.draft).map((timer) => `TIMER.${timer}`);
    const types =
      kind === 'leg' ? orders.filter((order) => mayCrash || order !== 'CRASH') : [...timers, ...LOG_REPLIES];
    const possible: readonly EventObject[] = [
      ...inbox.events,
      ...types.map((type) => ({ type })),
      ...this.assembly.spontaneous.flatMap(({ at, event }) => (at === kind && event !== undefined ? [event] : [])),
      ...(kind === 'child' && hasOperator(this.draft, this.setting.bounds) ? this.messagesOf('operator') : []),
    ];
    return this.stepsOf(name).futureEffectsKey(possible);
  }

  private party(name: ChartName, id: string, { head = 0, place }: { head?: number; place?: number }): ModelledParty {
    const { draft, assembly, children, heads, added } = this;
    const { act, bounds, mode } = this.setting;
    const kind = kindOfChart(name) as PartyWiring['kind'];
    const inbox = kind === 'leg' ? this.inboxOf() : kind === 'child' ? this.inboxOf(place) : undefined;
    const timers = timersOf(draft);
    const first = (kind === 'child' ? (place ?? 0) + 1 : 0) * timers.length;
    /** Only the built-in head is known to send its legs CRASH exactly when it crashes. */
    const countsCrashes = kind === 'leg' && mode !== 'run' && draft.open?.charts.head === undefined;
    const places = children.flatMap((child, at) =>
      [child.id, ...heads.map((_, each) => this.legOf(each, at))].map((each) => [each, at] as const),
    );
    const wiring: PartyWiring = {
      kind,
      id,
      mode,
      inbox,
      maxCountedCrashes: countsCrashes ? bounds.coordinatorCrashes : 0,
      stepper: this.stepsOf(name),
      siblings: kind === 'child' ? children.map(({ chart }) => this.stepsOf(chart)) : [],
      party: head === 1 ? SECOND_COORDINATOR_NAME : undefined,
      group: children[place ?? 0]?.group ?? 'preparing',
      childIndexOf: (of) => places.find(([each]) => each === of)?.[1],
      link:
        place === undefined
          ? undefined
          : kind === 'leg'
            ? { to: [children[place]?.id as string], inbox: this.inboxOf(place) }
            : { to: heads.map((_, each) => this.legOf(each, place)), inbox: this.inboxOf() },
      futureEffectsKey: (crashes) =>
        inbox && this.futuresOf(name, inbox, !countsCrashes || crashes < bounds.coordinatorCrashes),
      head: heads[head] as string,
      legs:
        kind === 'head'
          ? children.map(({ group }, at) => ({
              id: this.legOf(head, at),
              group,
              text: legGroupAndTags(group, this.stepsOf('leg').initial),
            }))
          : [],
      folds: foldsOfDraft(draft, parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' }),
      recipientsOf: assembly.recipientsOf,
      timers: new Map(
        timers.map((timer, index) => [timer, mode === 'run' ? (this.durations[first + index] as number) : 1]),
      ),
      addressed: (to, event) => added.addressed(to, event),
      needsNoStepOfItsOwn: (access) =>
        bounds.logAccess === 'atomic' &&
        assembly.outcomes(kind as LogCaller, access).join() === 'answered' &&
        assembly.eventsAtLog(access, kind as LogCaller, false).length === 1,
      client: added.clientOf(id),
      edited: assembly.edited ?? [],
      checksRetries: kind === 'child' && isMachineEditedByDraft(assembly, 'child') && !tellsRetriesApart(draft),
      splitsLogAccess: bounds.logAccess === 'split' && kind !== 'operator' && added.clientOf(id) === undefined,
    };
    if (inbox !== undefined) this.happenings.deliveries(id, inbox, mode);
    if (kind !== 'leg') this.happenings.accesses(id, kind, this.accessesOf(kind));
    return {
      id,
      role: kind,
      behaviour: new CompositeParty(wiring),
      speaks: true,
      ...(kind === 'leg' && { host: heads[head] as string }),
    };
  }
}

/** Throws `MachineRefused` if a chart of the draft cannot be run. */
export const compositeModel = (draft: Draft, setting: CompositeModelSetting): Model =>
  new Composition(draft, setting).model();

/** Returns the monitors' set-up. The last observation of a run says which assumptions have held, so there is one ending for each combination. */
export function compositeJudging(
  draft: Draft,
  { act, mode }: CompositeModelSetting,
  properties: readonly Property[],
): MonitorSetup {
  const children = act.children.map((child) => ({
    child: child.child,
    required: child.required,
    ...(groupOf(child) === 'unprepared' && { unprepared: true }),
  }));
  const ended = (A4: boolean, A7: boolean, coordinator: 'up' | 'gone'): PartyObservation => ({
    role: 'engine',
    body: { type: 'run.ended', quiet: true, assumptions: { A4, A5: true, A6: true, A7 }, coordinator },
  });
  /** In a seeded run, as in the specialised simulator, a coordinator that may wait for ever has not failed to decide. */
  const mayWait = mode === 'run' && draft.rules.restartPolicy === 'wait';
  const factsOf = (world: GlobalStateView): string =>
    [
      !world.child?.some((each) => hasMark(each, 'stopped')),
      !mayWait || isStarted(world),
      world.head?.every((each) => hasMark(each, 'gone')) === true ? 'gone' : 'up',
    ].join();
  const endings = [true, false].flatMap((A4) =>
    [true, false].flatMap((A7) =>
      (['up', 'gone'] as const).map((coordinator) => ({
        when: (world: GlobalStateView) => factsOf(world) === [A4, A7, coordinator].join(),
        said: ended(A4, A7, coordinator),
      })),
    ),
  );
  return {
    properties,
    judgement: monitorSettingsFor(draft.switches),
    children: act.children.map(
      (child) =>
        ({
          name: child.child,
          about: groupOf(child) === 'preparing' ? 'required' : groupOf(child),
        }) as MonitorSetup['children'][number],
    ),
    prologue: [{ role: 'engine', body: { type: 'composite.issued', children, joinRule: act.joinRule } }],
    ending: undefined,
    endings,
    endsInRetries: true,
    excuse: (property) => (isRequired(property, draft) ? undefined : whyNotClaimed(property, draft)),
    unjudged: (property) =>
      isLeftOut(property, draft) ? whyNotClaimed(property, draft) : property.id === 'TB' ? NO_CLOCK : undefined,
  };
}
