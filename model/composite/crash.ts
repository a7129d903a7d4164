/**
 * Removes the outputs that cannot take effect when the coordinator's head or a child crashes. A party that is down has
 * no timers and no access to the log, so its reaction to CRASH can neither start a timer (`arm`) nor call the log. All
 * engines follow this rule, which docs/explanation/drafts.md states under "What a crash does".
 */
import type { CompleteTable } from '../machine/complete-table.ts';
import type { Output } from '../outputs.ts';

const needsRunningParty = ({ type }: Output): boolean => type === 'arm' || type === 'call';

/** Returns those outputs of a reaction to `event` that take effect. */
export const effectiveOutputs = (event: string, outputs: readonly Output[]): readonly Output[] =>
  event === 'CRASH' && outputs.some(needsRunningParty) ? outputs.filter((each) => !needsRunningParty(each)) : outputs;

const eventOfRow = ({ alphabet }: CompleteTable, row: number): string => alphabet[row % alphabet.length]?.type ?? '';

/** Applies `effectiveOutputs` to every row of a table. */
export function withEffectiveOutputs(table: CompleteTable): CompleteTable {
  const rows = table.rows.map(
    ([row, next, outputs]) => [row, next, effectiveOutputs(eventOfRow(table, row), outputs)] as const,
  );
  return { ...table, rows };
}

/** Returns a warning for each timer and call that is lost because it is a reaction to CRASH. */
export function warningsOfOutputsLostInCrash(table: CompleteTable): readonly string[] {
  return table.rows
    .flatMap(([row, , outputs]) => (eventOfRow(table, row) === 'CRASH' ? outputs.filter(needsRunningParty) : []))
    .map((output) => (output.type === 'arm' ? `starts the timer "${output.timer}"` : 'calls the log'))
    .map((what) => `its reaction to CRASH ${what}, which has no effect while it is down; do that on RESTART`);
}
