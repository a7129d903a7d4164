/** The reference coordinator as a process: real time, files, sinks over HTTP, and a real log. See README.md. */
import { createHash } from 'node:crypto';
import {
  chmodSync,
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import {
  becomeSoleWriter,
  type Composite,
  Coordinator,
  type Join,
  logOver,
  type Ports,
} from 'composite-finality/coordinator';
import type { DecisionLog } from 'composite-finality/log';
import { CALLER_OPTIONS, demandFrom } from './callers.ts';
import { call, type Members, optionsBy, RpcError, serve, warn } from './rpc.ts';

const USAGE =
  'coordinator --data FOLDER --log URL --sink ID=URL [--sink …] --callers FILE|--under-test [--accept-setting NAME …] [--ped URL] [--port PORT] [--call-timeout MS] [--alert-after MS]';
const { values } = optionsBy(USAGE, () =>
  parseArgs({
    options: {
      data: { type: 'string', default: process.env.FINALITY_DATA_DIR ?? '' },
      log: { type: 'string', default: process.env.FINALITY_COORDINATOR_LOG ?? '' },
      sink: { type: 'string', multiple: true, default: process.env.FINALITY_COORDINATOR_SINKS?.match(/\S+/g) ?? [] },
      ped: { type: 'string' },
      'accept-setting': { type: 'string', multiple: true, default: [] },
      ...CALLER_OPTIONS,
      port: { type: 'string', default: '0' },
      'call-timeout': { type: 'string', default: '10000' },
      'alert-after': { type: 'string', default: '60000' },
    },
  }),
);
const { data, log: logUrl, ped = process.env.FINALITY_COORDINATOR_PED } = values;
const sinks = new Map(values.sink.map((each) => [each.split('=', 1)[0], each.slice(each.indexOf('=') + 1)]));
if (
  data === '' ||
  !/^(https?|postgres(ql)?|etcds?):\/\//.test(logUrl) ||
  ![...sinks.values()].every((url) => URL.canParse(url))
) {
  warn('give --data FOLDER, --log http://…, postgres://… or etcd://…, and --sink ID=URL for each sink');
  process.exit(2);
}
const demand = demandFrom(values, ['service']);

function msIn(option: 'call-timeout' | 'alert-after'): number {
  if (/^[1-9]\d{0,8}$/.test(values[option])) return Number(values[option]);
  warn(`error: --${option} is a whole number of ms, from 1 to 999999999`);
  process.exit(2);
}
const [timeoutMs, alertAfterMs] = [msIn('call-timeout'), msIn('alert-after')];
const LOOK_AT_CLOCK_MS = 5_000;

/** The store is opened at the first call that finds it running, so the coordinator can start while it is away. */
function logInStore(): DecisionLog {
  let opening: Promise<DecisionLog> | undefined;
  const opened = () => {
    opening ??= import('composite-finality/log')
      .then(({ openDecisionLog }) => openDecisionLog(logUrl, { timeoutMs }))
      .catch((error: Error) => {
        opening = undefined;
        warn(`the log cannot be opened: ${error.message}`);
        throw error;
      });
    return opening;
  };
  async function ask<Answer extends object>(question: (log: DecisionLog) => Promise<Answer>): Promise<Answer> {
    const log = await opened();
    return { ...(await question(log)), registerId: log.identity };
  }
  return {
    write: (...args) => ask((log) => log.write(...args)),
    read: (register) => ask((log) => log.read(register)),
    settings: async () => (await (await opened()).settings?.()) ?? [],
  };
}

const logBehindServer = (): DecisionLog => logOver((method, params) => call(logUrl, method, params, timeoutMs));

/** Under test the log is the harness's, and shows no settings. */
function decisionLog(): DecisionLog {
  const log = logUrl.startsWith('http') ? logBehindServer() : logInStore();
  return values['under-test'] ? { read: log.read, write: log.write } : log;
}

/** The files hold handles, and whoever reads a handle can present it. */
const PRIVATE_FILE = 0o600;

/** One file for each composite, replaced as a whole and synced together with its folder. */
const store: Ports['store'] = {
  all: () =>
    readdirSync(data)
      .filter((name) => name.endsWith('.join'))
      .map((name) => JSON.parse(readFileSync(join(data, name), 'utf8')) as [string, Join]),
  save(key, kept) {
    const path = join(data, `${createHash('sha256').update(key).digest('hex')}.join`);
    writeFileSync(`${path}.new`, JSON.stringify([key, kept]), { flush: true, mode: PRIVATE_FILE });
    renameSync(`${path}.new`, path);
    const folder = openSync(data, 'r');
    fsyncSync(folder);
    closeSync(folder);
  },
};

/** Without a PED, EH_C is current until it expires. */
async function route(method: string, params: Members): Promise<Members> {
  if (method.startsWith('sink.')) return call(sinks.get(String(params.sinkId)) ?? '', method, params, timeoutMs);
  if (ped !== undefined) return call(ped, method, params, timeoutMs);
  return { current: Date.now() < Number(Object(params.handle).expiresAt) };
}

/** Timers of Node.js are monotonic. */
const pause = (ms: number, signal?: AbortSignal): Promise<void> => sleep(ms, undefined, { signal }).catch(() => {});

/** If the clock is set back, it still resolves after the time that it was to wait. */
async function until(time: number): Promise<void> {
  const atLatest = performance.now() + time - Date.now();
  const left = () => Math.min(time - Date.now(), atLatest - performance.now());
  while (left() > 0) await pause(Math.min(left(), LOOK_AT_CLOCK_MS));
}

if (mkdirSync(data, { recursive: true, mode: 0o700 }) !== undefined)
  warn(`${data} is a new folder. If this coordinator has run before, its composites are not here`);
/** A second coordinator would abort the open composites of the first, and overwrite their files. Under test, the folder is the harness's. */
if (!values['under-test'])
  await becomeSoleWriter(
    resolve(data, 'writers'),
    'another coordinator runs on this folder: stop that one first',
  ).catch((error: Error) => {
    warn(`error: --data ${data}: ${error.message}`);
    process.exit(3);
  });
for (const name of readdirSync(data)) if (/\.join(\.new)?$/.test(name)) chmodSync(join(data, name), PRIVATE_FILE);
const coordinator = new Coordinator({
  name: 'coordinator',
  log: decisionLog(),
  acceptSettings: values['accept-setting'],
  call: route,
  alert: (alert) => warn(`ALERT ${JSON.stringify(alert)}`),
  alertAfterMs,
  warn: (error, about) => warn(`trying again after: ${Object(error).message} ${JSON.stringify(about ?? {})}`),
  compensates: ped !== undefined,
  clock: { now: Date.now, until, pause },
  store,
});
coordinator.resume();
if (!values['under-test'])
  void coordinator.logIsChecked.then(() => warn('the log was compared with the recent decisions'));

const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null;

serve(Number(values.port), async (method, params, request) => {
  demand(request, 'service');
  const composite = params as unknown as Composite;
  if (method === 'initialize') {
    const capabilities = { mitigation: true, compensation: ped !== undefined };
    return { protocolVersion: '0.3', coordinator: { name: 'reference coordinator', version: '1' }, capabilities };
  }
  if (method === 'coordinator.effectuate') {
    if (!Array.isArray(composite.children) || !Number.isFinite(composite.deadlineAt))
      throw new RpcError(-32602, 'a composite has children and a deadlineAt');
    if (!composite.children.every((child) => isObject(child?.handle)))
      throw new RpcError(-32602, 'each child has a handle');
    const isReachable = composite.children.every(({ sinkId }) => sinks.has(sinkId));
    return isReachable ? coordinator.effectuate(composite) : { accepted: false, reasonCode: 'UNKNOWN_SINK' };
  }
  if (method === 'coordinator.list') return { composites: coordinator.list() };
  if (method === 'coordinator.settle') return { settled: coordinator.settle(composite) };
  if (method !== 'coordinator.receipt') throw new RpcError(-32601, `there is no ${method}`);
  const receipt = coordinator.receipt(composite);
  if (receipt === undefined) throw new RpcError(-32010, 'there is no such composite');
  return receipt;
});
