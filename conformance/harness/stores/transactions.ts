/**
 * Tells transactions apart by their statements. Every transaction ends with the same `COMMIT`, so only what came before it
 * shows whether it belongs to a request or to a poller, a loop of the program that looks for work while nothing happens.
 */
import { hash } from 'node:crypto';
import type { StatementResponse } from '../events/events.ts';
import { hasReturnedRows, reportsChangedRows } from '../events/events.ts';
import type { Statement } from './engine.ts';
import { kindOfSqlShape, type WritingRoutines } from './statements.ts';

/** Without autocommit, MySQL is always in a transaction, so only the text shows where one ends. */
const ENDS_TRANSACTION = /^\s*((xa\s+)?(commit|rollback(?!.*\bto\b))|end)\b/i;

/**
 * The second part of a fingerprint. The search recognizes a poller's transaction by the first part alone, and by the second part it
 * notices a poll that has got other rows than the idle ones did.
 */
const RESPONSES = /(?<=[0-9a-f]{16})=[0-9a-f]{16}/;

export const hasResponses = (fingerprint: string): boolean => RESPONSES.test(fingerprint);
export const withoutResponses = (fingerprint: string): string => fingerprint.replace(RESPONSES, '');

export const digestOf = (data: string | Buffer): string => hash('sha256', data).slice(0, 16);

/** A statement of the open transaction, with its response once that has come. */
interface Sent {
  readonly text: string;
  response?: StatementResponse;
}

/** The open transaction of one connection. */
export class Transaction {
  private statements: Sent[] = [];

  /** Adds a statement, and returns a copy of it that also notes the server's response. */
  add(statement: Statement): Statement {
    const sent: Sent = { text: statement.text };
    const hasEnded = ENDS_TRANSACTION.test(this.statements.at(-1)?.text ?? '');
    if (hasEnded || !statement.isInTransaction) this.statements = [];
    this.statements.push(sent);
    return {
      ...statement,
      async send(isDelivered, beforeCommit) {
        sent.response = await statement.send(isDelivered, beforeCommit);
        return sent.response;
      },
    };
  }

  /**
   * A digest of the shapes, each with whether its statement may have changed rows. If writes have returned rows, `=` and a digest of
   * those follow. For `begin; update jobs set taken = true where due < 17 returning id; commit`:
   *
   *   no job is due                 A
   *   the same with `due < 18`      A      values do not count
   *   the update returns job 1      B=C    it has changed rows
   *   the update returns job 2      B=D
   *
   * `routines` are the program's own functions that may write, so that a select which calls one counts as a write.
   */
  fingerprint(shapeOf: (text: string) => string, routines: WritingRoutines): string {
    const [shapes, rows] = [new Set<string>(), new Set<string>()];
    for (const { text, response } of this.statements) {
      const shape = shapeOf(text);
      const isWriteWithRows =
        response !== undefined && hasReturnedRows(response) && kindOfSqlShape(shape, routines) === 'write';
      const mayHaveChangedRows = isWriteWithRows || (response !== undefined && reportsChangedRows(response));
      shapes.add(`${mayHaveChangedRows} ${shape}`);
      if (isWriteWithRows) rows.add(`${response.rowCount} ${response.firstRow}`);
    }
    const parts = rows.size === 0 ? [shapes] : [shapes, rows];
    return parts.map((lines) => digestOf([...lines].join('\n'))).join('=');
  }
}
