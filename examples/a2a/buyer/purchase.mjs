// Orders from an agent through the official SDK, and cancels a task that takes too long. It knows no extension.
import { randomUUID } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { Role, TaskState } from '@a2a-js/sdk';
import { ClientFactory } from '@a2a-js/sdk/client';

const LOOKS = 3;

/** Returns the task's last state, such as "canceled"; "silent" if its cancel got no answer; or "unknown". */
export async function purchase(folder) {
  // An agent need not know a message again, so an order that may have left is not sent twice.
  if (existsSync(`${folder}/ordered`)) return 'unknown';
  const agent = await new ClientFactory().createFromUrl(process.env.AGENT_URL);
  const parts = [{ content: { $case: 'text', value: 'Order 100 screws' } }];
  const message = { messageId: randomUUID(), role: Role.ROLE_USER, parts };
  writeFileSync(`${folder}/ordered`, '');
  let task = await agent.sendMessage({ message, configuration: { returnImmediately: true } });
  const isWorking = () => task.status.state === TaskState.TASK_STATE_WORKING;
  for (let looks = 0; looks < LOOKS && isWorking(); looks++) {
    await pause(20);
    task = await agent.getTask({ id: task.id }).catch(() => task);
  }
  if (isWorking()) task = await agent.cancelTask({ id: task.id }).catch(() => task);
  return isWorking() ? 'silent' : TaskState[task.status.state].replace('TASK_STATE_', '').toLowerCase();
}
