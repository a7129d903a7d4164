// Model-written. Transport, locks and durable files shared by the sets.
import http from 'node:http';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
export const sleep = ms => new Promise(r => setTimeout(r, ms));
export const roundTrip = () => sleep(2 + Math.random() * 6);
export const file = name => path.join(process.env.FINALITY_DATA_DIR, name);
export const load = (name, fallback) => fs.existsSync(file(name)) ? JSON.parse(fs.readFileSync(file(name), 'utf8')) : fallback;
export function syncFolder() {
  const fd = fs.openSync(file('.'), 'r');
  fs.fsyncSync(fd);
  fs.closeSync(fd);
}
export function save(name, value) {
  fs.writeFileSync(file(name + '.tmp'), JSON.stringify(value), { flush: true });
  fs.renameSync(file(name + '.tmp'), file(name));
  syncFolder();
}
const tails = new Map();
export function locked(key, work) {
  const result = (tails.get(key) ?? Promise.resolve()).then(work);
  tails.set(key, result.catch(() => {}));
  return result;
}
export const wrap = (hooks, around) => Object.fromEntries(Object.entries(hooks).map(([name, hook]) => [name, c => around(c, hook, name)]));
export const perKey = hooks => wrap(hooks, (c, hook) => locked(c.key, () => hook(c)));
async function call(hooks, name, form) {
  try {
    const f = new URLSearchParams(form);
    return await hooks[name]({ key: f.get('key'), seconds: f.get('seconds'),
      act: { amount: f.get('act.amount'), currency: f.get('act.currency'), account: f.get('act.account') } }) ?? 'unknown';
  } catch (e) { console.error(name, e.message); return 'unknown'; }
}
export function overHttp(hooks) {
  http.createServer((req, res) => {
    let form = '';
    req.setEncoding('utf8').on('data', d => form += d).on('end', async () => {
      res.statusCode = { done: 200, refused: 402, absent: 410, 'not-now': 429 }[await call(hooks, req.url.slice(1), form)] ?? 500;
      res.end();
    });
  }).listen(+process.env.PORT, '127.0.0.1');
}
export function overStdio(hooks) {
  readline.createInterface({ input: process.stdin }).on('line', async line => {
    const [n, name, form] = line.split(' ');
    console.log(n, await call(hooks, name, form));
  });
}
