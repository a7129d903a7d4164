/** Every schedule of a composite, a delegated task, a saga or a protocol up to a bound, judged by every property. */

import { someTrySucceeds } from '../../conformance/io/bounded-tries.ts';
import { verifyingOpenDraft } from '../../extras/own-models/drafts-with-roles/verification.ts';
import { NO_DEADLOCK } from '../../extras/own-models/engine/deadlock-verdict.ts';
import { OpenSystem } from '../../extras/own-models/engine/system.ts';
import { verifyingOpen } from '../../extras/own-models/engine/verification.ts';
import { MOST_PARTICIPANTS, type ProtocolSystem } from '../../extras/own-models/protocol/system.ts';
import { verifyingProtocol } from '../../extras/own-models/protocol/verification.ts';
import { verifyingSaga } from '../../extras/sagas/system/verification.ts';
import type { VerificationResult } from '../../properties/results/result.ts';
import type { TestForm } from '../../properties/results/test-form.ts';
import { quoted, verificationText, withOptions } from '../../reports/index.ts';
import { classified, type PlanOf } from '../../reports/policy/plan-members.ts';
import type { Act } from '../../sims/composite/act.ts';
import type { ClosureScope } from '../../sims/model-checker/closure.ts';
import type { Progress } from '../../sims/model-checker/explored.ts';
import type { Slices } from '../../sims/model-checker/slices.ts';
import type { Limits } from '../../sims/model-checker/verification.ts';
import type { FoundTrace, Verified } from '../../sims/model-checker/verified.ts';
import { verifying } from '../../sims/systems/composite/model-checked/verification.ts';
import { DELEGATION_BOUNDS } from '../../sims/systems/delegation/bounds.ts';
import { verifyingDelegation } from '../../sims/systems/delegation/verification.ts';
import { ownSystemFrom } from '../extras/own-models/own-system.ts';
import { formOfSystem } from '../extras/own-models/system-form.ts';
import { sagaBoundsOf, sagaSystemFrom, sagaUnder } from '../extras/sagas/saga.ts';
import { formOfDraft } from '../fingerprints/system-form.ts';
import { usageError } from '../input-error.ts';
import { delegationFrom, delegationSystemFrom } from '../inputs/delegated-task.ts';
import { type Count, choiceFrom, draftFrom, integerFrom } from '../inputs/documents.ts';
import { isOwnModel } from '../inputs/drafts/draft-file.ts';
import { STRICT_EXAMPLE } from '../inputs/examples.ts';
import {
  boundsFrom,
  EARLIER,
  exploredAct,
  refuseBesideTwoComposites,
  refuseUnknownFaults,
} from '../inputs/exploration.ts';
import { isSaga, isTask } from '../inputs/input-kind.ts';
import type { SettingOptions } from '../inputs/settings.ts';
import { notice } from '../notices.ts';
import { headerOf } from '../store/open-run.ts';
import { refuseOverwriting, saveFailures, saveTraces } from '../store/results.ts';
import { type DraftInput, type Given, given, type Input, refuseIdle } from './given.ts';
import { refuseMisspeltOptions } from './option-names.ts';
import { finish, type Outcome, openRun, type RunOptions } from './outcome.ts';
import { inSlices } from './work.ts';

export interface VerifyOptions extends RunOptions, SettingOptions {
  /** The draft whose rules the model follows: a name, a file, or what `defineDraft` returns. The default is `reference`. */
  readonly draft?: DraftInput;
  /** Required children of a composite, or participants of a protocol. */
  readonly children?: Count;
  /** All that may go wrong, joined by commas, or `none`. */
  readonly allow?: string;
  /** With 2, a second composite under the same id has the same children at the same sinks. The default is 1. */
  readonly composites?: Count;
  /** Whether an access to the log is one step (`atomic`), or three (`split`): the request, the effect and the reply. */
  readonly logAccess?: 'atomic' | 'split';
  /** Which schedules are searched first: those with the fewest steps (the default), with the fewest registry steps, or the newest. */
  readonly order?: 'steps' | 'registry' | 'depth';
  /** Stop after this many states. An unfinished search is no pass. */
  readonly maxStates?: Count;
  /** Stop before the search needs more than this many MiB. */
  readonly memory?: Count;
  /** With `false`, equal children are no longer treated as one. */
  readonly symmetry?: boolean;
  /** With `false`, a state keeps the messages that no party can receive any more. */
  readonly deadMessages?: boolean;
  /** With `false`, each number of a state takes a whole word. */
  readonly packing?: boolean;
  /** With `false`, the run does not check that the composite always closes. */
  readonly closure?: boolean;
  /** For a composite. `false` searches every property, also those that are cheaper to prove. */
  readonly proofs?: boolean;
  /** Search within these bounds for a run that never closes. This works for one or two children. */
  readonly liveness?: boolean;
  /** For a system of one's own: a deadlock is a failure, and not just a warning. */
  readonly deadlock?: boolean;
  /** Assumptions of Theorem 2 to drop, joined by commas. */
  readonly without?: string;
  /** Seeded runs, for the properties that the search cannot judge. For a system of one's own they cross-check it. */
  readonly runs?: Count;
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
}

export interface Verification extends Outcome<VerificationResult> {
  /** The shortest schedule of each violation: `check` takes its lines. */
  readonly traces: readonly FoundTrace[];
  /** Of a system of one's own: the same as the content of failure files, which `replay` takes. */
  readonly failures: readonly { readonly id: string; readonly property: string }[];
}

export const VERIFY_DEFAULTS = {
  allow: 'usual',
  composites: '1',
  logAccess: 'atomic',
  order: 'steps',
  maxStates: '500000000',
  memory: '4096',
  symmetry: true,
  deadMessages: true,
  packing: true,
  closure: true,
  runs: '12000',
} as const;

/** The seeded runs that cross-check the search of a system of one's own. */
export const SYSTEM_RUNS = 200;

export const ORDERS = { steps: 'breadth first', registry: 'registry steps', depth: 'depth first' } as const;

/** Each costs some kilobytes: it holds every step with everything that is said on it. */
const MAX_GRAPH_STATES = 400_000;

/** Options that mean nothing for some kinds of input. */
const SPECIAL = [
  ...['draft', 'children', 'allow', 'composites', 'logAccess', 'order', 'symmetry', 'deadMessages', 'packing'],
  ...['closure', 'proofs', 'liveness', 'deadlock', 'without', 'runs', 'despiteLint'],
  ...EARLIER.map(({ row }) => row.bound.limits),
];

type Settings = Given & Omit<VerifyOptions, 'draft'> & Required<Pick<VerifyOptions, keyof typeof VERIFY_DEFAULTS>>;

interface Search {
  /** What the record says was asked. */
  readonly plan: PlanOf<'verification'>;
  readonly test?: TestForm | undefined;
  /** What is explored, in words. */
  readonly model?: string;
  readonly slices: Slices<Verified>;
  /** What the reader of the file has found: the mistakes that keep a handler from being checked. */
  readonly unchecked?: readonly string[] | undefined;
}

function planned(search: ReturnType<typeof searchFor>, asked: Given, options: VerifyOptions): Search {
  const chosen = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  const settings: Settings = { ...VERIFY_DEFAULTS, ...chosen, ...asked };
  return search(settings, {
    mostStates: integerFrom('--max-states', settings.maxStates, 1, 500_000_000),
    mostBytes: integerFrom('--memory', settings.memory, 1, 1_000_000) * 2 ** 20,
  });
}

/** The result alone, without a record, files or notices. */
export async function verificationOf(input: Input, options: VerifyOptions): Promise<VerificationResult> {
  const asked = given(input, options);
  const { slices } = planned(searchFor(asked, options), asked, options);
  return (await inSlices(slices, progressText, options)).value.result;
}

export async function verify(input: Input, options: VerifyOptions = {}): Promise<Verification> {
  refuseMisspeltOptions('verify', options);
  const asked = given(input, options);
  const search = searchFor(asked, options);
  refuseOverwriting(asked.file, options);
  const { plan, test, model, slices, unchecked } = planned(search, asked, options);
  const run = openRun({ ...headerOf('verification', asked.files, plan), test }, options);
  const { value, seconds } = await inSlices(slices, progressText, options);
  const { interrupted, withoutEffect } = value;
  const result: VerificationResult = {
    ...(search === compositeSearch ? withEndlessRunsRepeated(value.result, asked, options) : value.result),
    ...(model && { model }),
    ...(unchecked && { unchecked }),
  };
  notice(`${result.states} states in ${seconds.toFixed(1)} s`);
  if (withoutEffect !== undefined && search === compositeSearch) notice(`note: ${withoutEffect}`);
  /** `check` cannot judge the traces of a protocol, because its properties are in its own file. */
  const traces = isOwnModel(asked.file) ? [] : value.traces;
  const failures = [...(value.walks ?? []), ...(value.failingRuns ?? [])];
  if (run.isStored) saveTraces(traces);
  if (run.isStored) saveFailures(failures.map((failure) => ({ failure })));
  const report = { kind: 'verification', result, interrupted } as const;
  return {
    ...finish(run, report, (paint, isVerbose) => verificationText(result, paint, isVerbose), options),
    traces,
    failures,
  };
}

/** A trace is finite, so `check` cannot see in it that a run never ends. Only the search shows that again. */
function withEndlessRunsRepeated(
  result: VerificationResult,
  { file, draft }: Given,
  options: VerifyOptions,
): VerificationResult {
  const { children, allow, logAccess, liveness, without, despiteLint } = options;
  const flags = withOptions({
    draft,
    children: children?.toString(),
    allow,
    'log-access': logAccess,
    liveness,
    without,
    'despite-lint': despiteLint,
  });
  const document = file === STRICT_EXAMPLE ? '' : `${quoted(file)} `;
  const replay = `finality verify ${document}${flags.options}`;
  const isEndlessTrace = (failure: VerificationResult['failures'][number]): boolean =>
    failure.timeline?.goesOn === true && failure.replay.startsWith('finality check');
  return { ...result, failures: result.failures.map((each) => (isEndlessTrace(each) ? { ...each, replay } : each)) };
}

function progressText({ phase, states, waiting, depth, bytes }: Progress, seconds: number): string {
  if (phase !== undefined) return `${phase}: ${states} states`;
  const rate = Math.round(states / seconds);
  return `${states} states, ${rate} a second, ${waiting} waiting, depth ${depth}, ${Math.floor(bytes / 2 ** 20)} MiB`;
}

function searchFor(
  { file, draft, inline }: Given,
  options: VerifyOptions,
): (settings: Settings, limits: Limits) => Search {
  const takes = (what: string, ...own: readonly string[]): void =>
    refuseIdle(options, what, (option) => SPECIAL.includes(option) && !own.includes(option));
  if (isOwnModel(file)) {
    const own = ownSystemFrom(file, inline.document);
    if (own instanceof OpenSystem)
      takes("a system of one's own", 'symmetry', 'liveness', 'closure', 'deadlock', 'runs');
    else takes("a protocol of one's own", 'children', 'symmetry', 'deadMessages');
    return (settings, limits) =>
      own instanceof OpenSystem
        ? openSearch(own, { ...settings, runs: options.runs ?? SYSTEM_RUNS }, limits)
        : protocolSearch(own, settings, limits);
  }
  if (isTask(file, draft)) {
    takes('a delegated task', 'draft', 'liveness', 'closure');
    return taskSearch;
  }
  if (!isSaga(file, draft)) {
    refuseIdle(options, 'a composite', (option) => option === 'deadlock');
    return compositeSearch;
  }
  takes('a saga', 'draft', 'allow', 'closure', 'despiteLint');
  return sagaSearch;
}

function compositeSearch(options: Settings, { mostStates, mostBytes }: Limits): Search {
  refuseUnknownFaults(options.allow);
  const asked = draftFrom(options.draft, options.inline.definition);
  const isOpen = asked.written?.isOpen === true;
  /** Roles multiply the states, and the example has three children. */
  const sized = isOpen && options.file === STRICT_EXAMPLE ? { children: 2, ...options } : options;
  const { act, draft } = exploredAct(options.file, asked, sized);
  const bounds = boundsFrom(options, draft);
  const settings = {
    order: ORDERS[choiceFrom('--order', options.order, ['steps', 'registry', 'depth'])],
    symmetry: options.symmetry,
    deadMessages: options.deadMessages,
    packed: options.packing,
    mostStates,
    mostGraphStates: MAX_GRAPH_STATES,
    closure: closureFrom(options, bounds.composites),
    runs: integerFrom('--runs', options.runs, 0, 1_000_000),
    mostBytes,
    ...(options.proofs === false && { searchAlone: true as const }),
  };
  const plan = classified('verification', { draft: draft.name, act, bounds, settings });
  const test = formOfDraft(draft, act);
  const unchecked = draft.written?.unchecked;
  const model = modelWords(options.file, act);
  if (draft.open === undefined)
    return { plan, test, model, unchecked, slices: verifying(draft, act, bounds, settings) };
  if (bounds.composites === 2 || options.without !== undefined)
    throw usageError('a draft with roles or properties of its own takes neither --composites 2 nor --without');
  const oneKindAtATime = isOpen && options.allow === VERIFY_DEFAULTS.allow;
  return {
    plan,
    test,
    model,
    unchecked,
    slices: verifyingOpenDraft(draft, act, bounds, { ...settings, oneKindAtATime, madeUpTries: someTrySucceeds }),
  };
}

function modelWords(file: string, { compositeId, children }: Act): string {
  const document = file === STRICT_EXAMPLE ? 'the built-in example' : `the composite ${compositeId}`;
  const names = children.map(({ child }) => child);
  if (names.length === 1) return `${document}, with the child ${names[0]}`;
  return `${document}, with the children ${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

function taskSearch({ file, draft: name, inline, liveness, closure }: Settings, limits: Limits): Search {
  const scope = liveness === true ? 'within the bounds' : closure ? 'small' : 'left out';
  const settings = { ...limits, closure: scope } as const;
  const delegation = delegationFrom(file, inline.document);
  const { draft } = delegationSystemFrom(name, [delegation], inline.definition);
  const slices = verifyingDelegation(draft, delegation, DELEGATION_BOUNDS, settings);
  return {
    plan: classified('verification', { draft: draft.name, delegation, settings }),
    test: formOfDraft(draft, delegation),
    unchecked: draft.written?.unchecked,
    slices,
  };
}

function sagaSearch(options: Settings, limits: Limits): Search {
  const settings = { ...limits, closure: options.closure };
  const bounds = sagaBoundsOf(options.allow);
  const plan = sagaUnder(options.file, options);
  const { draft } = sagaSystemFrom(options.draft, [plan], options.inline.definition);
  return {
    plan: classified('verification', { draft: draft.name, plan, bounds, settings }),
    test: formOfDraft(draft, plan),
    unchecked: draft.written?.unchecked,
    slices: verifyingSaga(draft, plan, bounds, settings),
  };
}

function openSearch(
  system: OpenSystem,
  { symmetry, closure, deadlock = false, runs }: Settings,
  limits: Limits,
): Search {
  if (deadlock && system.properties.some(({ id }) => id === NO_DEADLOCK.id))
    throw usageError(`--deadlock adds the property ${NO_DEADLOCK.id}: give the one in ${system.name} another name`);
  const settings = { symmetry, liveness: closure, ...limits };
  const crossCheckRuns = integerFrom('--runs', runs, 0, 1_000_000);
  return {
    plan: classified('verification', {
      draft: system.name,
      settings: { ...settings, runs: crossCheckRuns, ...(deadlock && { deadlock }) },
    }),
    test: formOfSystem(system),
    slices: verifyingOpen(system, {
      ...settings,
      crossCheckRuns,
      deadlock: deadlock ? 'fails' : 'warns',
      namesIdleHandlers: true,
      refusesHiddenState: true,
      madeUpTries: someTrySucceeds,
    }),
  };
}

function protocolSearch(
  system: ProtocolSystem,
  { children, symmetry, deadMessages }: Settings,
  limits: Limits,
): Search {
  const participants =
    children === undefined
      ? system.sent.protocol.participants
      : integerFrom('--children', children, 1, MOST_PARTICIPANTS);
  const settings = { participants, symmetry, deadMessages, ...limits };
  return {
    plan: classified('verification', { draft: system.name, settings }),
    test: formOfSystem(system),
    slices: verifyingProtocol(system, settings),
  };
}

function closureFrom({ liveness, closure, without }: Settings, composites: number): ClosureScope {
  const isWithinBounds = liveness === true || without !== undefined;
  if (isWithinBounds && composites === 2) refuseBesideTwoComposites('--liveness');
  if (isWithinBounds && !closure)
    throw usageError('--no-closure beside --liveness or --without: leave one of them out');
  if (!isWithinBounds) return { kind: closure ? 'small' : 'left out' };
  const dropped = without === undefined ? [] : without.split(',').map((each) => each.trim());
  const unknown = dropped.find((each) => !['A5', 'A6', 'A7'].includes(each));
  if (unknown !== undefined)
    throw usageError(`--without ${without}: ${unknown} is none of A5, A6, A7 (--allow stop drops A4)`);
  const fairness = { A5: !dropped.includes('A5'), A6: !dropped.includes('A6'), A7: !dropped.includes('A7') };
  return { kind: 'within the bounds', fairness };
}
