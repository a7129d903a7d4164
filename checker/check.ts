// `check` takes the parsed JSON of a file of tables, and gives each of the four claims its own verdict. It returns the assumptions of the
// proofs too. One invariant (`safety.ts`) serves all claims. If the checker does not cover the file or reaches a limit, `NoProof` is
// thrown, and its message becomes the reason for "not proved".
import { whyNotClosed } from './closure.ts';
import { FEATURES, modelOf, NoProof } from './model.ts';
import type { SafetyClaim } from './monitors.ts';
import { Invariant, whyNotSafe } from './safety.ts';
import { readTables } from './tables.ts';

type Claim = SafetyClaim | 'T2';
type Verdict = { readonly proved: true } | { readonly proved: false; readonly reason: string };

interface Result {
  readonly assumptions: readonly string[];
  readonly claims: Readonly<Record<Claim, Verdict>>;
}

const ASSUMPTIONS = [
  'There is at least one required child, and any number of further required and optional children.',
  'A message may be delayed, reordered, duplicated or lost, but is never forged. A timer may fire at any time.',
  'Crashes, unanswered accesses to the log and disturbances may happen any number of times.',
  'There is no second coordinator, revocation or legal stop, and the log has no replica, restart or collection.',
  'For closure only, the run is fair: the faults end, children restart, accesses go on, and armed timers fire.',
];
const A7 = 'For closure only, the head starts and restarts until there is a decision or a promise (A7).';

function verdictsOf(whyNot: (claim: Claim) => string | null): Result['claims'] {
  const verdict = (claim: Claim): Verdict => {
    const reason = attempt(() => whyNot(claim));
    if (reason === null) return { proved: true };
    return { proved: false, reason: reason instanceof NoProof ? reason.message : reason };
  };
  return {
    T1: verdict('T1'),
    NoSplit: verdict('NoSplit'),
    'NO-TIMEOUT-RELEASE': verdict('NO-TIMEOUT-RELEASE'),
    T2: verdict('T2'),
  };
}

function attempt<T>(work: () => T): T | NoProof {
  try {
    return work();
  } catch (error) {
    if (error instanceof NoProof) return error;
    throw error;
  }
}

/** Checks the parsed JSON of a file of tables. Throws `DamagedFile` if the file is damaged. */
export function check(file: unknown): Result {
  const tables = readTables(file);
  const invariant = attempt(() => new Invariant(modelOf(tables)));
  if (invariant instanceof NoProof) return { assumptions: [], claims: verdictsOf(() => invariant.message) };

  const { features } = invariant.model;
  const assumptions = [
    `The tables are those of the draft "${tables.draft}", and each party follows its table.`,
    ...ASSUMPTIONS,
    ...(features.includes('no A7') ? [] : [A7]),
    ...features.map((feature) => FEATURES[feature]),
  ];
  const claims = verdictsOf((claim) => {
    const isDisclaimed = features.includes('mitigation profile') && (claim === 'NoSplit' || claim === 'T2');
    if (isDisclaimed) return 'The mitigation profile does not claim it.';
    return claim === 'T2' ? whyNotClosed(invariant) : whyNotSafe(invariant, claim);
  });
  return { assumptions, claims };
}
