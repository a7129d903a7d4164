/** The type of a frozen list of what one revision of the Internet-Draft requires of a sink. */
export interface Requirements {
  /** Names the revision of the draft, and after a slash the revision of this list. */
  readonly id: string;
  /** For each profile, the clauses and contract rules that some case must check. */
  readonly strict: readonly string[];
  readonly mitigation: readonly string[];
}
