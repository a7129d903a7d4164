/** What a rule is, and what it is told of a run. */
import type { FaultName } from '../../../search/faults.ts';
import type { Evidence } from '../advice/evidence.ts';
import type { Advice } from '../advice/reasons.ts';
import type { Effect, Spec } from '../file/spec.ts';
import type { Account, ActionsRun, CallerRun, OrderRun } from '../verdict/runs.ts';

export interface Breach extends Advice {
  /** What is wrong in the world. */
  readonly harm: string;
  /** If it is about another effect than the one that is being judged. */
  readonly effect?: string | null;
  /** At a server: the order that is harmed. */
  readonly subject?: string;
}

/** An effect, and what the harness can tell about it. */
export interface Judgeable {
  readonly spec: Spec;
  readonly effect: Effect;
  /** The harness sends its requests. */
  readonly isServed: boolean;
  readonly isCounted: boolean;
  /** It is counted, and not optional. */
  readonly isRequired: boolean;
}

export interface RuleRecord {
  readonly statement: string;
  /** A rule has one of these two: a case for each effect that it applies to, or one case for the whole file. */
  appliesToEffect?(effect: Judgeable): boolean;
  appliesToFile?(spec: Spec): boolean;
  /** Only one of these faults can make a server break it. Without them its case is no pass. */
  readonly needs?: readonly FaultName[];
  /** It says that an answer is untrue, which a write that follows the answer can still mend. */
  readonly mayResolveLater?: true;
  /** Judges one order at a server. A rule without a judge is decided by the counts, in `verdict/diagnosis.ts`. */
  judgeOrder?(run: OrderRun, evidence: Evidence): Breach | undefined;
  /** In a file with actions: the effects, actions or invariants that it has a case for. */
  casesOfActions?(spec: Spec): readonly { readonly name: string }[];
  judgeActions?(run: ActionsRun): readonly (Breach & { readonly effect: string })[];
  /** Judges the run of a program that calls. */
  judgeCaller?(run: CallerRun, accounts: readonly Account[]): Breach | undefined;
}
