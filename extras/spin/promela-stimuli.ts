/**
 * This file writes the stimuli of an export: all that can start a step, such as a delivery, a timer or a crash. Each is one option of a
 * Promela choice, which `promela.ts` puts into the loop of `promela-engine.ts`. For example, a child's timer becomes:
 *
 *     :: !down[0] && (timers[0] >> 0) & 1 -> timers[0] = timers[0] & ~1; side = CHILD; event = 4; first = 7
 *
 * An option sets variables of that loop. `side` is the kind of party that reacts, `h` and `i` are the indexes of the head and the child,
 * and `event` is what the party gets. `first` and `second` are the numbers of what the monitor observes, and `then` is a further event for
 * a head. `goes` skips the reaction: ASKS continues an access to the log, TOLD goes to the end of the step, and ALONE and EVERYWHERE give
 * the event `asked` to the log's register `k`, or to all registers.
 */
import { type EventObject, eventKey } from '../../model/machine/setup.ts';
import { MachineRefused } from '../../model/machine/table.ts';
import {
  type Assembly,
  isMachineEditedByDraft,
  type MachineRole,
  mayHeadCrashInAnyState,
  type SpontaneousEvent,
} from '../../sims/model-checker/assembly.ts';
import { type ObservedParty, type Observer, partyOfHead } from '../../sims/model-checker/observer.ts';
import type { ObservationNumbers } from './promela-observations.ts';
import {
  delayedWriteOf,
  type LogEventOfAccess,
  logEventsOfAccess,
  type NumberedMachine,
  type PromelaTables,
} from './promela-tables.ts';

export interface ExportContext {
  readonly assembly: Assembly;
  readonly observer: Observer;
  readonly tables: PromelaTables;
  readonly observationNumbers: ObservationNumbers;
  /** These name the facts that a step can depend on. A fact is a condition on all children, such as "every child has voted yes". */
  readonly conditions: readonly string[];
  /** These writes may take effect after their caller has stopped waiting. The Promela array `stray` counts those that are under way. */
  readonly abandonedWrites: readonly ExportedAbandonedWrite[];
}

export interface ExportedAbandonedWrite {
  /** These are the indexes of accesses that the log cannot tell apart. */
  readonly accesses: readonly number[];
  /** The write is still a `request` on its way to the log, or the log has read the register and has yet to `write`. */
  readonly stage: 'request' | 'write';
}

/** An option has guards, which must all hold, then statements, and perhaps a comment. Items that are false are left out. */
type Option = (guards: readonly (string | false)[], statements: readonly (string | false)[], about?: string) => string;

const option: Option = (guards, statements, about) => {
  const conditions = guards.filter((each) => each !== false).join(' && ');
  return `      :: ${conditions} -> ${statements.filter((each) => each !== false).join('; ')}${about === undefined ? '' : ` /* ${about} */`}`;
};

/** Returns the Promela condition that the machine does not ignore the event. */
const handlesEvent = (place: MachineRole, state: string, event: number): string => {
  const name = place.toUpperCase();
  return `${place}_next[${state} * ${name}_EVENTS + ${event}] != ${name}_IGNORES`;
};

const factHolds = ({ conditions }: ExportContext, name: string, composite: string): string => {
  const index = conditions.indexOf(name);
  return conditions.length === 1
    ? `holding[${composite}]`
    : `holding[(${composite}) * ${conditions.length} + ${index}]`;
};

/** Returns the Promela conditions under which an access reaches the log as this event. */
export function promelaGuardsOfLogEvent(
  exported: ExportContext,
  { when, unless, revoked }: LogEventOfAccess,
  composite: string,
) {
  return [
    revoked !== undefined && `${revoked ? '' : '!'}revoked[${composite}]`,
    when !== undefined && factHolds(exported, when, composite),
    unless !== undefined && `!${factHolds(exported, unless, composite)}`,
  ];
}

export function stimuliText(exported: ExportContext): readonly string[] {
  const { assembly, tables } = exported;
  return [
    ...Array.from({ length: assembly.heads }, (_, head) => atHead(exported, head)).flat(),
    ...atLog(exported),
    ...abandonedWriteOptions(exported),
    ...tables.kinds.flatMap((_, child) => [`      /* child ${child + 1} */`, ...atChild(exported, child)]),
  ];
}

const compositeOfHead = ({ composites }: Assembly, head: number): number => (composites === 2 ? head : 0);

/** Returns the Promela condition that a fault's budget is not used up, and the statement that uses one unit. Both are false without a budget. */
function budgetUse({ assembly }: ExportContext, budget: string | undefined): readonly [string | false, string | false] {
  if (budget === undefined) return [false, false];
  const name = `used[${Object.keys(assembly.budgets).indexOf(budget)}]`;
  return [`${name} < ${assembly.budgets[budget] ?? 0}`, `${name}++`];
}

const timersOf = ({ timers }: Assembly, { events }: NumberedMachine) =>
  timers.flatMap((timer, index) => {
    const event = events.findIndex(({ type }) => type === `TIMER.${timer}`);
    return event < 0 ? [] : [{ timer, index, event }];
  });

function atHead(exported: ExportContext, head: number): readonly string[] {
  const { assembly, observer, observationNumbers, tables } = exported;
  const composite = compositeOfHead(assembly, head);
  const observes = (idOf: (party: ObservedParty) => number) =>
    `first = ${observationNumbers.number(false, (headIndex) => idOf(partyOfHead(headIndex)))}`;
  const who = [`side = HEAD`, head > 0 && `h = ${head}`];
  const reacts = (event: number) => [...who, `event = ${event}`];
  const then = (which: number, event: number) => `then = ${1 + assembly.heads * event + which}`;
  const { revocation } = assembly;
  const optionsOf = (each: SpontaneousEvent): readonly string[] => {
    const [hasBudget, spend] = budgetUse(exported, each.budget);
    if (each.head !== undefined && each.head !== head) return [];
    if (each.effect === 'revoke composite') {
      /** All heads of the composite receive the revocation, one after the other, so the first head's option covers them all. */
      if (head > 0 && assembly.composites !== 2) return [];
      const event = tables.head.event(eventOf(each));
      const second = assembly.composites !== 2 && assembly.heads === 2;
      const statements = [spend, `revoked[${composite}] = 1`, ...reacts(event), second && then(1, event)];
      const observed = observationNumbers.number(false, () =>
        observer.emitted('engine', 0, { type: 'revoked' }, false),
      );
      return [
        option(
          [hasBudget, !isMachineEditedByDraft(assembly, 'head') && `!revoked[${composite}]`],
          [...statements, `first = ${observed}`],
          each.name,
        ),
      ];
    }
    const event = tables.head.event(eventOf(each));
    const isDown = `head_down[${head}]`;
    const mayHappen = [hasBudget, `!${isDown}`, each.effect === 'start' && `!head_started[${head}]`];
    const handles = (number: number): string => handlesEvent('head', `head[${head}]`, number);
    if (each.effect === 'crash') {
      const stops = [`abandon(head_pending[${head}], ${composite})`, `head_timers[${head}] = 0`, `${isDown} = 1`];
      const statements = [spend, ...stops, ...reacts(event), observes(observer.crashed)];
      return [option([...mayHappen, !mayHeadCrashInAnyState(assembly) && handles(event)], statements, each.name)];
    }
    if (each.effect === 'restart') {
      const conditions = [hasBudget, isDown];
      const restarts = `${isDown} = 0; ${observes(observer.restarted)}`;
      if (revocation === undefined) return [option(conditions, [spend, ...reacts(event), restarts], each.name)];
      const learns = [...reacts(tables.head.event(revocation)), then(head, event)];
      return [
        option([...conditions, `!revoked[${composite}]`], [spend, ...reacts(event), restarts], each.name),
        option([...conditions, `revoked[${composite}]`], [spend, ...learns, restarts], 'and learns of the revocation'),
      ];
    }
    const conditions = [...mayHappen, handles(event)];
    const starts = each.effect === 'start' && `head_started[${head}] = 1`;
    if (each.eventOnceRevoked === undefined) return [option(conditions, [spend, starts, ...reacts(event)], each.name)];
    const once = tables.head.event(each.eventOnceRevoked);
    return [
      option([...conditions, `!revoked[${composite}]`], [spend, starts, ...reacts(event)], each.name),
      option(
        [...mayHappen, handles(once), `revoked[${composite}]`],
        [spend, starts, ...reacts(once)],
        'the same, once EH_C is revoked',
      ),
    ];
  };
  return [
    ...assembly.spontaneous.filter(({ at }) => at === 'head').flatMap(optionsOf),
    option(
      [`head_pending[${head}] != 0`],
      [`access = head_pending[${head}]`, `head_pending[${head}] = 0`, ...who, 'goes = ASKS'],
    ),
    ...timersOf(assembly, tables.head).map(({ timer, index, event }) =>
      option(
        [`(head_timers[${head}] >> ${index}) & 1`],
        [
          `head_timers[${head}] = head_timers[${head}] & ~${1 << index}`,
          ...reacts(event),
          observes((side) => observer.fired(side, index)),
        ],
        timer,
      ),
    ),
  ];
}

function eventOf({ name, event }: SpontaneousEvent): EventObject {
  if (event === undefined) throw new MachineRefused(`the export to Promela cannot say that ${name}`);
  return event;
}

function atLog(exported: ExportContext): readonly string[] {
  const { assembly, observer, observationNumbers, tables } = exported;
  const registers = assembly.composites === 2 && assembly.sharedRegister !== true ? [0, 1] : [0];
  const observes = (source: 'engine' | 'log', type: 'log.down' | 'log.up' | 'crashed') =>
    `first = ${observationNumbers.number(false, () => observer.emitted(source, 0, { type }, false))}`;
  return assembly.spontaneous
    .filter(({ at }) => at === 'log')
    .flatMap((each) => {
      const [hasBudget, spend] = budgetUse(exported, each.budget);
      const skipsReaction = 'goes = TOLD';
      if (each.effect === 'log down')
        return option(
          [hasBudget, '!log_down'],
          [spend, 'log_down = 1', skipsReaction, observes('engine', 'log.down')],
          each.name,
        );
      if (each.effect === 'log up')
        return option(
          ['log_down', hasBudget],
          [spend, 'log_down = 0', skipsReaction, observes('engine', 'log.up')],
          each.name,
        );
      const event = tables.log.event(eventOf(each));
      const handledAt = registers.map((register) => handlesEvent('log', `log[${register}]`, event));
      if (each.effect === 'log crash')
        return option(
          [hasBudget, `(${handledAt.join(' || ')})`],
          [spend, `asked = ${event}`, 'goes = EVERYWHERE', observes('log', 'crashed')],
          each.name,
        );
      return registers.map((register) =>
        option(
          [hasBudget, handledAt[register] ?? false],
          [spend, `k = ${register}`, `asked = ${event}`, 'goes = ALONE'],
          each.name,
        ),
      );
    });
}

function abandonedWriteOptions(exported: ExportContext): readonly string[] {
  const { assembly, abandonedWrites, tables } = exported;
  const composites = assembly.composites ?? 1;
  return abandonedWrites.flatMap(({ accesses, stage }, index) =>
    Array.from({ length: composites }, (_, composite) => {
      const { access, caller } = tables.accesses[accesses[0] ?? 0] as PromelaTables['accesses'][number];
      const slot = index * composites + composite;
      const takes = [`stray[${slot}]--`, composite > 0 && `k = ${composite}`, 'goes = ALONE'];
      const name = `${JSON.stringify(access).replaceAll('"', '')} of a caller that is gone`;
      if (stage === 'write')
        return [
          option([`stray[${slot}] > 0`], [...takes, `asked = ${tables.log.event(delayedWriteOf(access))}`], name),
        ];
      /** A log that has only read will write later. */
      const writes = abandonedWrites.findIndex((each) => each.stage === 'write' && each.accesses[0] === accesses[0]);
      return logEventsOfAccess(assembly, access, caller).map((asked) =>
        option(
          [`stray[${slot}] > 0`, ...promelaGuardsOfLogEvent(exported, asked, String(composite))],
          [
            ...takes,
            `asked = ${tables.log.event(asked.event)}`,
            writes >= 0 && `leaves = ${1 + writes * composites + composite}`,
          ],
          name,
        ),
      );
    }).flat(),
  );
}

function atChild(exported: ExportContext, i: number): readonly string[] {
  const { assembly, observer, observationNumbers, tables } = exported;
  const { leg, child, toChild, toLeg } = tables;
  const kind = tables.kinds[i] as PromelaTables['kinds'][number];
  const composite = kind.composite ?? 0;
  const alphabet = assembly.child.alphabet.map(eventKey);
  const who = ['side = CHILD', i > 0 && `i = ${i}`];
  const reacts = (event: number) => [...who, `event = ${event}`];
  const observes = (observed: number) => `first = ${observationNumbers.number(true, () => observed)}`;
  const isUp = `!down[${i}]`;
  const heads = Array.from({ length: assembly.heads }, (_, head) => head).filter(
    (head) => compositeOfHead(assembly, head) === composite,
  );
  const atLeg = (head: number, event: number, conditions: string | false, spend: string | false, name?: string) =>
    option(
      [conditions, `!head_down[${head}]`, handlesEvent('leg', `leg[${i * assembly.heads + head}]`, event)],
      [spend, 'side = LEG', i > 0 && `i = ${i}`, head > 0 && `h = ${head}`, `event = ${event}`, 'goes = TOLD'],
      name,
    );
  const delivered = toChild.flatMap((message, number) => {
    const [current, revoked] = [false, true].map((isRevoked) =>
      assembly.eventsAtChild(message, kind, isRevoked).map((event) => child.event(event)),
    ) as [number[], number[]];
    const isSame = current.join() === revoked.join();
    const deliver = (event: number, guard: string | false) => {
      const ids = observer.delivered(alphabet.indexOf(eventKey(child.events[event] as EventObject)));
      const [first = 0, second = 0] = ids.map((observed) => observationNumbers.number(true, () => observed));
      // A faulty sink applies a decision to its child of the other composite too. `first` is 0 unless this message is a decision.
      const isMistaken = assembly.sinkMisappliesDecisions === true && assembly.composites === 2 && first !== 0;
      return option(
        [isUp, `(to_child[${i}] >> ${number}) & 1`, guard, handlesEvent('child', `child[${i}]`, event)],
        [
          ...reacts(event),
          first > 0 && `first = ${first}`,
          second > 0 && `second = ${second}`,
          isMistaken && `mistaken = ${event + 1}`,
        ],
      );
    };
    if (isSame) return current.map((event) => deliver(event, false));
    return [
      ...current.map((event) => deliver(event, `!handle_revoked[${i}]`)),
      ...revoked.map((event) => deliver(event, `handle_revoked[${i}]`)),
    ];
  });
  const optionsOf = (each: SpontaneousEvent): readonly string[] => {
    const [hasBudget, spend] = budgetUse(exported, each.budget);
    const condition = each.when !== undefined && factHolds(exported, each.when, String(composite));
    if (each.at === 'leg')
      return heads
        .filter((head) => each.head === undefined || each.head === head)
        .map((head) => atLeg(head, leg.event(eventOf(each)), hasBudget, spend, each.name));
    if (each.at === 'operator') {
      const event = tables.operator.event(eventOf(each));
      return [
        option(
          [hasBudget, condition, handlesEvent('operator', 'operator', event)],
          [spend, 'side = OPERATOR', i > 0 && `i = ${i}`, `event = ${event}`],
          each.name,
        ),
      ];
    }
    const event = child.event(eventOf(each));
    switch (each.effect) {
      case 'crash':
        return [
          option(
            [hasBudget, isUp],
            [
              spend,
              `abandon(pending[${i}], ${composite})`,
              `timers[${i}] = 0`,
              `down[${i}] = 1`,
              ...reacts(event),
              observes(observer.crashed('child')),
            ],
            each.name,
          ),
        ];
      case 'restart':
        return [
          option(
            [`down[${i}]`, hasBudget],
            [spend, `down[${i}] = 0`, ...reacts(event), observes(observer.restarted('child'))],
            each.name,
          ),
        ];
      case 'revoke handle': {
        const observed = observes(observer.emitted('engine', 0, { type: 'revoked' }, true));
        const statements = [spend, `handle_revoked[${i}] = 1`, ...reacts(event), observed];
        const isNew = !isMachineEditedByDraft(assembly, 'child') && `!handle_revoked[${i}]`;
        return [
          option([hasBudget, isNew, isUp], statements, each.name),
          option([hasBudget, isNew, `down[${i}]`], [...statements, 'goes = TOLD'], 'and it is down'),
        ];
      }
      default: {
        const observed = each.effect === 'stop' && observes(observer.emitted('engine', 0, { type: 'stopped' }, true));
        return [
          option(
            [hasBudget, isUp, handlesEvent('child', `child[${i}]`, event)],
            [spend, ...reacts(event), observed],
            each.name,
          ),
        ];
      }
    }
  };
  return [
    ...delivered,
    ...timersOf(assembly, child).map(({ timer, index, event }) =>
      option(
        [isUp, `(timers[${i}] >> ${index}) & 1`],
        [`timers[${i}] = timers[${i}] & ~${1 << index}`, ...reacts(event), observes(observer.fired('child', index))],
        timer,
      ),
    ),
    option([isUp, `pending[${i}] != 0`], [`access = pending[${i}]`, `pending[${i}] = 0`, ...who, 'goes = ASKS']),
    ...toLeg.flatMap((message, number) =>
      assembly
        .eventsAtLeg(message)
        .flatMap((event) =>
          heads.map((head) => atLeg(head, leg.event(event), `(to_leg[${i}] >> ${number}) & 1`, false)),
        ),
    ),
    ...assembly.spontaneous.filter(({ at }) => at !== 'head' && at !== 'log').flatMap(optionsOf),
    ...lossesAt(exported, i),
  ];
}

/** A lost message does not arrive until it is sent again. */
function lossesAt(exported: ExportContext, i: number): readonly string[] {
  const { assembly, observer, observationNumbers, tables } = exported;
  if (assembly.loss === undefined) return [];
  const [hasBudget, spend] = budgetUse(exported, assembly.loss);
  const lost = observationNumbers.number(true, () =>
    observer.emitted('engine', 0, { type: 'fault', fault: 'message lost' }, true),
  );
  return (['to_child', 'to_leg'] as const).flatMap((link) =>
    (link === 'to_child' ? tables.toChild : tables.toLeg).map((message, number) =>
      option(
        [hasBudget, `(${link}[${i}] >> ${number}) & 1`],
        [
          spend,
          `${link}[${i}] = ${link}[${i}] & ~${1 << number}`,
          'side = CHILD',
          i > 0 && `i = ${i}`,
          `first = ${lost}`,
          'goes = TOLD',
        ],
        `${message.type} is lost`,
      ),
    ),
  );
}
