/**
 * Tells transactions apart by their statements. Every transaction ends with the same `COMMIT`, so only what came before it
 * shows whether it belongs to a request or to a poller.
 */
import { createHash } from 'node:crypto';
import type { StatementResponse } from '../history/events.ts';
import { hasReturnedRows, reportsChangedRows } from '../history/statements.ts';
import type { Statement } from './engine.ts';
import { kindOf, type Routines } from './statements.ts';

/** Without autocommit, MySQL is always in a transaction, so only the text shows where one ends. */
const ENDS_TRANSACTION = /^\s*((xa\s+)?(commit|rollback(?!.*\bto\b))|end)\b/i;

interface Sent {
  readonly text: string;
  response?: StatementResponse;
}

/** The open transaction of one connection. */
export class Transaction {
  private statements: Sent[] = [];

  /** Adds a statement, and returns a copy of it that also notes the server's answer. */
  add(statement: Statement): Statement {
    const sent: Sent = { text: statement.text };
    const hasEnded = ENDS_TRANSACTION.test(this.statements.at(-1)?.text ?? '');
    if (hasEnded || !statement.isInTransaction) this.statements = [];
    this.statements.push(sent);
    return {
      ...statement,
      async send(isHeard, beforeCommit) {
        sent.response = await statement.send(isHeard, beforeCommit);
        return sent.response;
      },
    };
  }

  /** Equal for two transactions that have the same statements, apart from their values, and may have changed rows by the same ones. */
  fingerprint(shapeOf: (text: string) => string, routines: Routines): string {
    const shapes = this.statements.map(({ text, response }) => {
      const shape = shapeOf(text);
      const isWriteWithRows =
        response !== undefined && hasReturnedRows(response) && kindOf(shape, routines) === 'write';
      return `${isWriteWithRows || (response !== undefined && reportsChangedRows(response))} ${shape}`;
    });
    return createHash('sha256')
      .update([...new Set(shapes)].join('\n'))
      .digest('hex')
      .slice(0, 16);
  }
}
