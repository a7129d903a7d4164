/**
 * A remark is anything that a run says beside its verdicts. It has one of three meanings:
 *
 * - `warning`: the run has seen something that is a bug unless the user means it, or its set-up keeps it from testing a
 *   central duty. The run does not pass until the user has accepted the warning.
 * - `not tested`: the run could not look. Whatever a busy machine can cause is of this kind.
 * - `note`: a hint on the set-up.
 */
export const REMARK_KINDS = ['warning', 'not tested', 'note'] as const;
export type RemarkKind = (typeof REMARK_KINDS)[number];

export interface RemarkDefinition {
  readonly kind: RemarkKind;
  /** One sentence for the manual's table. If the id takes a subject, the sentence says what the subject is. */
  readonly meaning: string;
  /** The warning stands for a violation, so no user can accept it. */
  readonly cannotBeAccepted?: true;
}

/** The key of each row is an id. Users' files name those ids, so an id that is deleted moves to `RETIRED_IDS`. */
export type RemarkTable = Readonly<Record<string, RemarkDefinition>>;

export const warning = (meaning: string): RemarkDefinition => ({ kind: 'warning', meaning });
export const notTested = (meaning: string): RemarkDefinition => ({ kind: 'not tested', meaning });
export const note = (meaning: string): RemarkDefinition => ({ kind: 'note', meaning });

/** What `finality explain` says of a remark after its meaning. Each field has one or two complete sentences. */
export interface RemarkAdvice {
  /** What the run did, and what it saw. */
  readonly tried: string;
  /** What that can cost in production, or why it does not matter. */
  readonly why: string;
  /** What to change in the program, the set-up or the file, and when it is right to change nothing. */
  readonly repair: string;
}

/** The key of each row is the id of a remark. */
export type AdviceTable = Readonly<Record<string, RemarkAdvice>>;
