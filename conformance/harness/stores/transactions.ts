/**
 * Tells transactions apart by their statements. Every transaction ends with the same `COMMIT`, so only what came before it
 * shows whether it belongs to a request or to a poller.
 */
import { createHash } from 'node:crypto';
import type { StatementResponse } from '../events/events.ts';
import { hasReturnedRows, reportsChangedRows } from '../events/events.ts';
import type { Statement } from './engine.ts';
import { kindOf, type Routines } from './statements.ts';

/** Without autocommit, MySQL is always in a transaction, so only the text shows where one ends. */
const ENDS_TRANSACTION = /^\s*((xa\s+)?(commit|rollback(?!.*\bto\b))|end)\b/i;

/** The second part of a fingerprint. */
const RESPONSES = /(?<=[0-9a-f]{16})=[0-9a-f]{16}/;

export const hasResponses = (fingerprint: string): boolean => RESPONSES.test(fingerprint);
export const withoutResponses = (fingerprint: string): string => fingerprint.replace(RESPONSES, '');

export const digestOf = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex').slice(0, 16);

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

  /**
   * Its first part is equal for two transactions that have the same statements, apart from their values, and may have changed rows by
   * the same ones. If writes have returned rows, a second part stands for those.
   */
  fingerprint(shapeOf: (text: string) => string, routines: Routines): string {
    const [shapes, rows] = [new Set<string>(), new Set<string>()];
    for (const { text, response } of this.statements) {
      const shape = shapeOf(text);
      const isWriteWithRows =
        response !== undefined && hasReturnedRows(response) && kindOf(shape, routines) === 'write';
      shapes.add(`${isWriteWithRows || (response !== undefined && reportsChangedRows(response))} ${shape}`);
      if (isWriteWithRows) rows.add(`${response.rowCount} ${response.firstRow}`);
    }
    const parts = rows.size === 0 ? [shapes] : [shapes, rows];
    return parts.map((lines) => digestOf([...lines].join('\n'))).join('=');
  }
}
