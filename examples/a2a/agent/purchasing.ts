/** The agent's work: it orders each line of a message, and can cancel what it has ordered. */

import { TaskState } from '@a2a-js/sdk';
import { AgentEvent, type AgentExecutor, type ExecutionEventBus, type RequestContext } from '@a2a-js/sdk/server';
import type { Effect } from './compensating-handler.ts';
import type { Ledger } from './ledger.ts';
import type { Orders } from './orders.ts';

const status = (state: TaskState) => ({ state, message: undefined, timestamp: new Date().toISOString() });

export class Purchasing implements AgentExecutor {
  readonly #ledger: Ledger;
  readonly #orders: Orders;
  readonly #calling = new Set<string>();
  /** Contexts of the tasks that run in this process. */
  readonly #running = new Map<string, string>();

  constructor(ledger: Ledger, orders: Orders) {
    this.#ledger = ledger;
    this.#orders = orders;
  }

  async execute({ taskId, contextId, userMessage }: RequestContext, bus: ExecutionEventBus): Promise<void> {
    const working = status(TaskState.TASK_STATE_WORKING);
    this.#running.set(taskId, contextId);
    bus.publish(
      AgentEvent.task({ id: taskId, contextId, status: working, artifacts: [], history: [userMessage], metadata: {} }),
    );
    const text = userMessage.parts.map(({ content }) => (content?.$case === 'text' ? content.value : '')).join('\n');
    const items = text.split('\n').filter((line) => line.trim() !== '');
    for (const [index, item] of items.entries()) {
      const number = `PO-${taskId}-${index + 1}`;
      if (!this.#ledger.begin(taskId, number)) break;
      await this.order(taskId, number, item);
    }
    if (this.#running.has(taskId)) this.end(taskId, TaskState.TASK_STATE_COMPLETED, bus);
  }

  async cancelTask(taskId: string, bus: ExecutionEventBus): Promise<void> {
    this.end(taskId, TaskState.TASK_STATE_CANCELED, bus);
  }

  async order(taskId: string, number: string, item: string): Promise<void> {
    this.#calling.add(taskId);
    await this.#orders.place(number, item).finally(() => this.#calling.delete(taskId));
  }

  end(taskId: string, state: TaskState, bus: ExecutionEventBus): void {
    const contextId = this.#running.get(taskId) ?? '';
    this.#running.delete(taskId);
    bus.publish(AgentEvent.statusUpdate({ taskId, contextId, status: status(state), metadata: {} }));
    bus.finished();
  }

  isCalling(taskId: string): boolean {
    return this.#calling.has(taskId);
  }

  /** Cancels each order of the task. What became of a call that a crash interrupted, only the orders know. */
  async reverse(taskId: string): Promise<readonly Effect[]> {
    const effects: Effect[] = [];
    for (const reference of this.#ledger.callsOf(taskId)) {
      const became = await this.#orders.cancel(reference);
      if (became === 'canceled') effects.push({ reference, outcome: 'reversed' });
      else if (became !== 'never placed') effects.push({ reference, outcome: 'standing', reason: `Already ${became}` });
    }
    return effects;
  }
}
