/** What a revision of the draft requires of a sink. */
export interface Requirements {
  /** Revision of the draft, and of this list. */
  readonly id: string;
  /** Clauses and rules of the contract that some case must judge, by profile. */
  readonly strict: readonly string[];
  readonly mitigation: readonly string[];
}
