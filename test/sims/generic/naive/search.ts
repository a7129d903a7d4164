/**
 * Every state of a sketch and every fair cycle, found in the plainest way and by the rules of docs/extras/own-models/own-systems.md. It uses no
 * code of the engine, and no XState.
 */
import { type Action, NODES, type Seen, type Sketch, type STATES, type Transition, type Trigger } from './sketches.ts';

interface Party {
  state: (typeof STATES)[number];
  saved: boolean;
  noted: boolean;
  joined: number[];
  status: 'up' | 'down' | 'stopped';
  /** Of `T`, `after` and `done`: those that are still to come. After a crash, those that a restart takes up again. */
  pending: Trigger[];
  inbox: { from: number; type: 'M' | 'N' }[];
}

interface World {
  parties: Party[];
  hasStruck: boolean;
}

interface Edge {
  readonly to: number;
  /** `1 T`: the party, and what happens to it. */
  readonly name: string;
  readonly isFault: boolean;
  /** The timers that it starts anew and the promises that it abandons, by their names. */
  readonly renews: readonly string[];
}

export interface Graph {
  readonly seen: readonly (readonly Seen[])[];
  readonly edges: readonly (readonly Edge[])[];
  /** By state: whether each party is up. */
  readonly up?: readonly (readonly boolean[])[];
}

const MOST = { states: 1_500, messages: 4 };
const HUB = 0;
const EVERY_NODE = NODES.map((_, index) => index + 1);

const roleOf = (sketch: Sketch, who: number) => (who === HUB ? sketch.hub : sketch.node);
const without = (pending: readonly Trigger[], ...gone: Trigger[]) => pending.filter((each) => !gone.includes(each));
const begunIn = (sketch: Sketch, who: number, state: Party['state']) =>
  (['after', 'done'] as const).filter((each) => roleOf(sketch, who).states[state][each] !== undefined);

const fresh = (sketch: Sketch, who: number): Party => ({
  state: 'a',
  saved: false,
  noted: false,
  joined: [],
  status: 'up',
  pending: begunIn(sketch, who, 'a'),
  inbox: [],
});

/** One thing that a step does. A crash may fall between two of these, and between the receivers of one. */
type Deed = { readonly change: (party: Party) => void } | { readonly type: 'M' | 'N'; readonly to: readonly number[] };

function deedsOf(action: Action, who: number, party: Party, from: number | undefined): readonly Deed[] {
  const sets = (fields: Partial<Party>): readonly Deed[] => [{ change: (each) => void Object.assign(each, fields) }];
  const tells = (receivers: readonly number[]) => receivers.map((to): Deed => ({ type: 'N', to: [to] }));
  switch (action) {
    case 'save':
    case 'erase':
      return sets({ saved: action === 'save' });
    case 'note':
      return sets({ noted: true });
    case 'plain':
      return sets({});
    case 'join':
      return sets({ joined: [...new Set([...party.joined, ...(from === undefined ? [] : [from])])] });
    case 'renew':
      return [...sets({}), ...sets({ pending: [...without(party.pending, 'T'), 'T'] })];
    case 'send':
      return [{ type: 'M', to: who === HUB ? EVERY_NODE : [HUB] }];
    case 'reply':
      return tells(from === undefined ? [] : [from]);
    case 'tellJoined':
      return tells(party.joined);
    case 'tellInTurn':
      return tells(EVERY_NODE);
  }
}

const copyOf = ({ parties, hasStruck }: World): World => ({
  parties: parties.map((party) => ({ ...party, inbox: [...party.inbox] })),
  hasStruck,
});

function post(world: World, from: number, type: 'M' | 'N', receivers: readonly number[]): void {
  for (const party of receivers.map((to) => world.parties[to] as Party))
    if (party.status !== 'stopped') party.inbox.push({ from, type });
}

/** `stored`: the party as it was when its state was last saved. */
function crashed(sketch: Sketch, before: World, who: number, stored: Party): World {
  const world = copyOf(before);
  const { saved, inbox } = world.parties[who] as Party;
  const { state, pending } = roleOf(sketch, who).keepsState ? stored : fresh(sketch, who);
  const isForGood = sketch.fault?.kind === 'stop';
  world.parties[who] = {
    ...fresh(sketch, who),
    state,
    saved,
    /** An `after` starts anew even if it has fired before. */
    pending: [...without(pending, 'T', 'after'), ...without(begunIn(sketch, who, state), 'done')],
    ...(isForGood ? { status: 'stopped' } : { status: 'down', inbox }),
  };
  return { ...world, hasStruck: true };
}

/** The world after a transition, and those in which the party has crashed inside it. */
function taking(sketch: Sketch, before: World, who: number, { target, actions }: Transition, from?: number) {
  const world = copyOf(before);
  const party = world.parties[who] as Party;
  const halfway: World[] = [];
  for (const action of actions)
    for (const deed of deedsOf(action, who, party, from)) {
      if ('change' in deed) deed.change(party);
      else {
        for (const only of deed.to.length > 1 ? deed.to : []) {
          halfway.push(copyOf(world));
          post(halfway.at(-1) as World, who, deed.type, [only]);
        }
        post(world, who, deed.type, deed.to);
      }
      halfway.push(copyOf(world));
    }
  if (target !== undefined) {
    party.state = target;
    party.pending = [...without(party.pending, 'after', 'done'), ...begunIn(sketch, who, target)];
  }
  return { world, halfway };
}

function* stepsOf(sketch: Sketch, world: World, who: number): Generator<Omit<Edge, 'to'> & { readonly next: World }> {
  const party = world.parties[who] as Party;
  const mayCrash = !world.hasStruck && sketch.fault?.role === (who === HUB ? 'hub' : 'node');
  const changed = (fields: Partial<Party>): World => ({
    ...world,
    parties: world.parties.with(who, { ...party, ...fields }),
  });
  const fault = (next: World) => ({ next, name: 'a fault', isFault: true, renews: [] });
  /** Each state invokes a promise of its own, so the end of one does not serve another. */
  const nameOf = (trigger: Trigger) => (trigger === 'done' ? `${who} ${party.state} done` : `${who} ${trigger}`);
  function* on(trigger: Trigger, used: World, from?: number) {
    const name = `${nameOf(trigger)}${from ?? ''}`;
    const transition = roleOf(sketch, who).states[party.state][trigger];
    if (transition === undefined || (transition.guard !== undefined && !party[transition.guard])) {
      if (trigger !== 'GO') yield { next: used, name, isFault: false, renews: [] };
      return;
    }
    const { world: next, halfway } = taking(sketch, used, who, transition, from);
    const renewed = [
      ...(transition.target ? ['after', 'done'] : []),
      ...(transition.actions.includes('renew') ? ['T'] : []),
    ];
    /** Only what has been running can be started anew or abandoned. */
    const renews = party.pending.filter((each) => renewed.includes(each)).map(nameOf);
    yield { next, name, isFault: false, renews };
    if (!mayCrash) return;
    const after = next.parties[who] as Party;
    yield fault(
      crashed(
        sketch,
        roleOf(sketch, who).keepsState && (transition.target || trigger === 'done') ? used : next,
        who,
        after,
      ),
    );
    for (const each of halfway) for (const stored of [party, after]) yield fault(crashed(sketch, each, who, stored));
  }
  if (party.status === 'down')
    yield { next: changed({ status: 'up' }), name: `${who} restart`, isFault: false, renews: [] };
  for (const [place, { from, type }] of party.inbox.entries()) {
    if (sketch.order === 'fifo' && party.inbox.findIndex((each) => each.from === from) < place) continue;
    const used = changed({ inbox: party.inbox.toSpliced(place, 1) });
    if (sketch.loses) yield fault(used);
    if (party.status === 'up') yield* on(type, used, from);
  }
  if (party.status !== 'up') return;
  if (mayCrash) yield fault(crashed(sketch, world, who, party));
  yield* on('GO', world);
  for (const trigger of party.pending) yield* on(trigger, changed({ pending: without(party.pending, trigger) }));
}

/** Undefined if the sketch has too many states or messages. */
export function graphOf(sketch: Sketch): Graph | undefined {
  const worlds: World[] = [];
  const numbers = new Map<string, number>();
  const numberOf = (world: World): number => {
    const inOrder = (inbox: Party['inbox']) =>
      inbox.toSorted((a, b) => a.from - b.from || (sketch.order === 'fifo' ? 0 : a.type.localeCompare(b.type)));
    const key = JSON.stringify([
      world.hasStruck,
      world.parties.map((party) =>
        Object.values({ ...party, pending: party.pending.toSorted(), inbox: inOrder(party.inbox) }),
      ),
    ]);
    if (!numbers.has(key)) numbers.set(key, worlds.push(world) - 1);
    return numbers.get(key) as number;
  };
  numberOf({ parties: [HUB, ...EVERY_NODE].map((who) => fresh(sketch, who)), hasStruck: false });
  const edges: Edge[][] = [];
  for (const world of worlds) {
    if (worlds.length > MOST.states || world.parties.some(({ inbox }) => inbox.length > MOST.messages))
      return undefined;
    const steps = world.parties.flatMap((_, who) => [...stepsOf(sketch, world, who)]);
    edges.push(steps.map(({ next, ...edge }) => ({ ...edge, to: numberOf(next) })));
  }
  const up = worlds.map(({ parties }) => parties.map(({ status }) => status === 'up'));
  return { seen: worlds.map(({ parties }) => parties), edges, up };
}

/** Each role and state in which a party is left, outside the proper ends, when only faults or steps without any effect remain. */
export function waitingIn({ seen, edges, up = [] }: Graph, ends: readonly string[]): readonly string[] {
  const isEnd = (state: number) => (edges[state] ?? []).every(({ to, isFault }) => isFault || to === state);
  const waitersIn = (state: number) =>
    (seen[state] ?? []).flatMap((party, who) =>
      up[state]?.[who] && !ends.includes(party.state) ? `${who === HUB ? 'hub' : 'node'} in ${party.state}` : [],
    );
  return [...new Set([...seen.keys()].filter(isEnd).flatMap(waitersIn))].sort();
}

function closureOf(start: readonly number[], next: (state: number) => readonly number[]): ReadonlySet<number> {
  const reached = new Set(start);
  for (const state of reached) for (const each of next(state)) reached.add(each);
  return reached;
}

/** Whether a run can stay among these states for ever, without a fault, and neglect nothing. */
function hasFairCycle({ edges }: Graph, states: ReadonlySet<number>): boolean {
  const calm = (state: number) => (edges[state] ?? []).filter(({ isFault }) => !isFault);
  const [forward, backward] = [new Map<number, number[]>(), new Map<number, number[]>()];
  for (const state of states) [forward, backward].map((each) => each.set(state, []));
  for (const state of states)
    for (const { to } of calm(state).filter((edge) => states.has(edge.to))) {
      forward.get(state)?.push(to);
      backward.get(to)?.push(state);
    }
  const left = new Set(states);
  for (const first of left) {
    const ahead = closureOf([first], (state) => forward.get(state) ?? []);
    const cycle = closureOf([first], (state) => (backward.get(state) ?? []).filter((each) => ahead.has(each)));
    for (const state of cycle) left.delete(state);
    const taken = [...cycle].flatMap(calm).filter(({ to }) => cycle.has(to));
    const isPossible = (name: string) => (state: number) => calm(state).some((edge) => edge.name === name);
    const isTimer = (name: string) => /T|after/.test(name);
    const isPromise = (name: string) => name.endsWith('done');
    /** A timer that is started anew need not fire. A promise may be abandoned, but not by timers alone. */
    const isServed = (name: string) =>
      taken.some(
        (edge) => edge.name === name || (edge.renews.includes(name) && !(isPromise(name) && isTimer(edge.name))),
      );
    const unserved = [...new Set([...cycle].flatMap(calm).map(({ name }) => name))].filter((name) => !isServed(name));
    if (unserved.some((name) => [...cycle].every(isPossible(name)))) continue;
    const waiting = unserved.find(isPromise);
    if (waiting === undefined) return true;
    if (hasFairCycle({ edges, seen: [] }, new Set([...cycle].filter((state) => !isPossible(waiting)(state)))))
      return true;
  }
  return false;
}

type Holds = (seen: readonly Seen[]) => boolean;

export function leadsToVerdict(graph: Graph, from: Holds, to: Holds): string {
  const { seen, edges } = graph;
  const arisen = [...seen.keys()].filter((state) => from(seen[state] ?? []));
  const isOpen = (state: number) => !to(seen[state] ?? []);
  const owing = closureOf(arisen.filter(isOpen), (state) => (edges[state] ?? []).map((edge) => edge.to).filter(isOpen));
  return hasFairCycle(graph, owing) ? 'violated' : arisen.length > 0 ? 'held' : 'not exercised';
}
