/**
 * Builds a running sink: it checks the options, joins the kit with a journal and a log, and starts the kit's background work. index.ts and the sidecar call it,
 * with hooks in the kit's own form. `KitDependencies` is all that the kit needs from its environment. Under test, `world` is the harness's simulated provider.
 *
 * Of the kit's parts, `losses` deals with a journal that may have lost records, and `durability` watches the settings that can lose a write.
 */

import type { SinkParams } from '../../../conformance/kit/contract/sink-methods.ts';
import { retryableError } from '../../../conformance/kit/sink/answers.ts';
import { MACHINE_CLOCK } from '../../../conformance/kit/sink/clock.ts';
import { OUTCOMES } from '../../../conformance/kit/sink/hooks.ts';
import { Kit } from '../../../conformance/kit/sink/kit.ts';
import {
  ALERT_AFTER_MS,
  GRACE_MS,
  type KitDependencies,
  type Sink,
  type SinkOptions,
  TIMEOUT_MS,
} from '../../../conformance/kit/sink/options.ts';
import { KitUnderTest } from '../../../conformance/kit/sink/under-test.ts';
import { idSchema } from '../../../model/composite/handle-format.ts';
import { checkedKeys } from './keys.ts';
import { calleeForLog, httpCalleeAt, type RpcCallee } from './logs.ts';

/** The options of a sink under test, which gets its log, keys and clock from the harness. */
export type OwnOptions = Omit<SinkOptions, 'log' | 'keys' | 'alert' | 'clock' | 'acceptSettings'> &
  Partial<Pick<SinkOptions, 'alert'>>;

function checkOptions({ sinkId, hooks, retryMs, timeoutMs, graceMs, alertAfterMs }: OwnOptions): void {
  if (!idSchema.min(1).safeParse(sinkId).success) throw new Error('sinkId has 1 to 128 printable ASCII characters');
  const canReserve = hooks.reserve !== undefined || hooks.release !== undefined;
  const needed = canReserve ? Object.keys(OUTCOMES) : ['post', 'lookUp'];
  const missing = needed.find((name) => typeof Object(hooks)[name] !== 'function');
  if (missing !== undefined)
    throw new Error(
      `the hook ${missing.toLowerCase()} is missing: give reserve, post, release and lookup, or only post and lookup`,
    );
  if (hooks.reverse !== undefined && typeof hooks.reverse !== 'function')
    throw new Error('the hook reverse is no function: give one, or leave it out');
  for (const [name, ms] of Object.entries({ retryMs, timeoutMs, graceMs, alertAfterMs }))
    if (ms !== undefined && !(Number.isInteger(ms) && ms > 0 && (ms < 2 ** 31 || name === 'graceMs')))
      throw new Error(`${name} is a whole number of ms, from 1 to ${2 ** 31 - 1}`);
}

function withTimeout<T>(answer: T | Promise<T>, timeoutMs: number): Promise<T> {
  return new Promise((resolve, reject) => {
    const late = setTimeout(() => reject(new Error(`no answer within ${timeoutMs} ms`)), timeoutMs);
    Promise.resolve(answer)
      .then(resolve, reject)
      .finally(() => clearTimeout(late));
  });
}

function kitDependenciesOf(options: OwnOptions, log: RpcCallee, alert: KitDependencies['alert']): KitDependencies {
  const { sinkId, hooks, journal, warn = () => {}, graceMs = GRACE_MS, timeoutMs = TIMEOUT_MS } = options;
  return {
    ...{
      name: 'composite-finality kit',
      sinkId,
      hooks,
      store: journal,
      graceMs,
      timeoutMs,
      alert,
      warn,
    },
    alertAfterMs: options.alertAfterMs ?? ALERT_AFTER_MS,
    askLog: (method, params) => log.call(method, params),
    withTimeout: (answer) => withTimeout(answer, timeoutMs),
    close: async () => void (await Promise.all([journal.close?.(), log.close?.()])),
  };
}

/** Creates and opens the kit. The sink owns its journal, so the journal is closed if that fails. */
async function openKit<K extends Kit>(options: OwnOptions, create: () => Promise<K>): Promise<K> {
  try {
    checkOptions(options);
    const kit = await create();
    kit.clock.retryMs = options.retryMs ?? kit.clock.retryMs;
    await kit.open();
    await kit.journal.rows.durable();
    await kit.losses.alertAtStart();
    return kit;
  } catch (error) {
    await options.journal?.close?.();
    throw error;
  }
}

export async function openSink(options: SinkOptions): Promise<Sink> {
  const { journal, acceptSettings = [] } = options;
  let log: RpcCallee | undefined;
  const kit = await openKit(options, async () => {
    const keys = checkedKeys(options.keys);
    if (typeof options.alert !== 'function')
      throw new Error('alert is missing: give a function that tells an operator');
    log = await calleeForLog(options.log, options.timeoutMs ?? TIMEOUT_MS);
    const made = new Kit({
      ...kitDependenciesOf(options, log, options.alert),
      isLogAnObject: typeof options.log !== 'string',
    });
    made.handles.keys = keys;
    made.losses.commitProvesPromise = true;
    made.clock.source = options.clock ?? MACHINE_CLOCK;
    return made;
  });
  void kit.claim.begin();
  void kit.recent.begin();
  if (kit.canReserve && log?.settings) kit.durability.watch('the log', log.settings, acceptSettings);
  if (journal.settings) kit.durability.watch('the journal', journal.settings.bind(journal), acceptSettings);
  void kit.resume();
  return { handle: (method, params) => kit.handle(method, params), failed: kit.failed, close: () => kit.close() };
}

/** Opens a sink whose log and keys the harness names later, in `initialize`. */
export async function openSinkUnderTest(options: OwnOptions, role: 'sink' | 'system'): Promise<Sink> {
  let log: RpcCallee | undefined;
  let world: RpcCallee | undefined;
  const named: RpcCallee = {
    call: async (method, params) => log?.call(method, params),
    close: async () => void (await Promise.all([log?.close?.(), world?.close?.()])),
  };
  const alert: KitDependencies['alert'] = async (alertParams) => {
    await options.alert?.(alertParams);
    if (role === 'sink') await world?.call('alert', alertParams);
  };
  const kit = await openKit(options, async () => new KitUnderTest(kitDependenciesOf(options, named, alert)));
  kit.hasSimulatedProvider = role === 'sink';
  if (role === 'system') kit.clock.source = MACHINE_CLOCK;
  const reach = ({ url }: { readonly url?: string | undefined } = {}) =>
    url === undefined ? undefined : httpCalleeAt(url, options.timeoutMs ?? TIMEOUT_MS);
  async function handle(method: string, params: unknown): Promise<object> {
    if (method === 'initialize') {
      const start = Object(params) as SinkParams<'initialize'>;
      [log, world] = await Promise.all([reach(start.log), reach(start.world)]);
    } else if (log === undefined)
      throw retryableError('NOT_NOW', 'under test, initialize must name the log first', { isDefinite: true });
    return kit.handle(method, params);
  }
  return { handle, failed: kit.failed, close: () => kit.close() };
}
