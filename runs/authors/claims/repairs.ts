/**
 * Checks whether a change is safe only because of our repairs of the specification. The author changes `reference`,
 * which has all repairs, but will edit a text that has none. So the change is applied again to a *reading* (a draft)
 * in which most repairs are taken back, and the two claims of atomicity are checked there. If one then fails, a
 * bisection finds a repair that the change needs. The faults are the usual ones, and those under which the change runs. Repairs interact, so an answer holds only for the checked reading.
 *
 * `withSplitAccessIfNeeded` gives the faults with atomic accesses to the log, and for some drafts also with accesses in three steps. An ambiguity's `tension` says
 * what the passage of the specification leaves open.
 */

import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { editedTables } from '../../../model/composite/machines.ts';
import { BASIC_REPAIRS, draftNameSuffixFor, REPAIRED_SWITCHES } from '../../../model/composite/repairs.ts';
import {
  PUBLISHED_SWITCHES,
  REFERENCE_SWITCHES,
  SWITCHES,
  type SwitchName,
} from '../../../model/composite/switches.ts';
import type { Parsed } from '../../../model/input.ts';
import { MachineRefused } from '../../../model/machine/machine-refused.ts';
import { unaffectedMachines } from '../../../model/machine/unaffected.ts';
import { ambiguity } from '../../../model/registry/index.ts';
import {
  CHANGED,
  type ClaimAnswer,
  type ComparedSide,
  isKept,
  isUnderHonestCoordinator,
  type RepairsAnswer,
  type SeparatingSchedule,
} from '../../../properties/results/result.ts';
import { notRunThereCaveat, untakenTransitionsCaveat } from '../../../reports/proof-checks.ts';
import { allowedFaultNames } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import {
  everyFaultOf,
  USUAL_FAULT_BOUNDS,
  withFaults,
  withSplitAccessIfNeeded,
} from '../../../sims/systems/composite/proved/faults.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { type CompositeOptions, proverInputUnderFaults } from '../comparison/composite-options.ts';
import { needsGenericEngine } from '../comparison/composite-settings.ts';
import type { Pair } from '../comparison/options.ts';
import { proofScopeText, usualFaultsPlusText } from '../judge/faults-of-proofs.ts';
import { judgeWithOneCheck } from '../judge/judge.ts';
import { proofCheck } from '../judge/proof-checks.ts';
import type { EditedTransitionCoverage } from '../judge/written-transitions.ts';
import { genericSearchIn } from './own-claims.ts';
import { type ComparedViolation, checkOfSearches, type SearchFindings, specialisedSearch } from './search.ts';

/** Reads the author's change again, on top of other values of the switches. */
export interface DraftReloader {
  /** The switches that the author has named. They stay as they are. */
  readonly namedSwitches: readonly string[];
  /** `suffix` sets switches as the name of a draft does, such as `+drive_all=false`. */
  withSuffix(suffix: string): Parsed<Draft>;
  /** Begins to track the transitions that the file has written into such a reading. */
  writtenIn(reading: Draft): EditedTransitionCoverage;
}

type RepairFinding = Pick<RepairsAnswer, 'verdict' | 'detail' | 'needs' | 'run'>;
type Options = Pick<CompositeOptions, 'mostStates' | 'stop' | 'pause' | 'focus'>;

interface Faults {
  readonly name: string;
  readonly bounds: CompositeBounds;
}

/** The properties of the two claims of atomicity. */
const CLAIMS = ['T1', 'NoSplit'];

/**
 * Without the repairs, a child prepares however late it is asked. A COMMIT before all votes would then look safe,
 * unless a child may also refuse to prepare.
 */
const ALL_TOGETHER: CompositeBounds = { ...USUAL_FAULT_BOUNDS, refusals: true };

const ONE_AT_A_TIME: readonly Faults[] = [
  { name: 'children that refuse', bounds: { ...FAULT_FREE, refusals: true } },
  { name: 'a crash of the coordinator', bounds: { ...FAULT_FREE, coordinatorCrashes: 1 } },
  { name: 'a crash of a child', bounds: { ...FAULT_FREE, childCrashes: 1 } },
  { name: 'an outage of the log', bounds: { ...FAULT_FREE, logOutages: 1 } },
  { name: 'lost replies to writes', bounds: { ...FAULT_FREE, lostReplies: 'of writes' } },
];

const faultsAlone = (names: readonly string[]): readonly Faults[] =>
  [...new Set(names)].map((name) => ({ name, bounds: withFaults(FAULT_FREE, [name]) }));

/** Ends the check early, with the reason as its message. */
class Undecided extends Error {}

class RepairCheck {
  private readonly changed: Draft;
  private readonly takenBack: readonly SwitchName[];
  private readonly rereading: DraftReloader;
  private readonly options: Options;

  private readonly tablesOfSearches: TablesAfterRun[] = [];

  private readonly noteTables = (found: SearchFindings): SearchFindings => {
    this.tablesOfSearches.push(...(found.tables ?? []));
    return found;
  };

  constructor(changed: Draft, takenBack: readonly SwitchName[], rereading: DraftReloader, options: Options) {
    this.changed = changed;
    this.takenBack = takenBack;
    this.rereading = rereading;
    this.options = options;
  }

  /** `neverTaken` names the written transitions that have not run with all repairs either. */
  async finding(neverTaken: readonly string[]): Promise<RepairFinding> {
    const reading = this.withoutFirst(this.takenBack.length);
    const { focus = [] } = this.options;
    const together = withSplitAccessIfNeeded(withFaults(ALL_TOGETHER, focus), reading);
    const faultsText = ['the usual faults and refusals', ...focus].join(' + ');
    const usualProof = await this.proofOf(reading, together, faultsText);
    const missesChange = usualProof !== undefined && usualProof.notRun.length > 0;
    const proof = missesChange ? await this.proofOf(reading, everyFaultOf(reading), 'all faults') : usualProof;
    // With all faults together, a search of the generic engine would not end.
    const isGeneric = needsGenericEngine([this.changed, reading]);
    const searches = [
      ...faultsAlone(missesChange ? everyFaultOf(reading).flatMap(allowedFaultNames) : focus),
      ...ONE_AT_A_TIME,
      ...(isGeneric ? [] : together.map((bounds) => ({ name: `${usualFaultsPlusText(focus)} together`, bounds }))),
    ];
    for (const faults of proof === undefined ? searches : []) {
      const violation = await this.violationIn([this.changed, reading], faults, CLAIMS);
      if (violation !== undefined) return this.neededRepair(reading, faults, violation);
    }
    // If the file replaces a whole statechart, switches do not reach that machine, and a pass would mean nothing.
    const [fixedChart] = unaffectedMachines(editedTables(this.changed), editedTables(reading));
    if (fixedChart !== undefined)
      throw new Undecided(
        `the file replaces the chart of "${fixedChart}", so no repair can be taken back in that chart`,
      );
    const scope = `with 2 children, under ${faultsText}${isGeneric ? ', one kind at a time' : ''}`;
    const notRun =
      proof?.notRun ??
      this.rereading.writtenIn(reading).namesNotTakenBy({ tables: this.tablesOfSearches, isOfSearches: true });
    // Taking one repair back may have disabled the change, which would hide that the change needs another one.
    const disabled = notRun.filter((name) => !neverTaken.includes(name));
    if (disabled.length > 0) throw new Undecided(notRunThereCaveat(disabled));
    if (proof !== undefined) return { verdict: 'proved', detail: proof.scope };
    return { verdict: 'passed', detail: [scope, untakenTransitionsCaveat(notRun) ?? []].flat().join('; ') };
  }

  /** Returns the changed draft with the first `count` repairs taken back, that is, set as in `published`. */
  private withoutFirst(count: number): Draft {
    const draft = this.rereading.withSuffix(draftNameSuffixFor(this.takenBack.slice(0, count), PUBLISHED_SWITCHES));
    if (!draft.ok) throw new Undecided(`the change cannot be applied to that reading: ${draft.problems[0]?.reason}`);
    return draft.value;
  }

  /** Undefined unless both claims are proved. */
  private async proofOf(reading: Draft, faults: readonly CompositeBounds[], faultsText: string) {
    const check = {
      ...proofCheck((draft: Draft) => proverInputUnderFaults(draft, faults)),
      scope: () => proofScopeText(faultsText),
    };
    const { answers } = await judgeWithOneCheck(
      reading,
      check,
      CLAIMS,
      this.options,
      this.rereading.writtenIn(reading),
    );
    const proved = answers.filter((answer) => answer.verdict === 'proved');
    return proved.length === answers.length ? proved[0] : undefined;
  }

  /** Searches the second draft of the pair. A report shows beside the violation what the first draft does. */
  private async violationIn(
    drafts: Pair<Draft>,
    { name, bounds }: Faults,
    claims: readonly string[],
  ): Promise<SeparatingSchedule | undefined> {
    const setting = { name, judgedBy: 'steps', act: plainAct(2), bounds } as const;
    const search = needsGenericEngine(drafts)
      ? genericSearchIn(drafts, setting, this.options)
      : specialisedSearch([new CompositeSystem(drafts[0]), new CompositeSystem(drafts[1])], setting, this.options);
    const { answers } = await judgeWithOneCheck<ComparedSide, ComparedViolation>(
      CHANGED,
      checkOfSearches('search', [{ ...search, run: (...given) => search.run(...given).then(this.noteTables) }]),
      claims,
      this.options,
    );
    if (this.options.stop()) throw new Undecided('the comparison was interrupted');
    const [violation] = answers.flatMap((answer) =>
      answer.verdict === 'broken' ? (answer.counterexample.run ?? []) : [],
    );
    const [limit] = answers.flatMap((answer) =>
      answer.verdict === 'undecided' && answer.why === 'limit' ? [answer.detail] : [],
    );
    if (violation === undefined && limit !== undefined) throw new Undecided(limit);
    return violation;
  }

  /** Bisects the list of repairs, down to one repair with which the claim holds, and without which it breaks. */
  private async neededRepair(reading: Draft, faults: Faults, violation: SeparatingSchedule): Promise<RepairFinding> {
    const claims = [violation.property];
    if ((await this.violationIn([reading, this.changed], faults, claims)) !== undefined)
      throw new Undecided(
        `the change breaks ${violation.property} even with all repairs, in the search "${faults.name}"`,
      );
    let holding = { count: 0, draft: this.changed };
    let breaking = { count: this.takenBack.length, draft: reading };
    while (breaking.count - holding.count > 1) {
      const count = Math.floor((holding.count + breaking.count) / 2);
      const middle = { count, draft: this.withoutFirst(count) };
      if ((await this.violationIn([holding.draft, middle.draft], faults, claims)) === undefined) holding = middle;
      else breaking = middle;
    }
    const run = (await this.violationIn([holding.draft, breaking.draft], faults, claims)) ?? violation;
    const repair = this.takenBack[holding.count] as SwitchName;
    const { ambiguity: id } = SWITCHES[repair];
    const { clauses = [], tension: passage = '', recommendation: remedy = '' } = ambiguity(id) ?? {};
    const needs = {
      repair: `${repair}=${REFERENCE_SWITCHES[repair]}`,
      ambiguity: id,
      clauses,
      passage,
      remedy,
      breaksIn: breaking.draft.name,
    };
    return { verdict: 'broken', detail: `in the search "${faults.name}"`, needs, run };
  }
}

/**
 * Returns undefined unless the draft is a change of `reference` that keeps both claims. Two kinds of repairs stay:
 * those that the author has set, and the *basic* ones, without which even the unchanged protocol is not atomic.
 */
export async function repairsAnswer(
  changed: Draft,
  claims: readonly ClaimAnswer[],
  neverTaken: readonly string[],
  rereading: DraftReloader,
  { mostStates, stop, pause, show, focus = [] }: CompositeOptions,
): Promise<RepairsAnswer | undefined> {
  const keepsClaim = (id: string): boolean =>
    claims.some((answer) => answer.property === id && isUnderHonestCoordinator(answer) && isKept(answer));
  if (changed.base !== 'reference' || !CLAIMS.every(keepsClaim) || stop()) return undefined;
  const named = [...rereading.namedSwitches, ...Object.keys(changed.mutation?.setting ?? {})];
  const setByAuthor = REPAIRED_SWITCHES.filter(
    (name) => named.includes(name) || changed.switches[name] !== REFERENCE_SWITCHES[name],
  );
  const others = REPAIRED_SWITCHES.filter((name) => !setByAuthor.includes(name));
  const reading = {
    takenBack: others.filter((name) => !BASIC_REPAIRS.includes(name)),
    remaining: others.filter((name) => BASIC_REPAIRS.includes(name)),
    setByAuthor,
  };
  show?.('Checking which repairs of the Internet-Draft the claims need');
  try {
    const check = new RepairCheck(changed, reading.takenBack, rereading, {
      mostStates,
      stop,
      focus,
      ...(pause && { pause }),
    });
    return { ...reading, ...(await check.finding(neverTaken)) };
  } catch (error) {
    if (!(error instanceof Undecided || error instanceof MachineRefused)) throw error;
    return { ...reading, verdict: 'undecided', detail: error.message };
  }
}
