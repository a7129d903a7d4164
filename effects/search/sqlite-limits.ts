/** What a search of a program with SQLite has not seen. */
import type { Node } from '../../harness/search/tree.ts';
import { MAX_IN_BACKGROUND, MAX_TRANSACTIONS } from '../drivers/sqlite-points.ts';
import { isAtOneTransaction, isUnreached } from './levels.ts';
import { isAboutUntestedPort } from './ports.ts';
import { hasSeenTransactions, type Run } from './run.ts';
import { BETWEEN_WRITES } from './scope.ts';

const ANY_FAULT = 'races and kills at the transactions of SQLite';
const NO_TRANSACTION =
  'none was seen to write during a request or a job. The harness sees only writes by pwrite to a journal or a WAL in {dir}';
const UNREAD_RIVAL =
  'races at the transactions of SQLite: the server did not read the second request while one was held, as if one thread served both';
const TOO_MANY = `faults at some transactions of SQLite: only the first ${MAX_TRANSACTIONS} of an action get them, and ${MAX_IN_BACKGROUND} in the background`;
const UNSTEADY = 'faults at some transactions of SQLite, which come only in some runs';
const BEYOND_TRANSACTIONS =
  'a race that needs a commit between a transaction of SQLite and the next read, or two threads on one connection; errors of SQLite; races and kills between writes to other files';

/** What kept faults from transactions in this search. */
function gapsIn(nodes: readonly Node<Run>[]): readonly string[] {
  const { isWatched, whyNot } = nodes[0]?.run.sqlite ?? {};
  if (whyNot !== undefined) return [`${ANY_FAULT}, since ${whyNot}`];
  if (isWatched !== true) return [];
  if (!nodes.some(({ run }) => hasSeenTransactions(run))) return [`${ANY_FAULT}: ${NO_TRANSACTION}`];
  const isMissed = (node: Node<Run>) => isUnreached(node) && isAtOneTransaction(node);
  return [
    ...(nodes.some(({ run }) => run.sqlite?.wasRivalUnread) ? [UNREAD_RIVAL] : []),
    ...(nodes.some(({ run }) => run.sqlite?.wereTooMany) ? [TOO_MANY] : []),
    ...(nodes.some(isMissed) ? [UNSTEADY] : []),
  ];
}

function withTransactionsSeen(limitations: readonly string[]): readonly string[] {
  const place = limitations.findIndex((each) => BETWEEN_WRITES.includes(each));
  return place < 0 ? [...limitations, BEYOND_TRANSACTIONS] : limitations.with(place, BEYOND_TRANSACTIONS);
}

/** `nodes` begins with the run without faults. Only the ports that got no fault come before the gaps of this search. */
export function withLimitsOfSqlite(limitations: readonly string[], nodes: readonly Node<Run>[]): readonly string[] {
  const all = nodes.some(({ run }) => hasSeenTransactions(run)) ? withTransactionsSeen(limitations) : limitations;
  return [...all.filter(isAboutUntestedPort), ...gapsIn(nodes), ...all.filter((each) => !isAboutUntestedPort(each))];
}
