/** What the models with published counts share: output actions, a log that is never used, and an assembly with nothing in it. */
import { createMachine, type EventObject } from 'xstate';
import type { RoleMachine } from '../../../../model/machine/setup.ts';
import type { CompositeMessage, LegOrder, LogAccess } from '../../../../model/outputs.ts';
import type { Assembly, Fact } from '../../../../sims/model-checker/assembly.ts';

/** These models have messages and orders of their own; an engine looks only at what its assembly makes of them. */
export const send = (type: string) => ({ type: 'send', params: { message: { type } as unknown as CompositeMessage } });
export const tell = (order: string) => ({ type: 'tell', params: { order: order as LegOrder } });
export const call = (access: LogAccess) => ({ type: 'call', params: { access } });
export const answer = (reply: string) => ({ type: 'answer', params: { reply } });

export const events = (...types: readonly string[]): readonly EventObject[] => types.map((type) => ({ type }));

export function role(name: string, config: object, ...alphabet: readonly string[]): RoleMachine {
  return { role: name, machine: createMachine(config as never), alphabet: events(...alphabet) };
}

/** A machine that does nothing, for a part that a model does not have. */
export const absent = (name: string): RoleMachine => role(name, { initial: 'there', states: { there: {} } }, 'nothing');

export const every = (name: string, children: number, ...tags: readonly string[]): Fact => ({
  name,
  counts: [{ tags, from: children, to: children }],
});
export const some = (name: string, children: number, ...tags: readonly string[]): Fact => ({
  name,
  counts: [{ tags, from: 1, to: children }],
});
export const none = (name: string, ...tags: readonly string[]): Fact => ({ name, counts: [{ tags, from: 0, to: 0 }] });

export const bare = {
  heads: 1,
  recipientsOf: () => ['preparing'],
  logAccess: 'atomic',
  facts: [],
  triggers: [],
  spontaneous: [],
  budgets: {},
  timers: [],
  messageKey: ({ type }) => type,
  eventsAtChild: ({ type }) => [{ type }],
  eventsAtLeg: ({ type }) => [{ type }],
  eventsAtLog: ({ operation, ...rest }) => [
    { event: { type: operation === 'read' ? 'READ' : `CAS.${'value' in rest ? rest.value : ''}` } },
  ],
  timeoutReply: () => 'CAS.unknown',
  outcomes: () => ['answered'],
} as const satisfies Partial<Assembly>;
