/**
 * What a pass says nothing about, which a report lists under "Not seen". Each line is a code with facts, and `{name}` in its text
 * stands for a fact. Results store the codes, and reports print the texts, in which a *double* is a duplicate effect. A code keeps its meaning once it is
 * released. A report has the lines in the order of this file.
 */
import * as z from 'zod';
import { LINES_OF_OLD_RESULTS } from './unseen-migration.ts';

/** These lines name something that a search found in this program or its effects file, and has not tested. */
const SPECIFIC = {
  unanswered:
    'a late retry of {request}, which got no clear response after a fault: in real time the client gives up after a second, so a lock or a circuit breaker may hide a double',
  budget: 'the schedules that did not run: {why}',
  power: '{text}',
  'short-horizon':
    'what the program does later than {length} after a fault: it began a loop of short sleeps, of which the clock followed only a part',
  'unnamed-port': 'faults at calls to {service} on {port}, which the file does not name',
  'unknown-protocol':
    "faults at most messages to {service}, which are not HTTP/1: only those with the order's id, or else the first few, get them",
  'routine-call':
    'faults at "{call}", which its caller also sends while it is idle: if it takes a job, the loss of its reply was not tried',
  'sum-unread':
    'the sum {sum} in the runs in which a customer never got a value that a term needs: read that term by {order}, or for all customers',
  'port-without-faults': 'faults at port {port} ("allow"): none was injected there',
  'port-left-out': 'faults at port {port} ("allow"): {why}',
  socket: 'faults at the socket {path} ("allow"): only ports get them',
  'counted-by-responses':
    'a second {effect} under the same id: only the responses of {service} were counted. Add a book of that name, which reads its records',
  'never-killed': 'a restart of {service}: no kill hits a "sandbox". To test a server of your own, give it "run"',
  'sqlite-unwatched': 'races and kills at the transactions of SQLite, since {why}',
  'sqlite-lock-kept':
    'races and kills at the later transactions of SQLite in {database}: the program never gave up its write lock, as under locking_mode=exclusive',
  'sqlite-no-transaction':
    'races and kills at the transactions of SQLite: none was seen to write during a request or a job. The harness sees only writes by pwrite to a journal or a WAL in {dir}',
  'sqlite-unread-rival':
    'races at the transactions of SQLite: the server did not read the second request while one was held, as if one thread served both',
  'sqlite-too-many':
    'faults at some transactions of SQLite: only the first {most} of an action get them, and {inBackground} in the background',
  'sqlite-unsteady': 'faults at some transactions of SQLite, which come only in some runs',
  'unheld-statement':
    'a race inside "{statement}", which may check and act in one, as a trigger does: MySQL cannot be held before it commits that',
  'no-replica': 'a race between two instances of {services}: if several are deployed, write "replicas": 2',
  'broker-restart': 'a restart of {broker}, which loses what is not durable: write "has": [restart]',
  timers: 'timeouts, leases and keys that run out during a request or a job: that needs "clock" in the file',
  'no-wait': 'timeouts and timers while a call or a delivery is slow: in real time, none is held for long',
  'cancel-as-rival':
    'single faults in {cancel}: it was refused in a run of its own, so it was sent only while {action} ran. If it should work later too, check its "after"',
  'late-work':
    'what the program does after a pause of more than limits.settleMs, or of limits.repairMs after a fault in the background',
  'no-job': 'faults at the worker: within the horizon, the harness saw only polls of it, or nothing',
  'unknown-callers': 'races with the worker: only Linux tells which calls are its own',
  uncontained: 'what else the program reached: it was not contained',
  guessed: 'whether the lines of the file under "guessed" are true',
  client: "the client's own checks and retries: the harness sent {requests}",
  'selected-faults': 'all faults but {faults}',
  'excluded-faults': 'the faults that the file leaves out: {faults}',
  'excluded-races': 'a second request after time has passed, which also needs {faults}',
  'running-server': 'kills: the server was running already',
  'ignored-statements': 'faults at the statements that the file ignores',
  'unseen-writes': 'faults at the writes that make {what}: the harness saw none of them',
  'deeper-writes': 'faults at {calls}: only a fault leads there, so that takes a greater --depth',
  'excluded-writes': 'faults at {calls}, which made {what}: all that apply there are left out',
  'port-by-size':
    "at port {port}, where no message had the order's id: faults at what the server sends unasked, or after the first {most} messages",
  'only-written-requests':
    'the branches of the program that need another request or an optional field: only the requests of the file were sent',
} as const;

/** The limits of the method, which hold for every program of its kind. */
const GENERAL = {
  'default-wait':
    'a message that waits for more than {wait}, a wait together with another fault, a second request after a slow reply, and keys that run out: that needs "clock" in the file',
  'long-timers':
    'timers of more than {clock}, clocks that differ, a job that misses its turn, and faults at statements that a timer sends',
  'long-waits': "a call that waits for more than {wait}, and a client's repeat after {repeat}",
  'between-writes': '{what} between two writes of the program: {faults} are injected only at its calls to {places}',
  'beyond-sqlite':
    'a race that needs a commit between a transaction of SQLite and the next read, or two threads on one connection; errors of SQLite; races and kills between writes to other files',
  'script-races': 'races between two statements: rivals need "actions"',
  timeouts: SPECIFIC.timers,
  'blocking-pop':
    "a kill between the worker's blocking pop and its next write to Redis, or the loss of that write: many queues lose the job there",
  'inside-statements': 'races and kills inside {what} or a query of several statements',
  'port-by-order':
    "at port {port}, faults at messages that neither have the order's id nor follow it, or after the first {most}",
  'longer-orders':
    'three requests that meet; and the later actions of an order after two faults, or after it has met another request',
  'fixed-orders':
    'a timer or a job before the client\'s first retry, a late request that arrives before the end (see limits.lateMs), and "recover" beside a request or before a late request',
  'cold-process': 'faults that need a process which has served nobody yet: give the server "fresh": true',
  mocks: 'whether the real {services} {are} like the mock',
  amounts: 'amounts, except at providers whose effects name their "amount"',
  'uncounted-writes': 'writes that the file does not count{more}',
  'counted-sleeps':
    'a timeout that the program adds up from many short sleeps: the steps of the clock skip some of them',
  repairs: 'repairs by {what}: the file has no "recover"',
  'strict-profile': "the draft's strict profile, which needs a log and handles",
  /** A stored line that has no code. */
  other: '{text}',
} as const;

export const NOT_SEEN_TEXTS = { ...SPECIFIC, ...LINES_OF_OLD_RESULTS, ...GENERAL };
export type UnseenCode = keyof typeof NOT_SEEN_TEXTS;
export const NOT_SEEN_CODES = Object.keys(NOT_SEEN_TEXTS) as UnseenCode[];

export const unseenSchema = z.object({ code: z.enum(NOT_SEEN_CODES), facts: z.record(z.string(), z.string()) });
export type NotSeenLine = z.infer<typeof unseenSchema>;

export const notSeenLine = (code: UnseenCode, facts: Readonly<Record<string, string | number>> = {}): NotSeenLine => ({
  code,
  facts: Object.fromEntries(Object.entries(facts).map(([name, fact]) => [name, String(fact)])),
});

export const isLimitOfMethod = ({ code }: NotSeenLine): boolean => Object.hasOwn(GENERAL, code);

export const unseenText = ({ code, facts }: NotSeenLine): string =>
  NOT_SEEN_TEXTS[code].replace(/\{(\w+)\}/g, (whole, name: string) => facts[name] ?? whole);

/** Sorts the lines as a report has them, and drops duplicates. */
export const inOrderOfReport = (lines: readonly NotSeenLine[]): readonly NotSeenLine[] =>
  [...new Map(lines.map((line) => [unseenText(line), line])).values()].toSorted(
    (a, b) => NOT_SEEN_CODES.indexOf(a.code) - NOT_SEEN_CODES.indexOf(b.code),
  );
