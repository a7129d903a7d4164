/**
 * `npm run bench -- log-checker`: how many operations of a history the judge of decision logs takes in a second, with many short
 * registers and with one long one. Prints JSON.
 */
import type { LogOperation } from '../extras/production/conformance/log/history.ts';
import { judgeHistory } from '../extras/production/conformance/log/judge-history.ts';

const OPERATIONS = 100_000;
const ROUNDS = 9;

/** One write wins, and all that follows is told so. */
function history(each: number): readonly LogOperation[] {
  return Array.from({ length: OPERATIONS }, (_, index): LogOperation => {
    const timed = { register: `C${Math.floor(index / each)}`, begun: 2 * index, ended: 2 * index + 1 };
    if (index % each === 0) return { ...timed, party: 'K', kind: 'write', value: 'COMMIT', answer: 'won' };
    if (index % 2 === 0) return { ...timed, party: 'S', kind: 'write', value: 'ABORT', answer: 'COMMIT' };
    return { ...timed, party: 'S', kind: 'read', answer: 'COMMIT' };
  });
}

function perSecond(operations: readonly LogOperation[]): number {
  const costs = Array.from({ length: ROUNDS }, () => {
    const before = process.cpuUsage();
    if (judgeHistory(operations).length > 0) throw new Error('a right history was not accepted');
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1e6;
  });
  return Math.round(operations.length / Math.min(...costs));
}

const speeds = { 'registers of 8': perSecond(history(8)), 'one register': perSecond(history(OPERATIONS)) };
process.stdout.write(`${JSON.stringify(speeds)}\n`);
