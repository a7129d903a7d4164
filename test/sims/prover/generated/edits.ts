/**
 * Random edits of the reference's charts. An edit is plain data, so a failing draft is printed whole, and shrinks. The states,
 * events and handlers that it can name are read from the charts.
 */
import * as fc from 'fast-check';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import type { DraftDefinition } from '../../../../model/composite/draft-definition.ts';
import { MACHINE_BUILDERS } from '../../../../model/composite/machines.ts';
import * as outputs from '../../../../model/machine/draft-outputs.ts';
import {
  type Branch,
  branchesIn,
  branchesOf,
  type ChartStateConfig,
  statesWithPathsIn,
} from '../../../../model/machine/redraw.ts';
import { type AnyStates, type Edit as ChartEdit, edited } from '../../../drafts/edited.ts';

type Role = 'head' | 'leg' | 'child' | 'log';
type Action = { readonly type: string; readonly params: object };

/** What a state does on an event. `target` is a path from the root. */
interface Reaction {
  readonly target: string | null;
  readonly actions: readonly Action[];
}

export type Edit =
  | { kind: 'set a handler'; role: Role; state: string; event: string; reaction: Reaction }
  | { kind: 'remove a handler'; role: Role; state: string; event: string }
  | { kind: 'retarget'; role: Role; state: string; event: string; target: string }
  | { kind: 'add an action'; role: Role; state: string; event: string; action: Action }
  | { kind: 'remove the tags'; role: Role; state: string }
  /** A timer of the draft's own, which one handler starts and one state reacts to. */
  | { kind: 'timer'; role: Role; state: string; event: string; firesIn: string; reaction: Reaction }
  /** A state in the middle of a transition, which is left on a timer of its own. */
  | { kind: 'pause'; role: Role; state: string; event: string; tags: string[]; survivesCrash: boolean }
  /** A child waits for the decision in a new state, and polls the log. */
  | { kind: 'poll'; tags: string[]; writesAbort: boolean; wakesOn: 'CRASH' | 'RESTART' }
  /** A message is sent with one value of a field and repeated with another. Its receiver reacts to one of them. */
  | {
      kind: 'message';
      from: 'leg' | 'child';
      field: string;
      values: readonly [unknown, unknown];
      awaited: 0 | 1;
      reaction: Reaction;
    }
  | { kind: 'answer'; state: string; event: string; reply: string }
  /** After a restart or a collection, the log gives one answer to all reads, and one to all writes. */
  | { kind: 'forgetful log'; event: 'COLLECT' | 'CRASH'; read: string; write: string };

const ROOTS: Readonly<Record<Role, string>> = { head: 'head', leg: 'leg', child: 'child', log: 'decision-log' };
const chartOf = (role: Role): ChartStateConfig =>
  MACHINE_BUILDERS[role](REFERENCE.rules).machine.config as ChartStateConfig;

/** States that only other rules or rare acts reach. An edit there would change nothing. */
const RARE =
  /^(RESERVING|POSTING|CANNOT|REFUSED|COMPENSAT|ATTEMPTING|OPTIONAL|SPLIT|STALLED|CONTAINED|UNKNOWN)|\.(writing|refusing|receipt)$/;
const RARE_EVENTS =
  /^(ROGUE|OPERATOR|COMPENSATE|ATTEMPT|WRITE|EFFECT|UNDO|TIMER\.provider|FOLD\.(all_cannot|all_settled))/;

function statesOf(role: Role): readonly (readonly [path: string, state: ChartStateConfig])[] {
  const all = [...statesWithPathsIn(chartOf(role))].map(([state, path]) => [path.join('.'), state] as const);
  return all.filter(([path]) => path !== '' && !RARE.test(path));
}

const path = (role: Role) => fc.constantFrom(...statesOf(role).map(([name]) => name));
/** A state that waits for events, unlike one that is left at once. */
const restingPath = (role: Role) =>
  fc.constantFrom(...statesOf(role).flatMap(([name, { always }]) => (always === undefined ? [name] : [])));

function handler(role: Role): fc.Arbitrary<{ state: string; event: string }> {
  const all = statesOf(role).flatMap(([state, { on = {} }]) =>
    Object.keys(on).flatMap((event) => (RARE_EVENTS.test(event) ? [] : [{ state, event }])),
  );
  const aroundCrashes = all.filter(({ event }) => event === 'CRASH' || event === 'RESTART');
  return fc.oneof(
    fc.constantFrom(...all),
    fc.constantFrom(...all),
    fc.constantFrom(...(aroundCrashes.length > 0 ? aroundCrashes : all)),
  );
}

const { call, disarm, resume, send, start, tell } = outputs;
const CALLS = [call({ operation: 'read' }), call({ operation: 'cas', value: 'ABORT' })];
const ALERT = outputs.observe({ type: 'alert', code: 'HOLD_LIMIT' });

const ACTIONS: Readonly<Record<Exclude<Role, 'log'>, readonly Action[]>> = {
  head: [
    ...CALLS,
    start('deadline'),
    start('retry'),
    disarm('deadline'),
    disarm('redrive'),
    tell('RESEND'),
    tell('ASK'),
    tell('CRASH'),
    ALERT,
  ],
  leg: [
    send({ type: 'PREPARE' }),
    send({ type: 'PREPARE', retry: true }),
    send({ type: 'DECISION', value: 'ABORT', evidence: false }),
    ALERT,
  ],
  child: [
    ...CALLS,
    start('reservation'),
    resume('reservation'),
    start('retry'),
    disarm('reservation'),
    disarm('retry'),
    send({ type: 'REPORT', state: 'PREPARED' }),
    ALERT,
  ],
};

const EVENTS: Readonly<Record<Exclude<Role, 'log'>, readonly string[]>> = {
  head: ['CRASH', 'RESTART', 'START', 'HANDLE.revoked', 'TIMER.deadline', 'TIMER.resend', 'TIMER.retry', 'CAS.unknown'],
  leg: ['CRASH', 'RESEND', 'ASK', 'VOTE.PREPARED', 'PREPARE_FAILED', 'REPORT'],
  child: [
    'CRASH',
    'RESTART',
    'PREPARE',
    'DECISION',
    'REVOKED',
    'IMPATIENT',
    'STOP',
    'TIMER.reservation',
    'TIMER.retry',
  ],
};

/** Where a child that has promised may go. The first ones are harmless, and the last ones end its promise. */
const AFTER_A_PROMISE = [
  'PREPARED.reading',
  'PREPARED.waiting',
  'PREPARED.HOLD',
  'PREPARED.casing',
  'RELEASE_DUE',
  'POST_DUE',
];

function target(role: Role, state: string): fc.Arbitrary<string> {
  return role === 'child' && state.startsWith('PREPARED') ? fc.constantFrom(...AFTER_A_PROMISE) : path(role);
}

const reaction = (role: Exclude<Role, 'log'>, state: string): fc.Arbitrary<Reaction> =>
  fc.record({
    target: fc.option(target(role, state), { freq: 3 }),
    actions: fc.array(fc.constantFrom(...ACTIONS[role]), { maxLength: 1 }),
  });

const party = fc.constantFrom<Exclude<Role, 'log'>>('child', 'child', 'head', 'leg');
const caller = fc.constantFrom<'child' | 'head'>('child', 'child', 'head');
const tags = fc.constantFrom<string[]>([], ['promised']);

/** Names that the engines use for fields of their own, and one that they do not. */
const FIELDS = ['retry', 'retry', 'retry', 'from', 'act', 'value', 'vote', 'verification', 'state', 'round'];
const VALUES: readonly (readonly [unknown, unknown])[] = [
  [1, 2],
  [false, true],
  ['accepted', 'refused'],
  ['COMMIT', 'ABORT'],
];
const READ_REPLIES = ['READ.unknown', 'READ.EMPTY', 'READ.COMMIT', 'READ.ABORT'];
const WRITE_REPLIES = ['CAS.unknown', 'CAS.refused_no_value', 'CAS.refused_handle', 'CAS.refused.ABORT', 'CAS.won'];

/** Adds a constant `kind`, and the fields that were drawn before. */
const of = (kind: Edit['kind'], known: object, drawn: Record<string, fc.Arbitrary<unknown>> = {}): fc.Arbitrary<Edit> =>
  fc.record(drawn).map((fields) => ({ kind, ...known, ...fields }) as Edit);

const atHandler = <R extends Role>(
  role: fc.Arbitrary<R>,
  more: (place: { role: R; state: string; event: string }) => fc.Arbitrary<Edit>,
): fc.Arbitrary<Edit> => role.chain((role) => handler(role).chain((place) => more({ role, ...place })));

export const edit: fc.Arbitrary<Edit> = fc.oneof(
  party.chain((role) =>
    restingPath(role).chain((state) =>
      of(
        'set a handler',
        { role, state },
        { event: fc.constantFrom(...EVENTS[role]), reaction: reaction(role, state) },
      ),
    ),
  ),
  atHandler(party, (place) => of('remove a handler', place)),
  atHandler(party, (place) => of('retarget', place, { target: target(place.role, place.state) })),
  atHandler(party, (place) => of('add an action', place, { action: fc.constantFrom(...ACTIONS[place.role]) })),
  fc.constantFrom<Edit>(
    { kind: 'remove the tags', role: 'child', state: 'PREPARED' },
    { kind: 'remove the tags', role: 'child', state: 'EFFECTUATED' },
    { kind: 'remove the tags', role: 'log', state: 'COMMIT' },
  ),
  atHandler(caller, (place) => {
    const firesIn = place.role === 'child' ? 'PREPARED' : 'COLLECTING';
    return of('timer', { ...place, firesIn }, { reaction: reaction(place.role, firesIn) });
  }),
  atHandler(caller, (place) =>
    of('pause', place, { tags: place.role === 'child' ? tags : fc.constant([]), survivesCrash: fc.boolean() }),
  ),
  of('poll', {}, { tags, writesAbort: fc.boolean(), wakesOn: fc.constantFrom('RESTART', 'CRASH') }),
  {
    weight: 2,
    arbitrary: fc.constantFrom<'leg' | 'child'>('leg', 'leg', 'child').chain((from) =>
      of(
        'message',
        { from },
        {
          field: fc.constantFrom(...FIELDS),
          values: fc.constantFrom(...VALUES),
          awaited: fc.constantFrom(0, 1),
          reaction: from === 'leg' ? reaction('child', 'PREPARED') : reaction('leg', 'ASKED'),
        },
      ),
    ),
  },
  atHandler(fc.constant<Role>('log'), ({ state, event }) =>
    of(
      'answer',
      { state, event },
      { reply: fc.constantFrom(...(event.startsWith('READ') ? READ_REPLIES : WRITE_REPLIES)) },
    ),
  ),
  of(
    'forgetful log',
    {},
    {
      event: fc.constantFrom('COLLECT', 'CRASH'),
      read: fc.constantFrom(...READ_REPLIES),
      write: fc.constantFrom(...WRITE_REPLIES),
    },
  ),
);

const stateAt = (states: AnyStates, dotted: string): AnyStates =>
  dotted.split('.').reduce((parent, name) => parent.states[name], { states });

const idOf = (role: Role, dotted: string): string => `#${ROOTS[role]}.${dotted}`;

const branchOf = (role: Role, { target, actions }: Reaction): Branch => ({
  ...(target !== null && { target: idOf(role, target) }),
  actions: [...actions],
});

/** The branch that the reference takes in the usual case. */
const lastBranch = (states: AnyStates, { state, event }: { state: string; event: string }) =>
  branchesOf(stateAt(states, state), event).at(-1) as ReturnType<typeof branchesOf>[number];

/** A target as a path from the root, so that it means the same in another state. */
function absolute(role: Role, source: string, relative: string | undefined): string {
  if (relative === undefined) return idOf(role, source);
  if (relative.startsWith('#')) return relative;
  return idOf(
    role,
    relative.startsWith('.') ? source + relative : [...source.split('.').slice(0, -1), relative].join('.'),
  );
}

function pause(states: AnyStates, each: Extract<Edit, { kind: 'pause' }>, name: string): void {
  const branch = lastBranch(states, each);
  const onward = absolute(each.role, each.state, branch.target);
  const afterCrash = each.role === 'head' ? { CRASH: 'DOWN' } : { RESTART: { actions: start(name) } };
  states[name] = {
    tags: each.tags,
    entry: [start(name)],
    on: { [`TIMER.${name}`]: onward, ...(each.survivesCrash && afterCrash) },
  };
  branch.target = idOf(each.role, name);
}

function poll(states: AnyStates, { tags, writesAbort, wakesOn }: Extract<Edit, { kind: 'poll' }>): void {
  const again = { target: 'waiting', actions: start('reservation') };
  const [post, release] = ['#child.POST_DUE', '#child.RELEASE_DUE'];
  const wakes = { target: '.waiting', actions: start('reservation') };
  lastBranch(states, { state: 'PREPARING', event: 'READ.EMPTY' }).target = 'POLLING';
  states.POLLING = {
    tags,
    initial: 'waiting',
    on: { CRASH: '.waiting', [wakesOn]: wakes },
    states: {
      waiting: { on: { 'TIMER.reservation': 'reading' } },
      reading: {
        entry: [call({ operation: 'read' })],
        on: {
          'READ.COMMIT': post,
          'READ.ABORT': release,
          'READ.EMPTY': writesAbort ? 'writing' : again,
          'READ.unknown': again,
        },
      },
      writing: {
        entry: [call({ operation: 'cas', value: 'ABORT' })],
        on: { 'CAS.won': release, 'CAS.refused.ABORT': release, 'CAS.refused.COMMIT': post, 'CAS.*': again },
      },
    },
  };
}

function message(
  { from, field, values, awaited, reaction }: Extract<Edit, { kind: 'message' }>,
  type: string,
): Changes {
  const [first, repeat] = values.map((value) => send({ type, [field]: value }));
  const guard: Branch['guard'] = ({ event }) => event[field] === values[awaited];
  if (from === 'leg')
    return {
      leg: ({ VOTED }) => {
        VOTED.entry.push(first);
        VOTED.on.RESEND = { actions: repeat };
      },
      child: ({ PREPARED }) => Object.assign(PREPARED.on, { [type]: { guard, ...branchOf('child', reaction) } }),
    };
  return {
    child: ({ PREPARED }) => {
      PREPARED.entry.push(first);
      branchesOf(PREPARED, 'PREPARE')
        .at(-1)
        ?.actions.push(repeat as Action);
    },
    leg: ({ ASKED }) => Object.assign(ASKED.on, { [type]: { guard, ...branchOf('leg', reaction) } }),
  };
}

type Changes = { readonly [Name in Role]?: ChartEdit };

const answering = (reply: string): Branch => ({ actions: [outputs.answer(reply as never)] });

/** `name`: for what the edit adds. */
function changesOf(each: Edit, name: string): Changes {
  const change = (role: Role, how: ChartEdit): Changes => ({ [role]: how });
  switch (each.kind) {
    case 'set a handler':
      return change(each.role, (states) =>
        Object.assign(stateAt(states, each.state).on, { [each.event]: branchOf(each.role, each.reaction) }),
      );
    case 'remove a handler':
      return change(each.role, (states) => delete stateAt(states, each.state).on[each.event]);
    case 'retarget':
      return change(each.role, (states) =>
        Object.assign(lastBranch(states, each), { target: idOf(each.role, each.target) }),
      );
    case 'add an action':
      return change(each.role, (states) => lastBranch(states, each).actions.push(each.action));
    case 'remove the tags':
      return change(each.role, (states) => stateAt(states, each.state).tags.splice(0));
    case 'timer':
      return change(each.role, (states) => {
        lastBranch(states, each).actions.push(start(name));
        states[each.firesIn].on[`TIMER.${name}`] = branchOf(each.role, each.reaction);
      });
    case 'pause':
      return change(each.role, (states) => pause(states, each, name));
    case 'poll':
      return { child: (states) => poll(states, each) };
    case 'message':
      return message(each, name);
    case 'answer':
      return change('log', (states) => {
        const [branch] = branchesIn(states[each.state].on[each.event]);
        const others = [branch?.actions ?? []].flat().filter((action) => (action as Action).type !== 'answer');
        states[each.state].on[each.event] = { ...branch, actions: [...others, outputs.answer(each.reply as never)] };
      });
    case 'forgetful log':
      return change('log', (states) => {
        for (const decided of [states.COMMIT, states.ABORT]) decided.on[each.event] = name;
        states[name] = {
          on: { READ: answering(each.read), 'CAS.COMMIT': answering(each.write), 'CAS.ABORT': answering(each.write) },
        };
      });
  }
}

export function draftWith(edits: readonly Edit[]): DraftDefinition {
  const changes = edits.map((each, index) => changesOf(each, `ADDED_${index + 1}`));
  const roles = (Object.keys(ROOTS) as Role[]).filter((role) => changes.some((each) => role in each));
  const allOf =
    (role: Role): ChartEdit =>
    (states, chart) =>
      changes.map((each) => each[role]?.(states, chart));
  return edited(Object.fromEntries(roles.map((role) => [role, allOf(role)])));
}
