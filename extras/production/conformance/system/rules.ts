/** Lists the rules that `finality test system` checks besides the clauses of the Internet-Draft. Checks name these ids, and reports print the texts. */
export const SYSTEM_RULES = {
  'SYSTEM-EFFECT': "An effect in a sink's store is the act that was approved, and stays there.",
  'SYSTEM-LOG': 'A promise that names a log names the one of the system.',
  'SYSTEM-PROGRESS': 'A composite to which nothing happens is EFFECTUATED.',
} as const;
