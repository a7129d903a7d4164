/**
 * What a crash does to the machine of a head or a child. docs/explanation/drafts.md ("What a crash does") has the whole rule, which all
 * engines follow. A party that is down has no timers and no access to the log, so its reaction to CRASH cannot start any.
 */
import type { ClosedMachine } from '../machine/closed-machine.ts';
import type { Output } from '../outputs.ts';

const needsRunningParty = ({ type }: Output): boolean => type === 'arm' || type === 'call';

/** The outputs of a reaction to this event that take effect. */
export const effectiveOutputs = (event: string, outputs: readonly Output[]): readonly Output[] =>
  event === 'CRASH' && outputs.some(needsRunningParty) ? outputs.filter((each) => !needsRunningParty(each)) : outputs;

const eventOfRow = ({ alphabet }: ClosedMachine, row: number): string => alphabet[row % alphabet.length]?.type ?? '';

export function withEffectiveOutputs(table: ClosedMachine): ClosedMachine {
  const rows = table.rows.map(
    ([row, next, outputs]) => [row, next, effectiveOutputs(eventOfRow(table, row), outputs)] as const,
  );
  return { ...table, rows };
}

/** A warning for each timer and call that a crash swallows. */
export function lostInCrash(table: ClosedMachine): readonly string[] {
  return table.rows
    .flatMap(([row, , outputs]) => (eventOfRow(table, row) === 'CRASH' ? outputs.filter(needsRunningParty) : []))
    .map((output) => (output.type === 'arm' ? `starts the timer "${output.timer}"` : 'calls the log'))
    .map((what) => `its reaction to CRASH ${what}, which has no effect while it is down; do that on RESTART`);
}
