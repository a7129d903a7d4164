/**
 * Answers the claims for a changed draft, with the cheapest engine first: small searches, then a proof of what still stands, and
 * larger searches only for what has no proof. An answer is final, so it can be printed at once.
 */

import type { PropertyId } from '../../../properties/property.ts';
import { BASELINE, CHANGED, type ClaimAnswer, type ProvedProperty } from '../../../properties/results/result.ts';
import type { Theorem } from '../../../properties/theorems.ts';
import { narrowed, type Provable, proving } from '../../../sims/prover/proving.ts';
import type { ComparisonOptions, Pair } from '../comparison/options.ts';
import { type ClaimSearch, interruptibly, type Violation } from './search.ts';

/** The prover gives up beyond this many views. A *view* is one child's state together with the shared state. */
const MAX_VIEWS = 1_000_000;

/** Searches that the line of a claim names together. */
interface SearchGroup {
  readonly covers: string;
  readonly searches: readonly ClaimSearch[];
  /** It covers all that the group before it does, so it is tried only if that group was searched to the end. */
  readonly isWider?: boolean;
}

/** How some claims are checked. Each has a property of its own. */
export interface ClaimPlan {
  readonly theorems: readonly Theorem[];
  /** A claim passes only if all of these end without a violation of it. */
  readonly searches: readonly ClaimSearch[];
  /** What they cover of a claim, in words. Closure is searched within narrower bounds than the others. */
  readonly bounds: (property: PropertyId) => string;
  readonly proof?:
    | { readonly provables: Pair<Provable>; readonly covers: (property: PropertyId) => string }
    | undefined;
  /** They take the place of a proof that has failed. They need not end, and the line of a claim says which of them did. */
  readonly largerSearches?: readonly SearchGroup[];
  /** Why the changed draft need not keep a claim. */
  readonly excuse?: (property: PropertyId) => string | undefined;
  /** Why a claim cannot pass, whatever the searches find. */
  readonly doubt?: (property: PropertyId) => string | undefined;
}

export async function proofsOf(
  provable: Provable,
  ids: readonly string[],
  options: Pick<ComparisonOptions, 'stop' | 'pause' | 'onTables'>,
): Promise<readonly ProvedProperty[]> {
  if (ids.length === 0 || options.stop()) return [];
  const { result, tables } = await interruptibly(proving(narrowed(provable, ids), MAX_VIEWS), options);
  for (const each of tables) options.onTables?.(each);
  return result.properties;
}

/** Says in a few words why a proof has failed. A view ends with the messages in flight, which a reader can do without. */
export const obstacleText = ({ remark, view }: ProvedProperty): string =>
  view === null
    ? (remark ?? '')
    : `this state blocks it: ${view.replace(/; perhaps under way: .*/, '').replaceAll('; ', ', ')}`;

/** Every claim of the plan gets one answer, also after an interruption. They come in the order in which they were known. */
export const answerClaims = (plan: ClaimPlan, options: ComparisonOptions): Promise<readonly ClaimAnswer[]> =>
  new Answering(plan, options).all();

class Answering {
  private readonly plan: ClaimPlan;
  private readonly options: ComparisonOptions;
  private readonly answers: ClaimAnswer[] = [];
  private readonly exercised = new Set<string>();
  private readonly unfinished = new Map<string, string>();
  /** What blocks the proof of each claim that the prover has failed on. */
  private readonly obstacles = new Map<string, string>();
  /** The larger groups that were tried, each with whether all its searches have ended. */
  private readonly tried = new Map<SearchGroup, boolean>();

  constructor(plan: ClaimPlan, options: ComparisonOptions) {
    this.plan = plan;
    this.options = options;
  }

  async all(): Promise<readonly ClaimAnswer[]> {
    const { searches, largerSearches = [], bounds, doubt } = this.plan;
    for (const search of searches) await this.search(search);
    for (const theorem of this.options.stop() ? [] : this.open()) {
      const why = doubt?.(theorem.property) ?? this.unfinished.get(theorem.property);
      if (why !== undefined) this.answer(theorem, { verdict: 'undecided', detail: why });
    }
    await this.prove();
    let hasEnded = true;
    for (const group of largerSearches) {
      if (group.isWider === true && !hasEnded) continue;
      hasEnded = true;
      for (const search of group.searches) hasEnded = (await this.search(search)) && hasEnded;
      this.tried.set(group, hasEnded);
    }
    const lostProofs = await this.lostProofs();
    for (const theorem of this.open()) {
      const lostProof = lostProofs.get(theorem.property);
      if (this.options.stop()) this.answer(theorem, { verdict: 'undecided', detail: 'the comparison was interrupted' });
      else if (this.exercised.has(theorem.property))
        this.answer(theorem, {
          verdict: 'passed',
          detail: this.searchedScope(theorem.property),
          ...(lostProof && { lostProof }),
        });
      else
        this.answer(theorem, {
          verdict: 'undecided',
          detail: `it never comes up ${bounds(theorem.property)}`,
          required: false,
        });
    }
    return this.answers;
  }

  private open(): readonly Theorem[] {
    return this.plan.theorems.filter(({ name }) => !this.answers.some(({ claim }) => claim === name));
  }

  private searchedScope(property: PropertyId): string {
    const tried = [...this.tried].filter(([{ searches }]) => searches.some((search) => search.checks(property)));
    const isCoveredByNext = (index: number): boolean => {
      const [next, hasEnded] = tried[index + 1] ?? [];
      return next?.isWider === true && hasEnded === true;
    };
    const ended = tried.filter(([, hasEnded], index) => hasEnded && !isCoveredByNext(index));
    const cut = tried.filter(([, hasEnded]) => !hasEnded);
    const scopes = new Set([this.plan.bounds(property), ...ended.map(([{ covers }]) => `with ${covers}`)]);
    const tooLarge =
      cut.length === 0
        ? ''
        : `. Too large to search to the end within --max-states: ${cut.map(([{ covers }]) => covers).join('; ')}`;
    return `${[...scopes].join('; ')}${tooLarge}`;
  }

  /** Returns whether the search has ended. */
  private async search(search: ClaimSearch): Promise<boolean> {
    const asked = this.open().filter(({ property }) => search.checks(property));
    await this.options.pause?.();
    if (asked.length === 0 || this.options.stop()) return true;
    this.options.show?.(`Checking the claims (${search.name})`);
    const { violations, exercised, unfinished } = await search.run(
      CHANGED,
      asked.map(({ property }) => property),
    );
    for (const id of exercised) this.exercised.add(id);
    const inBaseline = await this.violatedInBaseline(search, violations);
    for (const theorem of asked) {
      const { property } = theorem;
      const violation = violations.find(({ run }) => run.property === property);
      if (violation !== undefined)
        this.answer(theorem, {
          verdict: 'broken',
          detail: violation.run.setting,
          ...violation,
          inBaseline: inBaseline.includes(property),
        });
      else if (unfinished !== undefined && !this.unfinished.has(property))
        this.unfinished.set(property, `the search "${search.name}" did not end: ${unfinished}`);
    }
    return unfinished === undefined;
  }

  /**
   * The comparison of all properties later says whether the baseline keeps a claim in the other settings. It has no dishonest
   * coordinator, so that claim is followed up here.
   */
  private async violatedInBaseline(where: ClaimSearch, violations: readonly Violation[]): Promise<readonly string[]> {
    const ids = violations.map(({ run }) => run.property as PropertyId);
    const isDishonest = this.plan.theorems.some(({ coordinator }) => coordinator === 'dishonest');
    for (const search of ids.length === 0 ? [] : new Set([where, ...(isDishonest ? this.plan.searches : [])])) {
      const found = (await search.run(BASELINE, ids)).violations;
      if (found.length > 0) return found.map(({ run }) => run.property);
    }
    return [];
  }

  private async prove(): Promise<void> {
    const { proof } = this.plan;
    const open = this.open();
    if (proof === undefined || open.length === 0) return;
    this.options.show?.('Proving the claims');
    const proofs = await proofsOf(
      proof.provables[CHANGED],
      open.map(({ property }) => property),
      this.options,
    );
    for (const theorem of open) {
      const attempt = proofs.find(({ property }) => property === theorem.property);
      if (attempt?.verdict === 'proved' && attempt.exercised === true)
        this.answer(theorem, { verdict: 'proved', detail: proof.covers(theorem.property) });
      if (attempt?.verdict === 'not proved') this.obstacles.set(theorem.property, obstacleText(attempt));
    }
  }

  /** Of the claims that are still open, those that only the baseline has a proof of, each with what blocks its proof. */
  private async lostProofs(): Promise<ReadonlyMap<string, string>> {
    const { proof } = this.plan;
    const unproved = this.open().flatMap(({ property }) => (this.obstacles.has(property) ? [property] : []));
    if (proof === undefined) return new Map();
    const inBaseline = await proofsOf(proof.provables[BASELINE], unproved, { ...this.options, onTables: undefined });
    const isLost = (id: string): boolean =>
      inBaseline.some(({ property, verdict }) => property === id && verdict === 'proved');
    return new Map([...this.obstacles].filter(([id]) => isLost(id)));
  }

  private answer(
    { name, statement, property, coordinator }: Theorem,
    found: Pick<ClaimAnswer, 'verdict' | 'detail'> & Partial<ClaimAnswer>,
  ): void {
    const excuse = this.plan.excuse?.(property);
    const isKept = found.verdict === 'proved' || found.verdict === 'passed';
    const caveat = isKept ? this.options.caveat?.() : undefined;
    const answer: ClaimAnswer = {
      claim: name,
      statement,
      property,
      ...(coordinator && { coordinator }),
      required: excuse === undefined,
      ...found,
      ...(caveat && { detail: `${found.detail}; ${caveat}` }),
      ...(excuse && { excuse }),
    };
    this.answers.push(answer);
    this.options.onAnswer?.(answer);
  }
}
