/**
 * Checks the outputs and the tags of a machine that a draft file has edited. A name that no engine or property
 * understands would silently do nothing, so it is refused with `NameRefused`, or gets a warning (a *note*) if it may be
 * meant.
 */

import { NameRefused } from '../machine/chart-names.ts';
import { type ChartStateConfig, listOf, statesWithPathsIn } from '../machine/redraw.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { type ModelNote, notesOfKind } from '../model-note.ts';
import { CHILD_STATES, REJECTION_CODES, type Role } from '../names.ts';
import { intendedNameIfTypo, nearestNameAdvice } from '../nearest-name.ts';
import { observationSchema } from '../observation.ts';
import { commonLineFields } from '../observation-envelope.ts';
import { LOG_REPLIES, type Output } from '../outputs.ts';
import { NOTHING_TO_POST, READ_ONLY } from './coordinator.ts';
import { LEG_TAGS } from './coordinator-leg.ts';
import type { MachineKind } from './machines.ts';

/** The role in the observations of each machine. */
export const ROLE_OF: Readonly<Record<MachineKind, Role>> = {
  head: 'coordinator',
  leg: 'coordinator',
  child: 'child',
  log: 'log',
  operator: 'operator',
};

/** The outputs that the engines carry out for each machine. `tell` is an order to the legs, `later` a delayed write. */
const OUTPUTS_OF: Readonly<Record<MachineKind, readonly Output['type'][]>> = {
  head: ['tell', 'call', 'arm', 'disarm', 'observe'],
  leg: ['send', 'observe'],
  child: ['send', 'call', 'arm', 'disarm', 'observe'],
  log: ['answer', 'later', 'observe'],
  operator: ['send', 'call', 'observe'],
};

/** The advice for an author who has given a machine an output that it cannot have. */
const OUTPUT_ADVICE: Readonly<Record<MachineKind, string>> = {
  head: 'a head tells its legs, and they send',
  leg: 'let the head start the timer or ask the log, and tell its legs',
  child: 'a child sends to its leg, and calls the log',
  log: 'a log only answers',
  operator: 'an operator calls the log, or sends to a child',
};

const DECISIONS = ['COMMIT', 'ABORT'];

function requireOneOf(what: string, value: unknown, known: readonly string[]): void {
  const name = String(value);
  if (!known.includes(name)) throw new NameRefused(name, `"${name}" is no ${what}`, nearestNameAdvice(name, known));
}

/** The advice for an author who asks more of the log than it can do. */
export const CUSTOM_LOG_ADVICE =
  'the built-in log takes only a read, and a cas of COMMIT or ABORT. For more, write a log made of roles, with a logClient, as in examples/drafts/log-that-forgets.ts and log-with-epochs.ts';

function requireKnownToLog(what: string, value: unknown, known: readonly string[]): void {
  const name = String(value);
  if (!known.includes(name))
    throw new NameRefused(name, `"${name}" is no ${what}`, `${nearestNameAdvice(name, known)}; ${CUSTOM_LOG_ADVICE}`);
}

function requireKnownFields(what: string, value: object, known: readonly string[]): void {
  for (const name of Object.keys(value)) requireOneOf(`member of ${what}`, name, known);
}

function requireName(what: string, name: unknown): void {
  if (typeof name !== 'string' || !/^[\w.-]{1,56}$/.test(name))
    throw new NameRefused(
      String(name),
      `${JSON.stringify(name)} cannot name ${what}`,
      'use letters, digits, _ . and -',
    );
}

/** The engines make the child's event for a prepare themselves, and would drop any other data. */
function checkPrepare(message: { readonly retry?: unknown }): void {
  requireKnownFields('PREPARE (send more in a message of your own)', message, ['type', 'retry']);
  if (typeof (message.retry ?? false) === 'boolean') return;
  throw new NameRefused(
    'retry',
    `a PREPARE has retry: ${JSON.stringify(message.retry)}, which the child would never see`,
    'write retry: true, and send a count in a message of your own',
  );
}

/**
 * Throws if the engines would not carry the output out as it is meant, and returns warnings otherwise. `event` is the
 * type of the event that the machine reacts to.
 */
export function checkOutput(kind: MachineKind, event: string, output: Output): readonly ModelNote[] {
  if (output.type === 'send' && output.to === 'log')
    throw new NameRefused('sendTo', 'it sends a message to the log', CUSTOM_LOG_ADVICE);
  const isAddressed = output.type === 'send' && output.to !== undefined && (kind === 'head' || kind === 'child');
  if (output.type === 'send' && output.to !== undefined && !isAddressed)
    throw new NameRefused(
      'sendTo',
      `a ${kind} cannot name the receiver of a message`,
      'leave that to the head or a child',
    );
  if (!isAddressed && !OUTPUTS_OF[kind].includes(output.type)) {
    const word = output.type === 'arm' ? 'start' : output.type;
    throw new NameRefused(word, `the output "${word}" is not for a ${kind}`, OUTPUT_ADVICE[kind]);
  }
  switch (output.type) {
    case 'send':
      requireName('a message', output.message?.type);
      if (output.message.type === 'VOTE') requireName('a vote', output.message.vote);
      if (kind !== 'child' && output.message.type === 'PREPARE') checkPrepare(output.message);
      if (kind !== 'operator' || output.message.type === 'OPERATOR') return [];
      return notesOfKind('instant-message', [
        `its message "${output.message.type}" arrives at once and exactly once, so a delay, a loss and a duplicate are not checked; send it from a role of your own to check those`,
      ]);
    case 'call': {
      const { access } = output;
      requireKnownToLog('operation of the log', access?.operation, ['read', 'cas']);
      // `guarded` asks the log to refuse the write if the composite handle has been revoked.
      const fields = access.operation === 'read' ? ['operation'] : ['operation', 'value', 'guarded'];
      for (const name of Object.keys(access)) requireKnownToLog('member of this access', name, fields);
      if (access.operation === 'cas') requireKnownToLog('value of the log', access.value, DECISIONS);
      return [];
    }
    case 'arm':
      requireOneOf('way to start a timer', output.mode, ['start', 'resume']);
      requireName('a timer', output.timer);
      return [];
    case 'disarm':
      requireName('a timer', output.timer);
      return [];
    case 'tell':
      requireName('an order', output.order);
      return [];
    case 'answer': {
      const fitting = LOG_REPLIES.filter((reply) => reply.startsWith('READ') === event.startsWith('READ'));
      requireOneOf(`answer to ${event}`, output.reply, fitting);
      return [];
    }
    case 'later':
      requireOneOf('value of the log', output.write, DECISIONS);
      return [];
    case 'observe':
      return notesOfKind('unread-name', checkObservation(ROLE_OF[kind], output.observation));
  }
}

/** The fields of each type of observation. */
const FIELDS_BY_OBSERVATION = new Map(
  observationSchema.options.map(({ shape }) => [shape.type.value as string, shape]),
);
/** The codes of receipts: why a child has rejected, a partial commit, an unreachable log, and why an abort began. */
const CODES = [...REJECTION_CODES, 'EF-047', 'EF-048', 'DEADLINE', 'RESTART', 'CHILD_TIMER_ABORT'];

/** The fields of observations that may hold any text, each with the values that the properties understand. */
const FREE_TEXT_FIELDS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  alert: { code: ['EF-048', 'HOLD_LIMIT', 'COMPENSATION_FAILED'] },
  rejected: { code: REJECTION_CODES },
  'vote.received': { code: REJECTION_CODES },
  receipt: { code: CODES },
  'child.receipt': { state: [...CHILD_STATES, 'READ_ONLY'], code: CODES },
  'operator.act': { value: ['CAS ABORT', 'CAS COMMIT', 'post', 'release', 'post, unproven', 'release, unproven'] },
};

/** Throws if the observation does not fit its schema. Returns a warning for each value that no property understands. */
export function checkObservation(role: Role, observation: Readonly<Record<string, unknown>>): readonly string[] {
  const type = String(observation?.type);
  requireOneOf('observation', type, [...FIELDS_BY_OBSERVATION.keys()]);
  const fields = Object.keys(FIELDS_BY_OBSERVATION.get(type) ?? {}).filter((name) => !(name in commonLineFields));
  requireKnownFields(`the observation "${type}"`, observation, fields);
  // The schema is that of a whole line, so the fields that an engine would add get placeholder values.
  const seen = observationSchema.safeParse({ seq: 0, at: 0, composite: 'C', party: role, role, ...observation });
  for (const issue of seen.error?.issues ?? []) {
    const field = String(issue.path[0]);
    const value = observation[field];
    if (issue.code === 'invalid_value' && value !== undefined)
      requireOneOf(`${field} of the observation "${type}"`, value, issue.values.map(String));
    throw new NameRefused(type, `no observation is ${JSON.stringify(observation)}`, `${field}: ${issue.message}`);
  }
  return Object.entries(FREE_TEXT_FIELDS[type] ?? {}).flatMap(([field, known]) => {
    const value = observation[field];
    if (typeof value !== 'string' || known.includes(value)) return [];
    // The source's error codes differ by one digit, so an unknown one is not taken for a typo.
    if (!/^EF-\d{3}$/.test(value) && intendedNameIfTypo(value, known) !== undefined)
      requireOneOf(`${field} of the observation "${type}"`, value, known);
    return [
      `the ${field} "${value}" of "${type}" is allowed, but no property knows it; ${nearestNameAdvice(value, known)}`,
    ];
  });
}

/** The tags that the engines read. */
const TAGS_OF: Readonly<Record<MachineKind, readonly string[]>> = {
  head: [],
  leg: [...LEG_TAGS, READ_ONLY],
  child: ['promised', 'in_hold', NOTHING_TO_POST],
  log: ['committed'],
  operator: [],
};

/** Whether a tag looks like a typo of one that the engines read. */
export const isMisspeltTag = (tag: string): boolean =>
  intendedNameIfTypo(tag, Object.values(TAGS_OF).flat()) !== undefined;

export const tagsOf = ({ machine }: RoleMachine): readonly string[] => [
  ...new Set([...statesWithPathsIn(machine.config as ChartStateConfig)].flatMap(([{ tags }]) => listOf(tags))),
];

/**
 * Checks that something reads each tag of a machine. `isRead` says whether a fold or a property of the draft file does.
 * The head knows a leg only by its tags, so an unread tag on a leg is refused. On other machines it gets a warning,
 * unless it looks like a typo.
 */
export function checkTags(
  kind: MachineKind,
  role: RoleMachine,
  isRead: (tag: string) => boolean,
): readonly ModelNote[] {
  const known = TAGS_OF[kind];
  return tagsOf(role).flatMap((tag) => {
    if (known.includes(tag)) return [];
    const other = kind === 'child' ? 'leg' : kind === 'leg' ? 'child' : undefined;
    if (other !== undefined && TAGS_OF[other].includes(tag))
      throw new NameRefused(tag, `the tag "${tag}" is for a ${other}`, nearestNameAdvice(tag, known));
    if (isRead(tag)) return [];
    if (kind === 'leg' || intendedNameIfTypo(tag, known) !== undefined) {
      const remedy = `${nearestNameAdvice(tag, known)}${kind === 'leg' ? '; if it is new, count it under `folds`' : ''}`;
      throw new NameRefused(tag, `nothing reads the tag "${tag}"`, remedy);
    }
    return notesOfKind('unread-name', [`nothing reads the tag "${tag}"; ${nearestNameAdvice(tag, known)}`]);
  });
}
