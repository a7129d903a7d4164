/** The literals of a statement are masked, since they may be personal. A word for the state of an order is not, and a report may show it. */
import type { DatabaseKind } from '../../../conformance/harness/effects-file/flow-schema.ts';
import { SQL_TOKEN } from '../../../conformance/harness/stores/statements.ts';

const STATES =
  `aborted accepted active approved authorized available booked canceled cancelled captured charged claimed closed committed
  compensated compensating complete completed confirmed created dead declined delivered disputed done draft error expired failed failure finished
  free fulfilled held hold locked new open paid pending placed prepared processed processing queued ready received refunded refunding rejected
  released reserved retry retrying returned reversed running scheduled sent settled shipped sold started succeeded success timeout tried unpaid
  void voided waiting`.split(/\s+/);
/** A state may be joined with these, as in `payment_failed`. */
const QUALIFIERS = 'awaiting for in not on order partially payment progress refund stock'.split(' ');
const SECRET_COLUMN = /(pass|pwd|secret|token)\w*\W*$/i;
/** A report shows at most this many states of one statement. */
const MAX_STATES = 4;

function isState(literal: string): boolean {
  const words = literal.slice(1, -1).toLowerCase().split(/[_-]/);
  return /^['"]/.test(literal) && words.every((word) => STATES.includes(word) || QUALIFIERS.includes(word));
}

/** Returns the state literals of a statement in their order, such as `'paid', 'open'`, or undefined if it has none. */
export function statesIn(text: string, dialect: DatabaseKind): string | undefined {
  /** `SQL_TOKEN` splits SQL into tokens, and its second group is a literal. A literal just after a column such as `password` is never shown. */
  const states = [...text.matchAll(SQL_TOKEN[dialect])].flatMap(({ 2: literal, index }) =>
    literal !== undefined && isState(literal) && !SECRET_COLUMN.test(text.slice(Math.max(0, index - 40), index))
      ? literal
      : [],
  );
  return states.slice(0, MAX_STATES).join(', ') || undefined;
}
