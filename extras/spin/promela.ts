/**
 * `promela` writes a draft as the text of a Promela model, for `finality export promela`. Spin can then check the draft without sharing
 * code with our model checker. The text has the machines and the monitor of one property as arrays of numbers, followed by the fixed code
 * that runs them (`promela-engine.ts`). That code refers to every array and `#define` here by its name, and the last argument of `array` is
 * the comment that explains the array's layout.
 *
 * The input is an `Assembly`, which has the machines and faults for our model checker. Its `observer` gives each observation an id.
 * In the exported text, a *letter* is a column of the monitor's table, a *voice* is the head that makes an observation, what is *said* or
 * *heard* is an observation, and a *stray* is a write that may reach the log after its caller has stopped waiting.
 */
import { replyEventFor } from '../../model/composite/rogue-writes.ts';
import { type EventObject, eventKey } from '../../model/machine/setup.ts';
import { MachineRefused } from '../../model/machine/table.ts';
import { canBecomeRefusalWithoutValue, LOG_REPLIES, type LogReply, type Output } from '../../model/outputs.ts';
import type { Assembly } from '../../sims/model-checker/assembly.ts';
import { type ObservedParty, partyOfHead } from '../../sims/model-checker/observer.ts';
import { ENGINE } from './promela-engine.ts';
import { monitorOf } from './promela-monitor.ts';
import { ObservationNumbers } from './promela-observations.ts';
import {
  type ExportContext,
  type ExportedAbandonedWrite,
  promelaGuardsOfLogEvent,
  stimuliText,
} from './promela-stimuli.ts';
import {
  delayedWriteOf,
  initialChildStatesText,
  logEventsOfAccess,
  type NumberedMachine,
  type PromelaTables,
  tablesOf,
} from './promela-tables.ts';

/** Spin's parser cannot read longer lists. */
const LONGEST = 9_500;
/**
 * An output is encoded in the arrays as 1 + its operation + 8 * its argument. The engine's code has the same numbers. `call` accesses the log, `arm`
 * and `disarm` start and stop a timer, `tell` gives the legs an order, and `say` makes an observation.
 */
const OPERATIONS = { send: 0, call: 1, arm: 2, disarm: 3, tell: 4, say: 5 } as const;

/** `title` becomes a comment. The assembly's observer must have exactly one property. */
export function promela(assembly: Assembly, title: string): string {
  const { observer } = assembly;
  if (observer === undefined || observer.properties.length !== 1)
    throw new RangeError('an export judges exactly one property');
  const tables = tablesOf(assembly);
  const exported: ExportContext = {
    assembly,
    observer,
    tables,
    observationNumbers: new ObservationNumbers(assembly, observer),
    conditions: conditionsOf(assembly, tables),
    abandonedWrites: abandonedWritesOf(assembly, tables),
  };
  /** This text and the next two number their observations as a side effect. So they must be made before the monitor's table. */
  const engine = ENGINE.replace('/* STIMULI */', stimuliText(exported).join('\n'))
    .replace('/* STARTS */', initialChildStatesText(tables))
    .replace('/* ASKED */', askedText(exported).join('\n'))
    .replace('/* CONDITIONS */', conditionsText(exported).join('\n'));
  const machines = (['head', 'leg', 'child', 'operator'] as const).flatMap((kind) => machineText(kind, exported));
  const accesses = accessesText(exported);
  const composites = assembly.composites ?? 1;
  const monitor = monitorOf(observer, exported.observationNumbers.observations, assembly.children / composites);
  return [
    `/* ${title.replaceAll('*/', '* /')}`,
    `   judged: ${observer.properties[0]}. Its states are those of the explorer with every reduction off.`,
    '   spin -a FILE && cc -O2 -DSAFETY -DNOREDUCE -o pan pan.c && ./pan -m1000000',
    '   An error is a violation; spin -t -p FILE shows its way. With spin -DCOUNT -a, violations are passed over and all states counted. */',
    ...sizes(exported, composites),
    define('LETTERS', monitor.columns),
    define('MEMORIES', monitor.localStates),
    ...machines,
    ...monitorTableText(monitor.transitions),
    array(
      'means',
      exported.observationNumbers.columnsIn(monitor),
      'what is said, per voice and group, as a letter of the monitor',
    ),
    ...accesses,
    ...factsText(exported),
    engine,
  ].join('\n');
}

const define = (name: string, value: number | string): string => `#define ${name} ${value}`;

function array(name: string, values: readonly number[], about: string): string {
  if (values.length > LONGEST) throw new MachineRefused(`the array ${name} would be too long for Spin`);
  const lines: string[] = [];
  for (let from = 0; from < values.length; from += 24) lines.push(`  ${values.slice(from, from + 24).join(', ')}`);
  return `/* ${about} */\nhidden int ${name}[${Math.max(1, values.length)}] = {\n${lines.join(',\n') || '  0'}\n};`;
}

/** The table is split into several lists, because it may have more entries than one list can hold. The macro HEARD looks an entry up. */
function monitorTableText(entries: readonly number[]): readonly string[] {
  const about = 'the monitor: 2 * (memory of C * MEMORIES + memory of the child), and 1 where it is violated';
  const parts = Array.from({ length: Math.ceil(entries.length / LONGEST) }, (_, part) => part * LONGEST);
  const inPart = (part: number): string => {
    const element = `heard_${part}[(x) - ${part * LONGEST}]`;
    return part + 1 < parts.length ? `((x) < ${(part + 1) * LONGEST} -> ${element} : ${inPart(part + 1)})` : element;
  };
  return [
    ...parts.map((from, part) => array(`heard_${part}`, entries.slice(from, from + LONGEST), about)),
    define('HEARD(x)', inPart(0)),
  ];
}

function sizes(
  { assembly, tables, observationNumbers, conditions, abandonedWrites }: ExportContext,
  composites: number,
): readonly string[] {
  const registers = assembly.sharedRegister === true ? 1 : composites;
  const place = (isOne: boolean) => (isOne ? '0' : '(x)');
  return [
    define('N', assembly.children),
    define('HEADS', assembly.heads),
    define('COMPOSITES', composites),
    define('REGISTERS', registers),
    define('VOICES', observationNumbers.headCount),
    define('GROUPS', observationNumbers.groups.length),
    define('VOICE(x)', place(observationNumbers.headCount === 1)),
    define('SERVED(x)', place(composites === 1)),
    define('REGISTER(x)', place(registers === 1)),
    define('SPLIT', assembly.logAccess === 'split' ? 1 : 0),
    define('BUDGETS', Math.max(1, Object.keys(assembly.budgets).length)),
    define('STRAYS', Math.max(1, abandonedWrites.length * composites)),
    define('HOLDING', Math.max(1, conditions.length * composites)),
    define('REPLIES', LOG_REPLIES.length),
    define('LATER', LOG_REPLIES.length),
    define('WITHOUT_VALUE', LOG_REPLIES.indexOf('CAS.refused_no_value')),
    define('ACCESSES', tables.accesses.length),
    define('FOLDS', assembly.triggers.length),
    define('HEAD_CRASH', `(${tables.head.events.findIndex(({ type }) => type === 'CRASH')})`),
    ...(['head', 'leg', 'child', 'log', 'operator'] as const).flatMap((kind) => [
      define(`${kind.toUpperCase()}_EVENTS`, tables[kind].events.length),
      define(`${kind.toUpperCase()}_IGNORES`, tables[kind].states.length),
    ]),
  ];
}

/** Returns the names of the facts that an access to the log or a spontaneous event depends on. */
function conditionsOf({ spontaneous }: Assembly, { accesses }: PromelaTables): readonly string[] {
  const asked = accesses.flatMap((access) => access.asked);
  return [
    ...new Set(
      [...spontaneous, ...asked.map(({ when, unless }) => ({ when: when ?? unless }))].flatMap(
        ({ when }) => when ?? [],
      ),
    ),
  ];
}

/** Returns the writes of heads and children that may outlive their caller. Writes that the log cannot tell apart are combined. */
function abandonedWritesOf(
  { logAccess }: Assembly,
  { accesses, log }: PromelaTables,
): readonly ExportedAbandonedWrite[] {
  // A faulty log, which first reads and only afterwards writes, has the output `later`. With `split` accesses, a request outlives its caller.
  const writesLater = log.outputs.flat().some(({ type }) => type === 'later');
  const stages = [...(logAccess === 'split' ? ['request' as const] : []), ...(writesLater ? ['write' as const] : [])];
  const alike = new Map<string, number[]>();
  for (const [index, { access, caller, asked }] of accesses.entries()) {
    if (access.operation === 'read' || caller === 'operator') continue;
    const key = JSON.stringify(asked);
    alike.set(key, [...(alike.get(key) ?? []), index]);
  }
  return [...alike.values()].flatMap((each) =>
    stages.map((stage): ExportedAbandonedWrite => ({ accesses: each, stage })),
  );
}

function machineText(kind: 'head' | 'leg' | 'child' | 'operator', exported: ExportContext): readonly string[] {
  const { assembly, observer, observationNumbers, tables } = exported;
  const machine = tables[kind];
  const links = kind === 'leg' ? tables.toChild : tables.toLeg;
  const ofChild = kind !== 'head';
  const code = (output: Output): readonly number[] => {
    const number = (operation: keyof typeof OPERATIONS, argument: number) => [1 + OPERATIONS[operation] + 8 * argument];
    switch (output.type) {
      case 'send': {
        if (kind === 'operator') return number('send', tables.child.event(output.message));
        const to = kind === 'leg' ? 'child' : 'leg';
        const sent = assembly.messageKey(output.message, to);
        return number(
          'send',
          links.findIndex((message) => assembly.messageKey(message, to) === sent),
        );
      }
      case 'call': {
        const wanted = JSON.stringify(output.access);
        return number(
          'call',
          tables.accesses.findIndex(({ caller, access }) => caller === kind && JSON.stringify(access) === wanted),
        );
      }
      case 'arm':
      case 'disarm':
        return number(output.type, assembly.timers.indexOf(output.timer));
      case 'tell':
        return number('tell', tables.leg.event({ type: output.order }));
      case 'observe': {
        const observed = observationNumbers.number(ofChild, (head) =>
          observer.emitted(kind, head, output.observation, ofChild),
        );
        return observed === 0 ? [] : number('say', observed);
      }
      case 'answer':
      case 'later':
        throw new MachineRefused(`${kind}: only a log has the output ${output.type}`);
    }
  };
  const acts = new Map<string, number>();
  const flat: number[] = [];
  const does = machine.outputs.map((outputs) => {
    const codes = outputs.flatMap(code);
    const known = acts.get(codes.join());
    if (known !== undefined) return known;
    const at = flat.length;
    flat.push(...codes, 0);
    acts.set(codes.join(), at);
    return at;
  });
  return [
    ...legend(kind, machine),
    array(
      `${kind}_next`,
      machine.next,
      'state * events + event: the next state, or one that there is none of where it is ignored',
    ),
    array(`${kind}_does`, does, 'the same: where what comes out begins'),
    array(`${kind}_out`, flat, '1 + operation + 8 * number, up to 0; send, call, arm, disarm, tell, say'),
  ];
}

const legend = (kind: string, { states, events }: NumberedMachine): readonly string[] => [
  '',
  `/* ${kind}, states: ${states.map(({ key }, index) => `${index} ${placeOf(key)}`).join('; ')}`,
  `   events: ${events.map((event, index) => `${index} ${eventKey(event)}`).join('; ')} */`,
];

/** The key of a state is a JSON list that begins with the XState value. This returns that value without quotes. */
const placeOf = (key: string): string => JSON.stringify((JSON.parse(key) as readonly unknown[])[0]).replaceAll('"', '');
const accessText = (access: object): string => JSON.stringify(access).replaceAll('"', '');

/** Returns the arrays of the log's machine, and of the parties' accesses to the log. */
function accessesText({
  assembly,
  observer,
  observationNumbers,
  tables,
  abandonedWrites,
}: ExportContext): readonly string[] {
  const { log, accesses } = tables;
  const rows = log.outputs.map((outputs) => {
    const reply = outputs.find((output) => output.type === 'answer')?.reply;
    const seen = outputs.flatMap((output) => (output.type === 'observe' ? [output.observation] : []));
    if (seen.length > 1) throw new MachineRefused('decision-log: the export to Promela has one observation at a time');
    const id = seen.map((observation) => observer.emitted('log', 0, observation, false))[0] ?? -1;
    return {
      reply: reply === undefined ? LOG_REPLIES.length : LOG_REPLIES.indexOf(reply),
      says: observationNumbers.number(false, () => id),
      shows:
        assembly.sharedRegister === true && id >= 0
          ? observationNumbers.number(false, () => observer.asForeignWrite(id))
          : 0,
    };
  });
  const flags = (name: string, outcome: string, about: string) =>
    array(
      name,
      accesses.map(({ outcomes }) => (outcomes.some((each) => each === outcome) ? 1 : 0)),
      about,
    );
  const numberObservedBy = (caller: string, idOf: (party: ObservedParty) => number) =>
    observationNumbers.number(caller === 'child', (head) =>
      idOf(caller === 'child' || caller === 'operator' ? caller : partyOfHead(head)),
    );
  const replyTo = (machine: NumberedMachine) =>
    LOG_REPLIES.map((type) =>
      Math.max(
        0,
        machine.events.findIndex((event) => event.type === type),
      ),
    );
  return [
    ...legend('log', log),
    `/* accesses: ${accesses.map(({ caller, access }, index) => `${index} ${caller} ${accessText(access)}`).join('; ')}`,
    `   replies: ${LOG_REPLIES.map((reply, index) => `${index} ${reply}`).join('; ')}; LATER: it has read, and will write */`,
    array('log_next', log.next, 'state * events + event: the next state'),
    array(
      'log_reply',
      rows.map(({ reply }) => reply),
      'the same: the reply',
    ),
    array(
      'log_says',
      rows.map(({ says }) => says),
      'the same: what is said',
    ),
    array(
      'log_shows',
      rows.map(({ shows }) => shows),
      'the same: what another composite sees that shares the register',
    ),
    array(
      'second_half',
      accesses.map(({ access }) => log.event(delayedWriteOf(access))),
      'per access: what is written where the log has only read at first',
    ),
    array(
      'unknown',
      accesses.map(({ unknown }) => LOG_REPLIES.indexOf(unknown)),
      'what is heard where nothing comes back',
    ),
    flags('heeded', 'answered', 'whether it may be answered'),
    flags('unreachable', 'unreachable', 'whether it may find no log'),
    flags('reply_lost', 'reply lost', 'whether its reply may be lost'),
    flags('change_lost', 'reply to a change lost', 'the same, where it has changed something'),
    flags('withheld', 'refused without value', 'whether a refusal may come without what the log holds'),
    array(
      'stray_of',
      (['request', 'write'] as const).flatMap((stage) =>
        accesses.map(
          (_, index) => 1 + abandonedWrites.findIndex((each) => each.stage === stage && each.accesses.includes(index)),
        ),
      ),
      'per access that is asked for, then per one that has been read: 1 + what it is when its caller is gone; 0: nothing',
    ),
    array(
      'invoked',
      accesses.map(({ caller, access }) => numberObservedBy(caller, (side) => observer.invoked(side, access))),
      'per access: what is said when it is made',
    ),
    array(
      'answered_with',
      accesses.flatMap(({ caller, access }) =>
        LOG_REPLIES.map((reply) =>
          reply.startsWith('READ') === (access.operation === 'read')
            ? numberObservedBy(caller, (side) => observer.answered(side, access, reply))
            : 0,
        ),
      ),
      'per access and reply: what is said when it is answered',
    ),
    array(
      'is_refusal',
      [...LOG_REPLIES.map((reply: LogReply) => Number(canBecomeRefusalWithoutValue(reply))), 0],
      'per reply',
    ),
    array(
      'heard_as',
      accesses.flatMap(({ access }) => LOG_REPLIES.map((reply) => LOG_REPLIES.indexOf(replyEventFor(access, reply)))),
      'per access and reply: the reply that a head hears',
    ),
    array('head_reply', replyTo(tables.head), 'a reply of the log as an event'),
    array('child_reply', replyTo(tables.child), 'the same'),
    array('operator_reply', replyTo(tables.operator), 'the same'),
  ];
}

/** Returns one Promela option for each event as which an access may reach the log. Spin may take any option whose condition holds. */
function askedText(exported: ExportContext): readonly string[] {
  const { assembly, tables } = exported;
  return tables.accesses.flatMap(({ access, caller }, index) =>
    logEventsOfAccess(assembly, access, caller).map((asked) => {
      const guards = ['!log_down', `access == ${index + 1}`, ...promelaGuardsOfLogEvent(exported, asked, 'k')];
      return `      :: ${guards.filter((each) => each !== false).join(' && ')} -> asked = ${tables.log.event(asked.event)}`;
    }),
  );
}

function conditionsText({ assembly, conditions }: ExportContext): readonly string[] {
  return Array.from({ length: assembly.composites ?? 1 }, (_, composite) =>
    conditions.map((name, index) => {
      const fact = assembly.facts.findIndex((each) => each.name === name);
      return `        look(${fact}, ${composite}); holding[${composite * conditions.length + index}] = fits;`;
    }),
  ).flat();
}

/**
 * Returns the arrays of the facts. A fact holds if each of its counts is within its range, and a count is of the children that have one of
 * some tags.
 */
function factsText({ assembly, conditions, observationNumbers, tables }: ExportContext): readonly string[] {
  const { head, leg, child, kinds } = tables;
  const classes = [...new Set(assembly.facts.flatMap(({ counts }) => counts.map(({ tags }) => tags.join())))];
  const membership = ({ states }: NumberedMachine) =>
    classes.flatMap((each) => states.map(({ tags }) => (each.split(',').some((tag) => tags.has(tag)) ? 1 : 0)));
  const counts = assembly.facts.flatMap((fact) => fact.counts);
  const begins = assembly.facts.map((_, index) => assembly.facts.slice(0, index).flatMap((fact) => fact.counts).length);
  const isOver = (over: readonly string[] | undefined, group: string) => over === undefined || over.includes(group);
  /** Evaluates a fact in the initial state of all legs and children. */
  const holdsAtFirst = (name: string): number => {
    const fact = assembly.facts.find((each) => each.name === name);
    const tagged = (tags: readonly string[]) =>
      tags.some((tag) => leg.states[0]?.tags.has(tag) === true || child.states[0]?.tags.has(tag) === true);
    const isSo = fact?.counts.every(({ tags, from, to, over }) => {
      const all = kinds.filter(({ composite = 0, group }) => composite === 0 && isOver(over, group)).length;
      const carrying = tagged(tags) ? all : 0;
      return carrying >= from && carrying <= to;
    });
    return isSo === true ? 1 : 0;
  };
  const first = Array.from({ length: assembly.composites ?? 1 }, () => conditions.map(holdsAtFirst)).flat();
  const orders = leg.events.map((event: EventObject) => assembly.recipientsOf(event.type));
  return [
    array(
      'fold',
      assembly.triggers.flatMap(({ fact, event }) => [
        head.event(event),
        assembly.facts.findIndex(({ name }) => name === fact),
      ]),
      'per fold: its event and its fact',
    ),
    array(
      'facts',
      assembly.facts.flatMap((fact, index) => [begins[index] ?? 0, (begins[index] ?? 0) + fact.counts.length]),
      'per fact: where its counts begin and end',
    ),
    array(
      'count',
      counts.flatMap(({ tags, from, to }) => [classes.indexOf(tags.join()), from, to]),
      'per count: its class, from, to',
    ),
    array(
      'over',
      counts.flatMap(({ over }) => kinds.map(({ group }) => (isOver(over, group) ? 1 : 0))),
      'count * N + child: whether it is one of those that are counted',
    ),
    array('leg_is', membership(leg), `class * LEG_IGNORES + state: whether it counts; classes: ${classes.join('; ')}`),
    array('child_is', membership(child), 'the same of the child itself'),
    array(
      'told_to',
      orders.flatMap((groups) => kinds.map(({ group }) => (groups.includes(group) ? 1 : 0))),
      'order * N + child: whether the order of a head is for its leg',
    ),
    array(
      'composite_of',
      kinds.map(({ composite = 0 }) => composite),
      'per child',
    ),
    array(
      'group_of',
      kinds.map(({ group }) => observationNumbers.groups.indexOf(group)),
      'per child',
    ),
    array(
      'sink_of',
      kinds.map(({ sink = 0 }) => sink),
      'per child',
    ),
    define('FIRST_HOLDING', `{ ${first.join(', ') || '0'} }`),
  ];
}
