/** The verdict on one order at a server: its answers against what it lists, and against what its providers counted. */
import { faultNamed } from '../../../search/faults.ts';
import { type Context, Evidence } from '../advice/evidence.ts';
import { type Effect, routeOf } from '../file/spec.ts';
import { type Harm, harmsBy } from '../rules/index.ts';
import { leftAt } from './blind-spots.ts';
import { harmsIn } from './diagnosis.ts';
import { type Change, CLIENT, callsIn, changesIn, type Event, type Heard, PROGRAM, staysUnknown } from './events.ts';
import { type Claim, counted, countsOf } from './monitors.ts';
import type { OrderRun } from './runs.ts';

export interface OrderVerdict {
  /** At most one. */
  readonly harms: readonly Harm[];
  /** Further rules that the order breaks, most likely as a consequence. */
  readonly consequences: readonly Harm[];
  readonly warnings: readonly string[];
}

const isUnclear = (heard: Heard | undefined): boolean => heard === 'unknown' || heard === 'busy';

const requestOf = (verb: string | null | undefined, { name }: Effect): string =>
  verb === 'do' ? `the request for ${name}` : `the request to ${verb} ${name}`;

function claimOf({ heard }: OrderRun): readonly [claim: Claim, said: string] {
  const first = heard.do ?? heard.prepare;
  if (heard.undo === 'ok') return ['gone', 'its undo was acknowledged'];
  if (heard.abort === 'ok') return [heard.commit === 'ok' ? 'open' : 'gone', 'its abort was acknowledged'];
  if (heard.commit === 'ok' || heard.do === 'ok')
    return [isUnclear(heard.undo) ? 'open' : 'stands', 'it was acknowledged'];
  if (first === 'refused') return ['gone', 'it was refused'];
  if (heard.commit === 'refused') return ['uncommitted', 'its commit was refused'];
  return [
    first !== 'ok' || isUnclear(heard.commit) || isUnclear(heard.abort) ? 'open' : 'held',
    'its hold was acknowledged',
  ];
}

/** An event that tells of a failed attempt does not take back one that tells of a success, whichever arrives first. */
function withoutOutdatedEvent(run: OrderRun): OrderRun {
  const { abort: _, ...others } = run.heard;
  return routeOf(run.effect, 'abort')?.event === true && others.commit === 'ok' ? { ...run, heard: others } : run;
}

export function judgeOrder(played: OrderRun): OrderVerdict {
  const run = withoutOutdatedEvent(played);
  const { effect, name, heard } = run;
  const [claim, said] = claimOf(run);
  const client = { fault: run.fault };
  const context: Context = { events: [], all: run.events, order: name, service: undefined, said, client };
  const evidence = new Evidence(context);
  const inAnswers = harmsBy((rule) => rule.judgeOrder?.(run, evidence), effect.name);
  const all = [...atProviders(run, claim, context), ...inList(run, claim, context), ...inAnswers];
  const calls = callsIn(run.events).filter(({ from, subject }) => from === CLIENT && subject === name);
  const unclear = Object.entries(heard).find(
    ([verb, answer]) => isUnclear(answer) && calls.filter((call) => call.verb === verb).length > 2,
  );
  const last = calls.at(-1);
  const isRefusedRepeat =
    run.fault === 'repeat' && last?.heard !== 'ok' && calls.at(-2)?.verb === last?.verb && calls.at(-2)?.heard === 'ok';
  return {
    harms: all.slice(0, 1),
    consequences: all.slice(1),
    warnings: [
      ...(unclear === undefined
        ? []
        : [
            `${requestOf(unclear[0], effect)} got no clear answer in any retry, so its client cannot learn the outcome${leftAt(run.providers, run.events, name)}`,
          ]),
      ...(isRefusedRepeat
        ? [`${requestOf(last?.verb, effect)} had succeeded, and its repeat gets an error, not the first result`]
        : []),
    ],
  };
}

function atProviders(run: OrderRun, answered: Claim, context: Context): readonly Harm[] {
  return run.providers.flatMap((provider) => {
    const isOwn = (about: Pick<Change, 'subject'> & { readonly effect: string | null }) =>
      about.effect === provider.name && about.subject === run.name;
    const events = run.events.filter(
      (event) => event.type !== 'note' && isOwn(event.type === 'late' ? event.call : event),
    );
    const service = run.spec.services.find(({ name }) => name === provider.at);
    const changes = counted(provider, run.events.flatMap(changesIn).filter(isOwn));
    const listed = answered === 'open' ? claimOfList(run, events) : undefined;
    const [claim, said] = listed ?? [answered, context.said.replace(/^it\b/, run.effect.name)];
    return harmsIn(
      { effect: provider.name, changes, claim: claim === 'held' || provider.optional === true ? 'open' : claim },
      { ...context, events, service, said, isRecovered: run.isRecovered && listed !== undefined },
    ).flatMap((harm) => hinted(run, harm));
  });
}

/**
 * After the repair, or after a pending answer, the program's own list must agree with its provider, also if the client never learnt the outcome.
 * A listed hold rules out only what the provider did for the commit: its effect may belong to the prepare.
 */
function claimOfList(run: OrderRun, atProvider: readonly Event[]): readonly [claim: Claim, said: string] | undefined {
  const { listed, effect, events, name, heard } = run;
  const isOver = run.isRecovered || run.isPending === true;
  if (!isOver || listed === undefined || !Object.values(heard).some(isUnclear)) return undefined;
  if (staysUnknown(atProvider)) return undefined;
  const { held, stands } = countsOf(listed.changes);
  const lists = (what: string) => `${run.isRecovered ? 'after "recover"' : 'in the end'} the program lists ${what}`;
  if (stands > 0) return ['stands', lists(`${effect.name} as done`)];
  if (held === 0) return ['gone', lists(`no ${effect.name} that stands`)];
  const commit = callsIn(events).find(
    (call) => call.from === CLIENT && call.subject === name && call.verb === 'commit',
  );
  const stood = atProvider.find((event) => changesIn(event).some(({ to }) => to === 'stands'));
  const isByCommit = commit !== undefined && stood !== undefined && events.indexOf(commit) < events.indexOf(stood);
  return isByCommit ? ['uncommitted', lists(`${effect.name} as only held`)] : undefined;
}

function inList(run: OrderRun, claim: Claim, context: Context): readonly Harm[] {
  if (run.listed === undefined) return [];
  const { effect, fault } = run;
  const wasKilled = run.events.some(
    (event) => event.type === 'note' && event.kind === 'crash' && event.party === PROGRAM,
  );
  const isOverlap = fault !== null && faultNamed(fault).isConcurrent === true;
  /** An undo that a kill or another request has wiped out is a lost write too. */
  const isUndoLost =
    (wasKilled || isOverlap) && (run.heard.undo ?? run.heard.abort) === 'ok' && fault !== 'repeat-late';
  return harmsIn({ effect: effect.name, changes: counted(effect, run.listed.changes), claim }, context).flatMap(
    (harm) => {
      const lost: Harm = { ...harm, rule: 'EFFECT-ACK' };
      if (harm.rule === 'SAGA-DOUBLE') return hinted(run, harm);
      return harm.rule === 'SAGA-SUCCESS' ? [lost] : isUndoLost ? [lost, harm] : [harm];
    },
  );
}

/** Without a key, only the tool's hint made the client repeat, so the hint is the first thing that is wrong. */
function hinted({ isHinted, spec, effect }: OrderRun, harm: Harm): readonly Harm[] {
  if (harm.rule !== 'SAGA-DOUBLE' || !isHinted || spec.key !== undefined) return [harm];
  const text = `${harm.harm} although its tool states idempotentHint`;
  return [{ ...harm, rule: 'EFFECT-HINT', effect: effect.name, harm: text }, harm];
}
