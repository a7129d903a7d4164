/**
 * Reads a script's *claim*: what it says about its work when it exits. The file's `outcome` lists exit codes and printed texts for each claim, as in
 * `{ done: [0], failed: ["declined"] }`. `script-driver.ts` restarts the script while the claim is `unknown`, and the checker compares the last
 * claim with the effects.
 */

import type { NameLookupLog } from '../../../conformance/harness/effects-file/lookups.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import { isQuotedExitCode } from '../file/queries.ts';
import type { Program } from '../sandbox/program.ts';

/** If two of them match, the first counts. */
const CLAIMS = ['unknown', 'escalated', 'failed', 'ended', 'done'] as const;

/** `ended` claims only that the work is over, `escalated` hands it to a person, and `unknown` asks to be run again. */
export type ScriptClaim = (typeof CLAIMS)[number];

/**
 * A text on stdout wins over the exit code. A code in quotes, as `"75"`, is tried last. Whatever the file does not list is
 * `unknown`.
 */
export function claimOf(program: Program, { outcome = { done: [0], failed: [1] } }: Spec): ScriptClaim {
  const code = program.exit?.code ?? null;
  if (program.isKilled || code === null) return 'unknown';
  const claimWith = (matches: (matcher: string | number) => boolean) =>
    CLAIMS.find((claim) => outcome[claim]?.some(matches));
  return (
    claimWith((matcher) => typeof matcher === 'string' && program.process.output.stdout.includes(matcher)) ??
    claimWith((matcher) => matcher === code) ??
    claimWith((matcher) => isQuotedExitCode(matcher) && Number(matcher) === code) ??
    'unknown'
  );
}

/** Only so much of the end of the output is searched for a text that the file has misspelt. */
const SEARCHED_CHARACTERS = 4_096;

/**
 * Reports each text under `outcome` that the program never prints. That is only a warning, unless it prints a similar text, such as
 * "declined" for "declned". The file has then misspelt it, so claims are misread and no verdict can be trusted.
 */
export function lookUpOutcomeTexts(program: Program, { outcome = {} }: Spec, lookups: NameLookupLog): void {
  const { stdout } = program.process.output;
  const matchers = Object.values(outcome).flat();
  /** The lines and words of the output that a misspelt text could have meant. */
  const printed = stdout
    .slice(-SEARCHED_CHARACTERS)
    .split('\n')
    .flatMap((line) => [line.trim(), ...(line.match(/[\w-]+/g) ?? [])])
    .filter((text) => !matchers.includes(text));
  for (const claim of CLAIMS)
    for (const [index, text] of (outcome[claim] ?? []).entries()) {
      if (typeof text !== 'string' || isQuotedExitCode(text)) continue;
      const path = ['outcome', claim, index];
      const meant = /^\d+$/.test(text) ? undefined : intendedNameIfTypo(text, printed);
      const nearest = meant === undefined ? '' : `; the nearest is "${meant}"`;
      if (stdout.includes(text)) lookups.noteFound(path);
      else lookups.noteMissed(path, `the program never printed "${text}"${nearest}`, meant !== undefined);
    }
}
