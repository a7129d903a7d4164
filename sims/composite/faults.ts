/**
 * This table has one row for each fault that can happen to a composite. `finality sim --faults` and `finality verify --allow` take its names.
 * A row gives the fault's weight in the simulator and its bound in the model checker, or says why one of the two engines lacks the fault.
 * Saved choice sequences depend on the order of the rows, so a new row with a weight goes at the end.
 */
interface Named {
  readonly name: string;
  readonly about: string;
}

interface Simulated {
  /** This is the fault's usual probability, in 64ths. It is 0 if the fault breaks an assumption that properties need. */
  readonly weight: number;
  /** Faults with the same choice point share its 64 choices, and must together leave one choice without a fault. */
  readonly choicePoint?: 'message' | 'log access' | 'prepare';
  /** A fault that comes from outside, at a moment of its own, is a step of the run with this name. */
  readonly stimulus?: string;
}

interface ModelChecked<Limit = string> {
  readonly bound: {
    /** This is the name of the fault's limit in `CompositeBounds`. */
    readonly limits: Limit;
    /** A `number` limits how often the fault happens in all. A `switch` allows it always or never. `replies` says which replies may be lost. */
    readonly kind: 'number' | 'switch' | 'replies';
    /** `finality verify` has this limit without `--allow`. */
    readonly usual?: string;
    /** The help of `finality verify` adds this sentence. */
    readonly note?: string;
  };
}

/** A row that only one engine has says why the other lacks it (`notExplored`, `notSimulated`), or of which simulated fault it is a part. */
export type FaultRow = Named &
  (
    | (Simulated & ModelChecked)
    | (Simulated & { readonly notExplored: string })
    | (ModelChecked & { readonly partOf: string })
    | (ModelChecked & { readonly notSimulated: string })
  );

export const FAULTS = [
  {
    name: 'delay',
    about: 'A message takes one of `delays` instead of the base latency; this is also what reorders messages.',
    weight: 20,
    choicePoint: 'message',
    notExplored: 'a message may always arrive at any later moment',
  },
  {
    name: 'log-delay',
    about: 'An access to the log, or its reply, takes one of `delays`.',
    weight: 16,
    choicePoint: 'log access',
    notExplored: '--log-access split lets an access take any time',
  },
  {
    name: 'loss',
    about: 'A message is lost, and arrives only if it is repeated.',
    weight: 4,
    choicePoint: 'message',
    bound: { limits: 'losses', kind: 'number' },
  },
  {
    name: 'duplication',
    about: 'A message arrives twice, the second time later.',
    weight: 8,
    choicePoint: 'message',
    notExplored: 'a message may always arrive again',
  },
  {
    name: 'partition',
    about: 'The sender is cut off from every other party (not from the log) for a while.',
    weight: 2,
    choicePoint: 'message',
    notExplored: 'all messages of a party may always be late',
  },
  {
    name: 'coordinator-crash',
    about: 'The coordinator crashes after handling an event, and restarts later.',
    weight: 4,
    bound: { limits: 'coordinatorCrashes', kind: 'number', usual: '1' },
  },
  {
    name: 'child-crash',
    about: 'A child sink crashes after handling an event, and restarts later.',
    weight: 3,
    bound: { limits: 'childCrashes', kind: 'number', usual: '1' },
  },
  {
    name: 'log-outage',
    about: 'For a while, the log cannot be reached.',
    weight: 10,
    choicePoint: 'log access',
    bound: { limits: 'logOutages', kind: 'number', usual: '1', note: 'This holds for all parties.' },
  },
  {
    name: 'unreachable',
    about: 'A single access finds no log.',
    partOf: 'log-outage',
    bound: { limits: 'unreachable', kind: 'switch' },
  },
  {
    name: 'reply-loss',
    about: "The log's answer is lost, whether it wrote or not; or a refused CAS returns no value.",
    weight: 8,
    choicePoint: 'log access',
    bound: { limits: 'lostReplies', kind: 'replies', usual: 'all', note: 'Say none, writes or all.' },
  },
  {
    name: 'refusal',
    about: 'A sink refuses the act, or its compensation, for a reason of its own.',
    weight: 4,
    choicePoint: 'prepare',
    bound: { limits: 'refusals', kind: 'switch' },
  },
  {
    name: 'store-down',
    about: 'The consume store of a sink is down.',
    partOf: 'refusal',
    bound: { limits: 'storeDown', kind: 'switch' },
  },
  {
    name: 'at-once',
    about: 'A provider makes the effect at once.',
    partOf: 'refusal',
    bound: { limits: 'atOnce', kind: 'switch' },
  },
  {
    name: 'second-coordinator',
    about: 'A second coordinator works on the same composite.',
    notSimulated: 'the scenario two-coordinators has one',
    bound: { limits: 'secondCoordinator', kind: 'switch' },
  },
  {
    name: 'attack',
    about: 'A wrong handle or effect is presented, a used or wrong handle undoes, or a prepared effect is changed.',
    weight: 4,
    choicePoint: 'prepare',
    stimulus: 'an attacker tampers with a sink',
    bound: { limits: 'attacks', kind: 'number' },
  },
  {
    name: 'revocation',
    about: "A child's handle or EH_C is revoked.",
    weight: 16,
    stimulus: 'a handle is revoked',
    bound: { limits: 'revocations', kind: 'number' },
  },
  {
    name: 'stop',
    about: 'A child is stopped by law and can never post, so A4 does not hold.',
    weight: 0,
    stimulus: 'a legal stop',
    bound: { limits: 'stops', kind: 'number' },
  },
  {
    name: 'operator',
    about: 'An operator intervenes.',
    weight: 16,
    stimulus: 'an operator intervenes',
    bound: { limits: 'operatorActs', kind: 'number' },
  },
  {
    name: 'impatience',
    about: 'A compromised child writes ABORT before its timer (CEF-SEC-07).',
    weight: 16,
    stimulus: 'a child loses its patience',
    bound: { limits: 'impatience', kind: 'number' },
  },
  {
    name: 'rogue',
    about: 'A coordinator that is rogue in the draft sends, writes and reports as it likes.',
    weight: 16,
    stimulus: 'a rogue act of the coordinator',
    bound: { limits: 'rogueActs', kind: 'number', note: '2 if this is not named.' },
  },
  {
    name: 'replica',
    about: 'An access to the log is served by its other node.',
    weight: 6,
    choicePoint: 'log access',
    bound: { limits: 'replica', kind: 'switch' },
  },
  {
    name: 'log-restart',
    about: 'The log restarts.',
    weight: 20,
    stimulus: 'restart of the log',
    bound: { limits: 'logRestarts', kind: 'number' },
  },
  {
    name: 'collect',
    about: 'The log collects an old decision.',
    weight: 20,
    stimulus: 'the log collects an old decision',
    bound: { limits: 'logCollections', kind: 'number' },
  },
  {
    name: 'clock',
    about: "A party's clock runs fast or slow: a timer takes a tenth, half or twice of its time.",
    weight: 4,
    notExplored: 'a timer may always fire at any moment',
  },
  {
    name: 'log-gone',
    about: 'A party loses the log for good, so A6 does not hold for it.',
    weight: 0,
    choicePoint: 'log access',
    notExplored: 'an outage of the log may always last for ever',
  },
] as const satisfies readonly FaultRow[];

type Row = (typeof FAULTS)[number];
export type SimulatedRow = Extract<Row, Simulated>;
export type ModelCheckedRow = Extract<Row, ModelChecked>;

/** `log-delay` is `logDelay` in scenario files. */
type Key<Name extends string> = Name extends `${infer Head}-${infer Rest}` ? `${Head}${Capitalize<Key<Rest>>}` : Name;
export type FaultKey = Key<SimulatedRow['name']>;

/** These are the rows with a weight. The description of each also covers the rows that are a part of it. */
export const SIMULATED_FAULTS: readonly (Named & Simulated & { readonly key: FaultKey })[] = FAULTS.flatMap((row) => {
  if (!('weight' in row)) return [];
  const parts = FAULTS.filter((each) => 'partOf' in each && each.partOf === row.name);
  return [{ ...row, key: keyOf(row.name), about: [row, ...parts].map(({ about }) => about).join(' ') }];
});
export const MODEL_CHECKED_FAULTS: readonly (Named & ModelChecked<ModelCheckedRow['bound']['limits']>)[] =
  FAULTS.flatMap((row) => ('bound' in row ? [row] : []));

/** Says why a row has no weight. */
export const whyNotSimulated = (row: Exclude<Row, Simulated>): string =>
  'partOf' in row ? `part of ${row.partOf}` : row.notSimulated;

/** These faults come from outside, at a moment of their own, and not at an event of a party. */
export type OutsideFaultClass = Key<Extract<SimulatedRow, { readonly stimulus: string }>['name']>;
export const OUTSIDE_FAULT_STIMULI = Object.fromEntries(
  SIMULATED_FAULTS.flatMap(({ key, stimulus }) => (stimulus === undefined ? [] : [[key, stimulus]])),
) as Readonly<Record<OutsideFaultClass, string>>;

function keyOf(name: SimulatedRow['name']): FaultKey {
  return name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase()) as FaultKey;
}
