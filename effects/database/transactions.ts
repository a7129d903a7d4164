/**
 * Tells transactions apart by their statements. Every transaction ends with the same `COMMIT`, so only what came before it
 * shows whether it belongs to a request or to a poller.
 */
import { createHash } from 'node:crypto';
import { reportsChangedRows } from '../history/statements.ts';
import type { Statement } from './engine.ts';

/** Without autocommit, MySQL is always in a transaction, so only the text shows where one ends. */
const ENDS_TRANSACTION = /^\s*((xa\s+)?(commit|rollback(?!.*\bto\b))|end)\b/i;

interface Sent {
  readonly text: string;
  hasChangedRows: boolean;
}

/** The open transaction of one connection. */
export class Transaction {
  private statements: Sent[] = [];

  /** Adds a statement, and returns a copy of it that also notes the server's answer. */
  add(statement: Statement): Statement {
    const sent: Sent = { text: statement.text, hasChangedRows: false };
    const hasEnded = ENDS_TRANSACTION.test(this.statements.at(-1)?.text ?? '');
    if (hasEnded || !statement.isInTransaction) this.statements = [];
    this.statements.push(sent);
    return {
      ...statement,
      async send(isHeard, beforeCommit) {
        const answer = await statement.send(isHeard, beforeCommit);
        sent.hasChangedRows = reportsChangedRows(answer);
        return answer;
      },
    };
  }

  /** Equal for two transactions that have the same statements, apart from their values, and changed rows by the same ones. */
  fingerprint(shapeOf: (text: string) => string): string {
    const shapes = this.statements.map(({ text, hasChangedRows }) => `${hasChangedRows} ${shapeOf(text)}`);
    return createHash('sha256')
      .update([...new Set(shapes)].join('\n'))
      .digest('hex')
      .slice(0, 16);
  }
}
