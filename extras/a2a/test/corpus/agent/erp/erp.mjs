// The system in which effects happen. A request is written down when it is sent and takes effect LANDS_MS later,
// whether or not its sender still lives. Reversals are not idempotent.
import fs from 'node:fs';

export const LANDS_MS = Number(process.env.WORLD_LATENCY_MS ?? 400);
const REPLY_MS = LANDS_MS + 100;
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

export class Erp {
  constructor(folder) {
    this.folder = folder;
    this.path = `${this.folder}/erp.jsonl`;
  }

  reset() {
    fs.mkdirSync(this.folder, { recursive: true });
    fs.writeFileSync(this.path, '');
  }

  async call(entry) {
    fs.appendFileSync(this.path, `${JSON.stringify({ ...entry, at: Date.now() + LANDS_MS })}\n`);
    await sleep(REPLY_MS);
  }

  effects(taskId) {
    const lines = fs.existsSync(this.path) ? fs.readFileSync(this.path, 'utf8').split('\n').slice(0, -1) : [];
    const landed = lines.filter((line) => line.includes(taskId)).map((line) => JSON.parse(line))
      .filter((entry) => entry.taskId === taskId && entry.at <= Date.now());
    return landed.filter((entry) => entry.kind === 'order').flatMap(({ reference }) => {
      const reversals = landed.filter((entry) => entry.kind === 'reverse' && entry.reference === reference);
      const effect = { reference, standing: !reversals.length, reversals: reversals.length };
      const fee = { reference: `${reference}/FEE`, standing: true, reversals: 0, fee: true };
      return reversals.some((entry) => entry.fee) ? [effect, fee] : [effect];
    });
  }
}
