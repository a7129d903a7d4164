/** Describes a violation for the report, by the one or two operations that show it. An example is "coordinator wrote COMMIT; after that child-1 read EMPTY". */
import type { LogOperation } from './history.ts';
import type { LogViolation } from './judge-history.ts';

export function describeLogViolation({ shownBy: [one, other] }: LogViolation): string {
  if (other === undefined) return `${describeOperation(one)}, which nobody had written`;
  return `${describeOperation(one)}${one.ended < other.begun ? '; after that ' : ', and '}${describeOperation(other)}`;
}

function describeOperation(operation: LogOperation): string {
  const { party, answer } = operation;
  if (operation.kind === 'read') return `${party} read ${answer}`;
  if (answer === 'won') return `${party} wrote ${operation.value}`;
  const outcome = answer === 'refused' ? 'did not learn what the log holds' : `was told ${answer}`;
  return `${party} tried to write ${operation.value} and ${outcome}`;
}
