/** The verdict on one order at a server: its answers against what it lists, and against what its providers counted. */
import type { FaultName } from '../../../search/faults.ts';
import { type Effect, isFirst, type Spec, type WritingVerb } from '../file/spec.ts';
import { harmIn } from './diagnosis.ts';
import { type Change, CLIENT, callsIn, changesIn, type Event, type Heard, PROGRAM } from './events.ts';
import type { Claim } from './monitors.ts';
import type { Advice, Harm } from './rules.ts';

export interface OrderRun {
  readonly spec: Spec;
  readonly effect: Effect;
  readonly name: string;
  readonly ids: readonly string[];
  /** The clearest answer to each request. */
  readonly heard: Readonly<Partial<Record<WritingVerb, Heard>>>;
  readonly events: readonly Event[];
  readonly listed: { readonly changes: readonly Change[] } | undefined;
  readonly providers: readonly Effect[];
  /** What the client did in this run. */
  readonly fault: FaultName | null;
  readonly acceptedOtherPayload: boolean;
  /** The tool that begins the effect states `idempotentHint`. */
  readonly isHinted: boolean;
  readonly isFaultless: boolean;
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

const RESERVE =
  'reserve the key atomically before the work begins (a unique index, or a lock), and answer 409 or wait while it is in use';
const ATOMIC = 'check the state and change it in one atomic step, before the provider is called';
const DURABLE = 'store the key and the result durably before answering';

/** Why a server did something twice, by what the client did. */
const TWICE: Readonly<Partial<Record<FaultName, Advice>>> = {
  overlap: { cause: 'two requests that arrived together both passed the check for a repeat', fix: RESERVE },
  'hang-up': {
    cause: 'the repeat of a request that the client gave up on was carried out anew',
    fix: `${RESERVE}; keep the key if the client goes away`,
  },
  repeat: {
    cause: 'a repeat of a finished request was carried out anew',
    fix: 'store the result under the key, and return it for every repeat',
  },
  'repeat-late': {
    cause: 'the key was forgotten when the effect was finished or undone',
    fix: 'keep keys for longer than any client retries',
  },
  'other-payload': {
    cause: 'the key was taken for a new one because its payload differed',
    fix: 'look the key up by itself, and answer 422 if the payload differs',
  },
  'new-key': { cause: 'the request was carried out again although the effect had left that state', fix: ATOMIC },
  restart: { cause: 'the key was forgotten in the restart', fix: DURABLE },
  'kill-during': {
    cause: 'the effect outlived the kill, and its key did not',
    fix: 'store the effect and its key in one transaction',
  },
};

const LOST: Advice = {
  cause: 'two requests read the same state, and the second write replaced the first',
  fix: 'make read, change and write one step: a lock, a queue or a transaction',
};
const VOLATILE: Advice = {
  cause: 'the write did not outlive a kill',
  fix: 'write durably, and replace files atomically, before answering',
};
const UNTRUE: Advice = {
  cause: 'the answer and the stored state disagree',
  fix: 'answer with what was stored, and change nothing in a request that is refused',
};

export function judgeOrder(run: OrderRun): { readonly harms: readonly Harm[]; readonly warnings: readonly string[] } {
  const { effect, name, heard } = run;
  const [claim, said] = claimOf(run);
  const counted = [...atProviders(run, claim, said), ...inList(run, claim, said)];
  const harms = [...counted.slice(0, 1), ...inAnswers(run)].slice(0, 1);
  const calls = callsIn(run.events).filter(({ from, subject }) => from === CLIENT && subject === name);
  const unclear = Object.entries(heard).find(
    ([verb, answer]) => isUnclear(answer) && calls.filter((call) => call.verb === verb).length > 2,
  );
  const last = calls.at(-1);
  const isRefusedRepeat =
    run.fault === 'repeat' && last?.heard !== 'ok' && calls.at(-2)?.verb === last?.verb && calls.at(-2)?.heard === 'ok';
  return {
    harms,
    warnings: [
      ...(unclear === undefined
        ? []
        : [
            `${requestOf(unclear[0], effect)} got no clear answer in any retry, so its client cannot learn the outcome`,
          ]),
      ...(isRefusedRepeat
        ? [`${requestOf(last?.verb, effect)} had succeeded, and its repeat gets an error, not the first result`]
        : []),
    ],
  };
}

function atProviders(run: OrderRun, claim: Claim, said: string): readonly Harm[] {
  return run.providers.flatMap((provider) => {
    const isOwn = (about: Pick<Change, 'subject'> & { readonly effect: string | null }) =>
      about.effect === provider.name && about.subject === run.name;
    const events = run.events.filter(
      (event) => event.type !== 'note' && isOwn(event.type === 'late' ? event.call : event),
    );
    const hasKeys = run.spec.services.find(({ name }) => name === provider.at)?.key !== undefined;
    const changes = run.events.flatMap(changesIn).filter(isOwn);
    const tally = {
      effect: provider.name,
      changes,
      claim: claim === 'held' || provider.optional === true ? 'open' : claim,
    } as const;
    const harm = harmIn(tally, { events, hasKeys, said: said.replace(/^it\b/, run.effect.name) });
    if (harm === undefined) return [];
    const isClientsDoing = harm.rule === 'SAGA-DOUBLE' && callsIn(events).every(({ fault }) => fault === null);
    /** No transaction spans a provider, so after a kill in mid-request only the calls to it show what to change. */
    const advice = isClientsDoing && run.fault !== null && run.fault !== 'kill-during' ? TWICE[run.fault] : undefined;
    return [hinted(run, { ...harm, ...advice })];
  });
}

function inList(run: OrderRun, claim: Claim, said: string): readonly Harm[] {
  if (run.listed === undefined) return [];
  const { effect, fault } = run;
  const harm = harmIn({ effect: effect.name, changes: run.listed.changes, claim }, { events: [], hasKeys: true, said });
  if (harm === undefined) return [];
  if (harm.rule === 'SAGA-DOUBLE') return [hinted(run, { ...harm, ...(TWICE[fault ?? 'repeat'] ?? TWICE.repeat) })];
  const wasKilled = run.events.some(
    (event) => event.type === 'note' && event.kind === 'crash' && event.party === PROGRAM,
  );
  const isOverlap = fault === 'overlap' || fault === 'overlap-other' || fault === 'race';
  const isRepeat = fault === 'repeat' || fault === 'repeat-late';
  const advice = wasKilled ? VOLATILE : isOverlap ? LOST : isRepeat ? TWICE[fault] : UNTRUE;
  /** An undo that a kill or another request has wiped out is a lost write too. */
  const isLost =
    harm.rule === 'SAGA-SUCCESS' ||
    ((wasKilled || isOverlap) && (run.heard.undo ?? run.heard.abort) === 'ok' && fault !== 'repeat-late');
  return [{ ...harm, ...advice, rule: isLost ? 'EFFECT-ACK' : harm.rule }];
}

/** Without a key, only the tool's hint made the client repeat. */
function hinted({ isHinted, spec, effect }: OrderRun, harm: Harm): Harm {
  if (harm.rule !== 'SAGA-DOUBLE' || !isHinted || spec.key !== undefined) return harm;
  const fix =
    'make a second call with the same arguments do nothing, also while the first is open; or remove idempotentHint';
  return {
    ...harm,
    rule: 'EFFECT-HINT',
    effect: effect.name,
    harm: `${harm.harm} although its tool states idempotentHint`,
    fix,
  };
}

function inAnswers(run: OrderRun): readonly Harm[] {
  const { effect, heard, ids, spec } = run;
  const harm = (rule: Harm['rule'], text: string, cause: string, fix: string): Harm[] => [
    { rule, effect: effect.name, harm: text, cause, fix },
  ];
  const failed = callsIn(run.events).findLast(
    (call) => call.from === CLIENT && call.subject === run.name && call.heard !== 'ok',
  );
  if (run.isFaultless && Object.values(heard).some((answer) => answer !== 'ok'))
    return [
      {
        rule: 'EFFECT-WORKS',
        effect: null,
        harm: `${effect.name} does not succeed even without faults`,
        cause: `${failed?.label} got this: ${failed?.reply}`,
        fix: 'check "body", "headers" and "id" in the file, and the answers of the mock',
      },
    ];
  if (heard.commit === 'ok' && heard.abort === 'ok')
    return harm(
      'EFFECT-EXCLUSIVE',
      `commit and abort of ${effect.name} both succeeded`,
      run.fault === 'race'
        ? 'both requests saw the hold before either changed it'
        : 'the second request did not check the state',
      ATOMIC,
    );
  if (run.acceptedOtherPayload)
    return harm(
      'EFFECT-PAYLOAD',
      `a request for ${effect.name} with a used key and another payload got a success, and was not carried out`,
      'its key was known, and its payload was not compared',
      'store a digest of the payload with the key, and answer 422 if it differs',
    );
  const isKeyed =
    spec.key !== undefined && callsIn(run.events).some(({ verb, subject }) => subject === run.name && isFirst(verb));
  if (ids.length > 1 && isKeyed)
    return harm(
      'EFFECT-REPLAY',
      `one request for ${effect.name} got ${ids.length} different ids`,
      'the repeat was answered with a new id',
      'store the first answer under the key, and return it for every repeat',
    );
  return [];
}
