/** The verdict on a run of a program that calls: its claim against the effects that were counted. */
import { keyClashIn } from '../advice/evidence.ts';
import { advise } from '../advice/reasons.ts';
import { type Limit, whyStuck } from '../advice/why-stuck.ts';
import { type Effect, isFirst, type Service, type Spec } from '../file/spec.ts';
import { harmsIn } from './diagnosis.ts';
import { type Change, callsIn, changesIn, type Event } from './events.ts';
import { type Claim, countsOf, luckyIn, type Tally } from './monitors.ts';
import type { Harm } from './rules.ts';

/** `ended` claims nothing but that the work is over; `escalated` hands it to a person; `unknown` asks to be run again. */
export type Outcome = 'done' | 'failed' | 'ended' | 'escalated' | 'unknown';

type Orders = Record<string, string[]>;

export interface CallerRun {
  readonly spec: Spec;
  readonly events: readonly Event[];
  /** What probes found in the program's own stores. */
  readonly probed: readonly Change[];
  readonly outcome: Outcome;
  /** How its last start ended, and its last words. */
  readonly said: string;
  /** Set if the harness has ended the run. */
  readonly limit: Limit | undefined;
  /** The orders of the run without faults; undefined if this is that run. */
  readonly expected: Orders | undefined;
  scrubbed(text: string): string;
}

export interface CallerVerdict {
  readonly harms: readonly Harm[];
  /** Further rules that the run breaks, most likely as a consequence. */
  readonly consequences: readonly Harm[];
  readonly warnings: readonly string[];
  readonly orders: Orders;
  /** What is left, in a form that can be compared. */
  readonly world: string;
  /** Why the run cannot be compared with the one without faults. */
  readonly differs?: string;
}

interface Account extends Tally {
  /** Null if the program has one order: then a second value of `same` is a second effect. */
  readonly order: string | null;
  readonly events: readonly Event[];
  readonly service: Service | undefined;
}

const CLAIMS: Readonly<Record<Outcome, Claim>> = {
  done: 'stands',
  failed: 'gone',
  ended: 'settled',
  escalated: 'open',
  unknown: 'open',
};
const SAID: Readonly<Record<Outcome, string>> = {
  done: 'the program reported success',
  failed: 'the program reported failure',
  ended: 'the program has ended',
  escalated: '',
  unknown: '',
};

export function judgeCaller(run: CallerRun): CallerVerdict {
  const { spec, events, expected, outcome, scrubbed } = run;
  const begun = callsIn(events).filter(({ verb }) => isFirst(verb));
  const ordersOf = (name: string) =>
    [...new Set(begun.filter(({ effect }) => effect === name).map(({ subject }) => scrubbed(subject)))].sort();
  const orders = Object.fromEntries(spec.effects.map(({ name }) => [name, ordersOf(name)]));
  const known = expected ?? orders;
  const accounts = spec.effects.flatMap((effect) => accountsOf(effect, known[effect.name] ?? [], run));
  const all = accounts.map((account) => {
    const [first] = callsIn(account.events);
    const order = account.order === null ? null : (first?.subject ?? account.order);
    return harmsIn(account, { ...account, all: events, order, said: SAID[outcome] }).map((harm) =>
      account.order === null ? harm : { ...harm, order: account.order, harm: `${harm.harm} (${account.order})` },
    );
  });
  const counted = all.flatMap((harms) => harms.slice(0, 1));
  const others = [stuck(run), CLAIMS[outcome] === 'open' ? undefined : split(spec, accounts)].filter(
    (harm) => harm !== undefined,
  );
  const foreign = spec.effects.find(
    ({ name }) => (known[name]?.length ?? 0) > 1 && orders[name]?.some((order) => !known[name]?.includes(order)),
  );
  return {
    harms: counted.length > 0 ? counted : others.slice(0, 1),
    consequences: [...all.flat(), ...others],
    warnings: [
      ...accounts.flatMap(({ effect, events: own, claim, service }) =>
        luckyIn(effect, own, claim, service?.key !== undefined),
      ),
      ...(outcome === 'escalated' ? ['the program handed the order to a person'] : []),
    ],
    orders: expected === undefined ? orders : {},
    world: JSON.stringify(accounts.map(({ changes }) => Object.values(countsOf(changes)).join(''))),
    ...(foreign === undefined
      ? {}
      : {
          differs: `"${foreign.same}" of ${foreign.name} has other values than without faults: the program differs from run to run, or "same" names the wrong field`,
        }),
  };
}

function accountsOf(effect: Effect, orders: readonly string[], run: CallerRun): readonly Account[] {
  const { spec, probed, outcome, expected, scrubbed } = run;
  /** Without faults a program that claims nothing must have done everything. */
  const claimed = expected === undefined && outcome === 'ended' ? 'stands' : CLAIMS[outcome];
  const claim = effect.optional === true ? 'open' : claimed;
  const service = spec.services.find(({ name }) => name === effect.at);
  return (orders.length > 1 ? orders : [null]).map((order) => {
    const isOwn = (about: { readonly effect: string | null; readonly subject: string }) =>
      about.effect === effect.name && (order === null || scrubbed(about.subject) === order);
    const events = run.events.filter(
      (event) => event.type !== 'note' && isOwn(event.type === 'late' ? event.call : event),
    );
    const changes = [...run.events.flatMap(changesIn), ...probed].filter(isOwn);
    return { effect: effect.name, order, claim, events, changes, service };
  });
}

function stuck({ spec, events, outcome, expected, said, limit }: CallerRun): Harm | undefined {
  if (expected === undefined && outcome !== 'done' && outcome !== 'ended')
    return {
      rule: 'EFFECT-WORKS',
      effect: null,
      harm: 'the program does not succeed even without faults',
      ...(limit?.kind === 'calls'
        ? advise('works/many-calls', spec.limits)
        : (keyClashIn(events) ?? advise('works/exit', { said }))),
    };
  if (outcome !== 'unknown') return undefined;
  const harm = limit?.kind === 'time' ? 'the program hangs' : 'the program never comes to an outcome';
  return { rule: 'EFFECT-ENDS', effect: null, harm, ...whyStuck(events, spec, limit, said) };
}

function split({ allOrNone = [] }: Spec, accounts: readonly Account[]): Harm | undefined {
  const members = accounts.filter(({ effect }) => allOrNone.includes(effect));
  /** Orders of different effects belong together only if they have the same value. */
  for (const order of new Set(members.map((account) => account.order))) {
    const own = members.filter((account) => account.order === order || account.order === null);
    const names = (stand: boolean) =>
      own.filter(({ changes }) => countsOf(changes).stands > 0 === stand).map(({ effect }) => effect);
    if (names(true).length === 0 || names(false).length === 0) continue;
    return {
      rule: 'EFFECT-ALL-OR-NONE',
      effect: null,
      harm: `${names(true).join(' and ')} stands without ${names(false).join(' and ')}${order === null ? '' : ` (${order})`}`,
      ...advise('split/ended', {}),
    };
  }
  return undefined;
}
