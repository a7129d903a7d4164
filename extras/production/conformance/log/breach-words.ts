/** What a breach of a property comes to, in a sentence. */
import type { Operation } from './history.ts';
import type { Breach } from './judge-history.ts';

export function breachWords({ shownBy: [one, other] }: Breach): string {
  if (other === undefined) return `${operationWords(one)}, which nobody had written`;
  return `${operationWords(one)}${one.ended < other.begun ? '; after that ' : ', and '}${operationWords(other)}`;
}

function operationWords(operation: Operation): string {
  const { party, answer } = operation;
  if (operation.kind === 'read') return `${party} read ${answer}`;
  if (answer === 'won') return `${party} wrote ${operation.value}`;
  const learned = answer === 'refused' ? 'did not learn what the log holds' : `was told ${answer}`;
  return `${party} tried to write ${operation.value} and ${learned}`;
}
