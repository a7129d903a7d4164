/**
 * Events that may happen by themselves, as options of a Promela choice: their conditions and their effects before a
 * party reacts.
 */
import { type EventObject, eventKey } from '../../model/machine/setup.ts';
import { MachineRefused } from '../../model/machine/table.ts';
import {
  type Assembly,
  crashesAnywhere,
  isEdited,
  type MachineRole,
  type Spontaneous,
} from '../../sims/model-checker/assembly.ts';
import { type Observer, type Party, partyOfHead } from '../../sims/model-checker/observer.ts';
import type { Speech } from './promela-speech.ts';
import { askedBy, type SmallAsked, type SmallMachine, secondHalf, type Tables } from './promela-tables.ts';

export interface Exported {
  readonly assembly: Assembly;
  readonly observer: Observer;
  readonly tables: Tables;
  readonly speech: Speech;
  /** Names of the facts that a step can depend on. */
  readonly conditions: readonly string[];
  /** Accesses that may take effect after their caller has stopped waiting. */
  readonly strays: readonly Stray[];
}

export interface Stray {
  /** Accesses that the log cannot distinguish. */
  readonly accesses: readonly number[];
  readonly stage: 'request' | 'write';
}

type Option = (guards: readonly (string | false)[], does: readonly (string | false)[], about?: string) => string;

const option: Option = (guards, does, about) => {
  const asks = guards.filter((each) => each !== false).join(' && ');
  return `      :: ${asks} -> ${does.filter((each) => each !== false).join('; ')}${about === undefined ? '' : ` /* ${about} */`}`;
};

/** The condition that the machine does not ignore the event. */
const hears = (place: MachineRole, state: string, event: number): string => {
  const name = place.toUpperCase();
  return `${place}_next[${state} * ${name}_EVENTS + ${event}] != ${name}_IGNORES`;
};

const held = ({ conditions }: Exported, name: string, composite: string): string => {
  const index = conditions.indexOf(name);
  return conditions.length === 1
    ? `holding[${composite}]`
    : `holding[(${composite}) * ${conditions.length} + ${index}]`;
};

/** The conditions for this kind of access to the log. */
export function askedWhen(exported: Exported, { when, unless, revoked }: SmallAsked, composite: string) {
  return [
    revoked !== undefined && `${revoked ? '' : '!'}revoked[${composite}]`,
    when !== undefined && held(exported, when, composite),
    unless !== undefined && `!${held(exported, unless, composite)}`,
  ];
}

export function stimuliText(exported: Exported): readonly string[] {
  const { assembly, tables } = exported;
  return [
    ...Array.from({ length: assembly.heads }, (_, head) => atHead(exported, head)).flat(),
    ...atLog(exported),
    ...strayText(exported),
    ...tables.kinds.flatMap((_, child) => [`      /* child ${child + 1} */`, ...atChild(exported, child)]),
  ];
}

const served = ({ composites }: Assembly, head: number): number => (composites === 2 ? head : 0);

/** A used budget, as a condition and an effect. */
function spent({ assembly }: Exported, budget: string | undefined): readonly [string | false, string | false] {
  if (budget === undefined) return [false, false];
  const name = `used[${Object.keys(assembly.budgets).indexOf(budget)}]`;
  return [`${name} < ${assembly.budgets[budget] ?? 0}`, `${name}++`];
}

const firing = ({ timers }: Assembly, { events }: SmallMachine) =>
  timers.flatMap((timer, index) => {
    const event = events.findIndex(({ type }) => type === `TIMER.${timer}`);
    return event < 0 ? [] : [{ timer, index, event }];
  });

function atHead(exported: Exported, head: number): readonly string[] {
  const { assembly, observer, speech, tables } = exported;
  const composite = served(assembly, head);
  const says = (letterOf: (party: Party) => number) =>
    `first = ${speech.number(false, (voice) => letterOf(partyOfHead(voice)))}`;
  const who = [`side = HEAD`, head > 0 && `h = ${head}`];
  const reacts = (event: number) => [...who, `event = ${event}`];
  const then = (which: number, event: number) => `then = ${1 + assembly.heads * event + which}`;
  const { revocation } = assembly;
  const happens = (each: Spontaneous): readonly string[] => {
    const [enough, spend] = spent(exported, each.budget);
    if (each.head !== undefined && each.head !== head) return [];
    if (each.effect === 'revoke composite') {
      /** All heads of the composite receive it, one after the other; the option of the first one covers them all. */
      if (head > 0 && assembly.composites !== 2) return [];
      const event = tables.head.event(heardAt(each));
      const second = assembly.composites !== 2 && assembly.heads === 2;
      const does = [spend, `revoked[${composite}] = 1`, ...reacts(event), second && then(1, event)];
      const letter = speech.number(false, () => observer.emitted('engine', 0, { type: 'revoked' }, false));
      return [
        option(
          [enough, !isEdited(assembly, 'head') && `!revoked[${composite}]`],
          [...does, `first = ${letter}`],
          each.name,
        ),
      ];
    }
    const event = tables.head.event(heardAt(each));
    const isDown = `head_down[${head}]`;
    const mayHappen = [enough, `!${isDown}`, each.effect === 'start' && `!head_started[${head}]`];
    const handles = (number: number): string => hears('head', `head[${head}]`, number);
    if (each.effect === 'crash') {
      const stops = [`abandon(head_pending[${head}], ${composite})`, `head_timers[${head}] = 0`, `${isDown} = 1`];
      const does = [spend, ...stops, ...reacts(event), says(observer.crashed)];
      return [option([...mayHappen, !crashesAnywhere(assembly) && handles(event)], does, each.name)];
    }
    if (each.effect === 'restart') {
      const asks = [enough, isDown];
      const restarts = `${isDown} = 0; ${says(observer.restarted)}`;
      if (revocation === undefined) return [option(asks, [spend, ...reacts(event), restarts], each.name)];
      const learns = [...reacts(tables.head.event(revocation)), then(head, event)];
      return [
        option([...asks, `!revoked[${composite}]`], [spend, ...reacts(event), restarts], each.name),
        option([...asks, `revoked[${composite}]`], [spend, ...learns, restarts], 'and learns of the revocation'),
      ];
    }
    const asks = [...mayHappen, handles(event)];
    const starts = each.effect === 'start' && `head_started[${head}] = 1`;
    if (each.eventOnceRevoked === undefined) return [option(asks, [spend, starts, ...reacts(event)], each.name)];
    const once = tables.head.event(each.eventOnceRevoked);
    return [
      option([...asks, `!revoked[${composite}]`], [spend, starts, ...reacts(event)], each.name),
      option(
        [...mayHappen, handles(once), `revoked[${composite}]`],
        [spend, starts, ...reacts(once)],
        'the same, once EH_C is revoked',
      ),
    ];
  };
  return [
    ...assembly.spontaneous.filter(({ at }) => at === 'head').flatMap(happens),
    option(
      [`head_pending[${head}] != 0`],
      [`access = head_pending[${head}]`, `head_pending[${head}] = 0`, ...who, 'goes = ASKS'],
    ),
    ...firing(assembly, tables.head).map(({ timer, index, event }) =>
      option(
        [`(head_timers[${head}] >> ${index}) & 1`],
        [
          `head_timers[${head}] = head_timers[${head}] & ~${1 << index}`,
          ...reacts(event),
          says((side) => observer.fired(side, index)),
        ],
        timer,
      ),
    ),
  ];
}

function heardAt({ name, event }: Spontaneous): EventObject {
  if (event === undefined) throw new MachineRefused(`the export to Promela cannot say that ${name}`);
  return event;
}

function atLog(exported: Exported): readonly string[] {
  const { assembly, observer, speech, tables } = exported;
  const registers = assembly.composites === 2 && assembly.sharedRegister !== true ? [0, 1] : [0];
  const says = (speaker: 'engine' | 'log', type: 'log.down' | 'log.up' | 'crashed') =>
    `first = ${speech.number(false, () => observer.emitted(speaker, 0, { type }, false))}`;
  return assembly.spontaneous
    .filter(({ at }) => at === 'log')
    .flatMap((each) => {
      const [enough, spend] = spent(exported, each.budget);
      const told = 'goes = TOLD';
      if (each.effect === 'log down')
        return option([enough, '!log_down'], [spend, 'log_down = 1', told, says('engine', 'log.down')], each.name);
      if (each.effect === 'log up')
        return option(['log_down', enough], [spend, 'log_down = 0', told, says('engine', 'log.up')], each.name);
      const event = tables.log.event(heardAt(each));
      const felt = registers.map((register) => hears('log', `log[${register}]`, event));
      if (each.effect === 'log crash')
        return option(
          [enough, `(${felt.join(' || ')})`],
          [spend, `asked = ${event}`, 'goes = EVERYWHERE', says('log', 'crashed')],
          each.name,
        );
      return registers.map((register) =>
        option(
          [enough, felt[register] ?? false],
          [spend, `k = ${register}`, `asked = ${event}`, 'goes = ALONE'],
          each.name,
        ),
      );
    });
}

function strayText(exported: Exported): readonly string[] {
  const { assembly, strays, tables } = exported;
  const composites = assembly.composites ?? 1;
  return strays.flatMap(({ accesses, stage }, index) =>
    Array.from({ length: composites }, (_, composite) => {
      const { access, caller } = tables.accesses[accesses[0] ?? 0] as Tables['accesses'][number];
      const slot = index * composites + composite;
      const takes = [`stray[${slot}]--`, composite > 0 && `k = ${composite}`, 'goes = ALONE'];
      const name = `${JSON.stringify(access).replaceAll('"', '')} of a caller that is gone`;
      if (stage === 'write')
        return [option([`stray[${slot}] > 0`], [...takes, `asked = ${tables.log.event(secondHalf(access))}`], name)];
      /** A log that has only read will write later. */
      const writes = strays.findIndex((each) => each.stage === 'write' && each.accesses[0] === accesses[0]);
      return askedBy(assembly, access, caller).map((asked) =>
        option(
          [`stray[${slot}] > 0`, ...askedWhen(exported, asked, String(composite))],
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

function atChild(exported: Exported, i: number): readonly string[] {
  const { assembly, observer, speech, tables } = exported;
  const { leg, child, toChild, toLeg } = tables;
  const kind = tables.kinds[i] as Tables['kinds'][number];
  const composite = kind.composite ?? 0;
  const alphabet = assembly.child.alphabet.map(eventKey);
  const who = ['side = CHILD', i > 0 && `i = ${i}`];
  const reacts = (event: number) => [...who, `event = ${event}`];
  const says = (letter: number) => `first = ${speech.number(true, () => letter)}`;
  const isUp = `!down[${i}]`;
  const heads = Array.from({ length: assembly.heads }, (_, head) => head).filter(
    (head) => served(assembly, head) === composite,
  );
  const atLeg = (head: number, event: number, asks: string | false, spend: string | false, name?: string) =>
    option(
      [asks, `!head_down[${head}]`, hears('leg', `leg[${i * assembly.heads + head}]`, event)],
      [spend, 'side = LEG', i > 0 && `i = ${i}`, head > 0 && `h = ${head}`, `event = ${event}`, 'goes = TOLD'],
      name,
    );
  const delivered = toChild.flatMap((message, number) => {
    const [current, revoked] = [false, true].map((isRevoked) =>
      assembly.eventsAtChild(message, kind, isRevoked).map((event) => child.event(event)),
    ) as [number[], number[]];
    const isSame = current.join() === revoked.join();
    const deliver = (event: number, guard: string | false) => {
      const letters = observer.delivered(alphabet.indexOf(eventKey(child.events[event] as EventObject)));
      const [first = 0, second = 0] = letters.map((letter) => speech.number(true, () => letter));
      const isMistaken = assembly.endsWhateverIsPending === true && assembly.composites === 2 && first !== 0;
      return option(
        [isUp, `(to_child[${i}] >> ${number}) & 1`, guard, hears('child', `child[${i}]`, event)],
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
  const happens = (each: Spontaneous): readonly string[] => {
    const [enough, spend] = spent(exported, each.budget);
    const condition = each.when !== undefined && held(exported, each.when, String(composite));
    if (each.at === 'leg')
      return heads
        .filter((head) => each.head === undefined || each.head === head)
        .map((head) => atLeg(head, leg.event(heardAt(each)), enough, spend, each.name));
    if (each.at === 'operator') {
      const event = tables.operator.event(heardAt(each));
      return [
        option(
          [enough, condition, hears('operator', 'operator', event)],
          [spend, 'side = OPERATOR', i > 0 && `i = ${i}`, `event = ${event}`],
          each.name,
        ),
      ];
    }
    const event = child.event(heardAt(each));
    switch (each.effect) {
      case 'crash':
        return [
          option(
            [enough, isUp],
            [
              spend,
              `abandon(pending[${i}], ${composite})`,
              `timers[${i}] = 0`,
              `down[${i}] = 1`,
              ...reacts(event),
              says(observer.crashed('child')),
            ],
            each.name,
          ),
        ];
      case 'restart':
        return [
          option(
            [`down[${i}]`, enough],
            [spend, `down[${i}] = 0`, ...reacts(event), says(observer.restarted('child'))],
            each.name,
          ),
        ];
      case 'revoke handle': {
        const letter = says(observer.emitted('engine', 0, { type: 'revoked' }, true));
        const does = [spend, `handle_revoked[${i}] = 1`, ...reacts(event), letter];
        const isNew = !isEdited(assembly, 'child') && `!handle_revoked[${i}]`;
        return [
          option([enough, isNew, isUp], does, each.name),
          option([enough, isNew, `down[${i}]`], [...does, 'goes = TOLD'], 'and it is down'),
        ];
      }
      default: {
        const letter = each.effect === 'stop' && says(observer.emitted('engine', 0, { type: 'stopped' }, true));
        return [
          option([enough, isUp, hears('child', `child[${i}]`, event)], [spend, ...reacts(event), letter], each.name),
        ];
      }
    }
  };
  return [
    ...delivered,
    ...firing(assembly, child).map(({ timer, index, event }) =>
      option(
        [isUp, `(timers[${i}] >> ${index}) & 1`],
        [`timers[${i}] = timers[${i}] & ~${1 << index}`, ...reacts(event), says(observer.fired('child', index))],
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
    ...assembly.spontaneous.filter(({ at }) => at !== 'head' && at !== 'log').flatMap(happens),
    ...lossesAt(exported, i),
  ];
}

/** A lost message does not arrive until it is sent again. */
function lossesAt(exported: Exported, i: number): readonly string[] {
  const { assembly, observer, speech, tables } = exported;
  if (assembly.loss === undefined) return [];
  const [enough, spend] = spent(exported, assembly.loss);
  const lost = speech.number(true, () => observer.emitted('engine', 0, { type: 'fault', fault: 'message lost' }, true));
  return (['to_child', 'to_leg'] as const).flatMap((link) =>
    (link === 'to_child' ? tables.toChild : tables.toLeg).map((message, number) =>
      option(
        [enough, `(${link}[${i}] >> ${number}) & 1`],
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
