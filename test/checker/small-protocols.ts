/** Tiny protocols as files of tables. Each is wrong in one way, which shows only through one kind of step or fault. */

type Output = { readonly type: string; readonly [field: string]: unknown };
/** For each state and event: the next state, and the outputs. The first state is the initial one. */
type Chart = Record<string, Record<string, readonly [to: string, ...outputs: Output[]]>>;

const observe = (type: string, fields = {}): Output => ({ type: 'observe', observation: { type, ...fields } });
const send = (type: string): Output => ({ type: 'send', message: { type } });
const tell = (order: string): Output => ({ type: 'tell', order });
const answer = (reply: string): Output => ({ type: 'answer', reply });
const ARM: Output = { type: 'arm', timer: 'wait', mode: 'start' };
const READ: Output = { type: 'call', access: { operation: 'read' } };
const write = (value: string): Output => ({ type: 'call', access: { operation: 'cas', value } });
const DROP = ['gone', observe('dropped')] as const;

/** Each state has its own name as a tag. `unheard` are events to which no state reacts. */
function tableOf(chart: Chart, unheard: readonly string[] = []) {
  const reactions = Object.entries(chart).flatMap(([from, on]) =>
    Object.entries(on).map(([event, [to, ...outputs]]) => ({ from, event, to, outputs })),
  );
  const states = [...new Set([...Object.keys(chart), ...reactions.map(({ to }) => to)])];
  const events = [...new Set([...reactions.map(({ event }) => event), ...unheard])];
  return {
    source: 'draft file',
    events: events.map((type) => (type === 'INTERVENE' ? { type, act: 'abort' } : { type })),
    states: states.map((name) => ({ name, tags: [name] })),
    transitions: reactions.map(({ from, event, to, outputs }) => ({
      from: states.indexOf(from),
      event: events.indexOf(event),
      to: states.indexOf(to),
      outputs,
    })),
  };
}

const COMMITS = ['CAS.COMMIT', 'CAS.COMMIT.unproven', 'CAS.COMMIT.participant'];
const onEach = (events: readonly string[], reaction: Chart[string][string]): Chart[string] =>
  Object.fromEntries(events.map((event) => [event, reaction]));
const decided = (value: string): Chart[string] => ({
  READ: [value, answer(`READ.${value}`)],
  ...onEach([...COMMITS, 'CAS.ABORT'], [value, answer(`CAS.refused.${value}`)]),
});
const decides = (value: string) => [value, observe('log.effective', { value }), answer('CAS.won')] as const;
const LOG: Chart = {
  EMPTY: {
    READ: ['EMPTY', answer('READ.EMPTY')],
    'CAS.ABORT': decides('ABORT'),
    ...onEach(COMMITS, decides('COMMIT')),
  },
  COMMIT: decided('COMMIT'),
  ABORT: decided('ABORT'),
};

type Charts = Partial<Record<'head' | 'leg' | 'child' | 'operator', Chart>>;
interface Parts extends Charts {
  readonly features?: readonly string[];
  readonly folds?: readonly object[];
}

/** Later parts add reactions to earlier ones, or replace them. */
function fileOf(...parts: readonly Parts[]) {
  const chartOf = (machine: keyof Charts): Chart => {
    const chart: Chart = {};
    for (const [state, on] of parts.flatMap((part) => Object.entries(part[machine] ?? {})))
      chart[state] = { ...chart[state], ...on };
    return chart;
  };
  return {
    format: 'composite-finality/tables',
    version: 1,
    draft: 'small',
    features: parts.flatMap(({ features = [] }) => features),
    folds: parts.flatMap(({ folds = [] }) => folds),
    machines: {
      head: tableOf(chartOf('head')),
      leg: tableOf(chartOf('leg'), ['YES']),
      child: tableOf(chartOf('child'), ['PREPARE', 'POST', 'DROP']),
      log: tableOf(LOG),
      operator: tableOf({ idle: {}, ...chartOf('operator') }),
    },
  };
}

/** Every child promises and posts when it is asked. No child ever drops its promise, so Theorem 1 holds. */
const POSTS: Parts = {
  head: { idle: { START: ['started', tell('ASK')] } },
  leg: { idle: { ASK: ['asked', send('PREPARE'), send('POST')] }, asked: { GIVE_UP: ['asked', send('DROP')] } },
  child: {
    fresh: { PREPARE: ['promised', observe('prepared'), send('YES')] },
    promised: { POST: ['posted', observe('posted')], DROP },
  },
};

const dropsOn = (event: string, ...before: Output[]): Parts => ({
  child: { fresh: { PREPARE: ['promised', observe('prepared'), ...before] }, promised: { [event]: DROP } },
});
const GIVES_UP = ['done', tell('GIVE_UP')] as const;
const givesUpOnFold = (quantifier: object): Parts => ({
  head: { started: { FOLD: GIVES_UP } },
  folds: [{ event: { type: 'FOLD' }, tags: ['promised'], quantifier }],
});

/** A child that has promised writes ABORT until the log answers, and so does the head. Closure holds. */
const ABORTS: Parts = {
  head: {
    idle: { START: ['writing', tell('ASK'), write('ABORT')] },
    writing: onEach(['CAS.unknown', 'RESTART'], ['writing', write('ABORT')]),
  },
  leg: { idle: { ASK: ['asked', send('PREPARE')] } },
  child: {
    fresh: { PREPARE: ['promised', observe('prepared'), ARM] },
    promised: {
      'TIMER.wait': ['promised', write('ABORT')],
      ...onEach(['RESTART', 'CAS.unknown', 'READ.unknown', 'READ.EMPTY'], ['promised', ARM]),
      'CAS.refused_no_value': ['promised', READ],
      ...onEach(['CAS.won', 'CAS.refused.ABORT', 'READ.ABORT'], DROP),
    },
  },
};

const givesUpAfterLieOn = (reply: string): Parts => ({
  features: ['dishonest coordinator'],
  head: { started: { 'ROGUE.x': ['lied', write('ABORT')] }, lied: { [reply]: GIVES_UP } },
});

export const RIGHT_PROTOCOLS = [
  { claim: 'T1', file: fileOf(POSTS) },
  { claim: 'T1', file: fileOf(POSTS, givesUpAfterLieOn('CAS.won')) },
  { claim: 'T2', file: fileOf(ABORTS) },
  { claim: 'NO-TIMEOUT-RELEASE', file: fileOf(ABORTS) },
] as const;

const unsafe = (...parts: Parts[]) => ({ claim: 'T1', file: fileOf(POSTS, ...parts) }) as const;
const staysOpen = (...parts: Parts[]) => ({ claim: 'T2', file: fileOf(ABORTS, ...parts) }) as const;
const whilePromised = (on: Chart[string]): Parts => ({ child: { promised: on } });

/** Each violates its claim. */
export const WRONG_PROTOCOLS = {
  'a child drops its promise in a crash': unsafe(dropsOn('CRASH')),
  'a child drops its promise after a restart': unsafe(dropsOn('RESTART')),
  'a child drops its promise on a timer': unsafe(dropsOn('TIMER.wait', ARM)),
  'a child drops its promise if the log is silent': unsafe(dropsOn('READ.unknown', READ)),
  'a child drops its promise on a refusal without a value': unsafe(dropsOn('CAS.refused_no_value', write('COMMIT'))),
  'a child drops its promise out of impatience': unsafe(dropsOn('IMPATIENT')),
  'a leg answers a vote with a release': unsafe({ leg: { asked: { YES: ['asked', send('DROP')] } } }),
  'the head gives up when all have promised': unsafe(givesUpOnFold({ kind: 'all', except: 0 })),
  'the head gives up when some child has promised': unsafe(givesUpOnFold({ kind: 'some' })),
  'a dishonest head gives up': unsafe({
    features: ['dishonest coordinator'],
    head: { started: { 'ROGUE.x': GIVES_UP } },
  }),
  'a dishonest head gives up when it hears what its lie has written': unsafe(givesUpAfterLieOn('CAS.refused.ABORT')),
  'a child obeys the abort of a sweeper': unsafe(dropsOn('READ.ABORT', READ), {
    features: ['sweeper'],
    operator: { idle: { INTERVENE: ['idle', write('ABORT')] } },
  }),
  'the head gives up if its write lands after it has read an empty log': unsafe({
    head: {
      idle: { START: ['writing', tell('ASK'), write('ABORT')] },
      writing: { 'CAS.unknown': ['reading', READ] },
      reading: { 'READ.EMPTY': ['reading again', READ] },
      'reading again': { 'READ.ABORT': GIVES_UP },
    },
  }),
  'a child posts without a decision': { claim: 'NoSplit', file: fileOf(POSTS) },
  'a child releases on its timer without asking the log': {
    claim: 'NO-TIMEOUT-RELEASE',
    file: fileOf(ABORTS, whilePromised({ 'TIMER.wait': ['fired', ARM] }), { child: { fired: { 'TIMER.wait': DROP } } }),
  },
  'a child forgets its timer in a crash': staysOpen(whilePromised({ RESTART: ['promised'], 'TIMER.wait': DROP }), {
    head: { idle: { START: ['writing', write('ABORT')] }, writing: { 'CAS.won': ['aborted', tell('ASK')] } },
  }),
  'a child only starts its timer again': staysOpen(whilePromised({ 'TIMER.wait': ['promised', ARM] })),
  'a child only reads the log, and the head may be gone': staysOpen(
    whilePromised({ 'TIMER.wait': ['promised', READ] }),
  ),
  'the head may never start': staysOpen({ features: ['no A7'] }),
  'the log may never answer a child': staysOpen({ features: ['no A6 for children'] }),
} as const;
