/** Systems that are made of functions cannot be sent to another thread, so their jobs are done in the one that has them. */
import type { SentDraft, System } from '../system.ts';

const kept = new WeakMap<object, System>();

export function keepInThread(system: Pick<System, 'sent'>): void {
  if (typeof system.sent === 'object') kept.set(system.sent, system as System);
}

export const systemInThread = (sent: SentDraft): System | undefined =>
  typeof sent === 'object' ? kept.get(sent) : undefined;
