/** Proves the properties of a draft for any number of children and faults. */

import { provableProtocol, provingProtocol } from '../../extras/own-models/protocol/provable.ts';
import { ProtocolSystem } from '../../extras/own-models/protocol/system.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import { SEEDED_RUNS } from '../../properties/results/effort.ts';
import type { ProofResult } from '../../properties/results/result.ts';
import type { TestForm } from '../../properties/results/test-form.ts';
import { proofText } from '../../reports/index.ts';
import type { FoundTrace } from '../../sims/model-checker/verified.ts';
import { narrowed, type Provable, proving } from '../../sims/prover/proving.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/scene.ts';
import {
  defaultFaults,
  eachUpTo,
  faultNames,
  faultsText,
  withBothAccesses,
} from '../../sims/systems/composite/proved/faults.ts';
import { provableComposite } from '../../sims/systems/composite/proved/provable.ts';
import { provableGate } from '../../sims/systems/delegation/provable.ts';
import { TakenTransitions } from '../authors/claims/taken-transitions.ts';
import { ownFrom } from '../extras/own-models/own-system.ts';
import { formOfSystem } from '../extras/own-models/system-form.ts';
import { formOfDraft } from '../fingerprints/system-form.ts';
import { usageError } from '../input-error.ts';
import { compositeFrom } from '../inputs/composite-file.ts';
import { delegationFrom, delegationSystemFrom } from '../inputs/delegated-task.ts';
import { type Count, choiceFrom, draftFrom, integerFrom } from '../inputs/documents.ts';
import { isOwnModel } from '../inputs/drafts/draft-file.ts';
import { familyFrom } from '../inputs/drafts/family-draft.ts';
import { FILE_DETAILS } from '../inputs/drafts/file-details.ts';
import { EVERY_KIND_OF_TASK, STRICT_EXAMPLE } from '../inputs/examples.ts';
import { boundsFrom, refuseUnknownFaults } from '../inputs/exploration.ts';
import { isSaga, isTask } from '../inputs/input-kind.ts';
import { notice } from '../notices.ts';
import { headerOf } from '../store/open-run.ts';
import { refuseOverwriting, saveFailures, saveTraces } from '../store/results.ts';
import { type DraftInput, type Given, given, type Input, refuseIdle } from './given.ts';
import { refuseMisspeltOptions } from './option-names.ts';
import { finish, type Outcome, openRun, type RunOptions } from './outcome.ts';
import { inSlices } from './work.ts';

export interface ProveOptions extends RunOptions {
  /** The draft whose rules the model follows: a name, a file, or what `defineDraft` returns. The default is `reference`. */
  readonly draft?: DraftInput;
  /** A composite, for its profile and join rule; a delegated task; or a protocol of one's own. */
  readonly document?: Input;
  /** The faults, joined by commas, or `none`. Each strikes any number of times. */
  readonly allow?: string;
  /** Whether an access to the log is one step (`atomic`), or three (`split`): the request, the effect and the reply. */
  readonly logAccess?: 'atomic' | 'split';
  /** Give up an invariant that has more views than this. */
  readonly maxViews?: Count;
  /** Seeded runs under the same faults, which cross-check the proof; 0: none. */
  readonly runs?: Count;
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
}

export interface Proof extends Outcome<ProofResult> {
  /** The counterexample of each violation: `check` takes its lines. */
  readonly traces: readonly FoundTrace[];
  /** Counterexamples that seeded runs of a task or a protocol have found, as the failure files that `replay` takes. */
  readonly failures: readonly { readonly id: string; readonly property: string }[];
}

export const MAX_VIEWS = '2000000';
export const CROSS_CHECK_RUNS = '300';

/** Options that only a composite has. */
const OF_COMPOSITES: readonly string[] = ['allow', 'logAccess', 'despiteLint'];

/** `faults` and `test`: what a policy holds later runs to. */
interface Asked {
  readonly provable: Provable;
  readonly faults: readonly string[];
  readonly test: TestForm | undefined;
}

export async function prove(options: ProveOptions = {}): Promise<Proof> {
  if (typeof options !== 'object' || options instanceof URL)
    throw usageError('prove takes options: write prove({ draft, document })');
  refuseMisspeltOptions('prove', options);
  const asked = given(options.document ?? STRICT_EXAMPLE, options);
  const mostViews = integerFrom('--max-views', options.maxViews ?? MAX_VIEWS, 1, 100_000_000);
  const runs = integerFrom('--runs', options.runs ?? CROSS_CHECK_RUNS, 0, 1_000_000);
  refuseOverwriting(asked.file, options);
  const { provable, faults, test } = askedOf(asked, options);
  const files = options.document === undefined ? asked.files.slice(1) : asked.files;
  const effort = { atLeast: { [SEEDED_RUNS]: runs }, with: faults };
  const plan = { draft: provable.system.name, subject: provable.subject, effort };
  const run = openRun({ ...headerOf('proof', files, plan), test }, options);
  const { system } = provable;
  const { value, seconds } = await inSlices(
    system instanceof ProtocolSystem ? provingProtocol(system, mostViews, runs) : proving(provable, mostViews, runs),
    ({ phase = 'search for a counterexample', states }) => `${phase}: ${states} so far`,
    options,
  );
  const { result, traces, failures } = value;
  notice(`${result.settings.reduce((sum, { views }) => sum + views, 0)} views in ${seconds.toFixed(1)} s`);
  if (run.isStored) saveTraces(traces);
  if (run.isStored) saveFailures(failures.map((failure) => ({ failure })));
  const report = { kind: 'proof', result, interrupted: options.signal?.aborted === true } as const;
  return {
    ...finish(run, report, (paint, isVerbose) => proofText(result, paint, isVerbose), options),
    traces,
    failures,
  };
}

/** Only these properties, and without a record. */
export async function proofOf(ids: readonly string[], options: ProveOptions): Promise<ProofResult> {
  const { provable } = askedOf(given(options.document ?? STRICT_EXAMPLE, options), options);
  const { value } = await inSlices(proving(narrowed(provable, ids), Number(MAX_VIEWS)), () => 'proving', options);
  return value.result;
}

function refuse(what: string, why: string): never {
  throw usageError(`${what} cannot be proved: ${why}. finality verify checks it up to a bound`);
}

function askedOf(asked: Given, options: ProveOptions): Asked {
  const { file, draft, inline } = asked;
  if (isOwnModel(file)) return ofProtocol(asked, options);
  if (!isSaga(file, draft) && !isTask(file, draft)) refuseUnknownFaults(options.allow);
  const family = familyFrom(draft, inline.definition);
  if (isSaga(file, draft) || (family !== undefined && family !== GATE_FAMILY))
    refuse('a saga', 'its steps are not interchangeable');
  if (family === undefined && !isTask(file, draft)) return ofComposite(asked, options);
  refuseIdle(options, 'a delegated task', (option) => OF_COMPOSITES.includes(option));
  const tasks = (options.document === undefined ? EVERY_KIND_OF_TASK : [file]).map((each) =>
    delegationFrom(each, inline.document),
  );
  const gate = delegationSystemFrom(draft, tasks, inline.definition).draft;
  const provable = namingUntaken(provableGate(gate, tasks), gate);
  const test = formOfDraft(gate, options.document === undefined ? undefined : tasks[0]);
  return { provable, test, faults: provable.settings.map(({ name }) => name) };
}

/** The tables of a draft do not show a transition whose guard is never true, but the outline of its file does. */
function namingUntaken(provable: Provable, draft: object): Provable {
  const outlines = Object.entries(FILE_DETAILS.get(draft)?.outlines ?? {});
  const isNamedByTables = (rows: readonly string[]): boolean => provable.unreached !== undefined && rows.length > 0;
  const written = outlines.flatMap(([machine, outline]) =>
    outline.filter(({ rows }) => rows !== undefined && !isNamedByTables(rows)).map((each) => ({ ...each, machine })),
  );
  const unreached: Provable['unreached'] = (tables) => {
    const taken = new TakenTransitions(written);
    for (const each of tables) taken.note(each);
    return [...(provable.unreached?.(tables) ?? []), ...taken.names];
  };
  return { ...provable, unreached };
}

function ofProtocol({ file, inline }: Given, options: ProveOptions): Asked {
  const system = ownFrom(file, inline.document);
  if (!(system instanceof ProtocolSystem))
    refuse(
      `${file}: a system of one's own`,
      'a proof needs participants that meet only through a coordinator, as defineProtocol has them',
    );
  refuseIdle(options, "a protocol of one's own", (option) => ['draft', ...OF_COMPOSITES].includes(option));
  if (!system.sent.protocol.properties.some((property) => 'never' in property))
    refuse(`${file}: a protocol without a "never" property`, 'only those are proved');
  const provable = provableProtocol(system);
  return { provable, test: formOfSystem(system), faults: provable.settings.map(({ name }) => name) };
}

function ofComposite({ file, draft: name, inline }: Given, options: ProveOptions): Asked {
  const read = draftFrom(name, inline.definition);
  if (read.written?.isOpen === true)
    refuse(
      `${name}: a draft with roles, with data or with messages between children`,
      'a view holds only the coordinator, the log and one child, each as a finite table',
    );
  const { act, draft } =
    options.document === undefined
      ? { act: plainAct(1), draft: read }
      : compositeFrom(file, read, { ...options, inline });
  const { allow } = options;
  const logAccess =
    options.logAccess === undefined ? undefined : choiceFrom('--log-access', options.logAccess, ['atomic', 'split']);
  if (/=([2-9]|1\d)/.test(allow ?? ''))
    notice(`note: --allow ${allow}: in a proof each fault may occur any number of times`);
  const allowed = (names: string): readonly CompositeBounds[] => {
    const bounds = eachUpTo(boundsFrom({ allow: names, composites: 1, logAccess: logAccess ?? 'atomic' }, draft), 1);
    return logAccess === undefined ? withBothAccesses(bounds, draft) : [bounds];
  };
  const faults = allow === undefined ? defaultFaults(draft, logAccess) : allowed(allow);
  return {
    test: formOfDraft(draft, options.document === undefined ? undefined : act),
    provable: namingUntaken(provableComposite(draft, act, faults), read),
    faults: faults.flatMap((bounds, index) => (index === 0 ? faultNames(bounds) : [faultsText(bounds)])),
  };
}
