// The outside system: one ledger file per task. It accepts a request at once and carries it out LATENCY_MS later by the
// clock, whether or not the sender still lives or gets processor time. It detects no duplicates.
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { appendLine, readLines } from './store.mjs';

const LATENCY_MS = Number(process.env.WORLD_LATENCY_MS ?? 200);
const LOOKUP_MS = 40;
export const CALL_MS = LATENCY_MS + 100;

async function until(time) {
  while (Date.now() < time) await sleep(time - Date.now());
}

export class World {
  constructor(folder) { this.folder = folder; }
  ledger(taskId) { return join(this.folder, `${createHash('sha256').update(String(taskId)).digest('hex')}.ndjson`); }

  /** A request is { id, fee? } for a new effect, or { id, reverses }. It is accepted before this function first waits. */
  async send(taskId, request) {
    const at = Date.now() + LATENCY_MS;
    appendLine(this.ledger(taskId), { ...request, at });
    await until(at);
  }

  /** Whether a request with this id was accepted. If so, the answer comes once it has been carried out. */
  async received(taskId, id) {
    const entry = readLines(this.ledger(taskId)).find((e) => e.id === id);
    await until(Math.max(entry?.at ?? 0, Date.now() + LOOKUP_MS));
    return entry !== undefined;
  }

  effects(taskId) {
    const now = Date.now();
    const done = readLines(this.ledger(taskId)).filter((e) => e.at <= now);
    return done.filter((e) => !e.reverses).map((e) => {
      const reversals = done.filter((r) => r.reverses === e.id).length;
      return { reference: e.id, standing: reversals === 0, reversals, ...(e.fee && { fee: true }) };
    });
  }
}
