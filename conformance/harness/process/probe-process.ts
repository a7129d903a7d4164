/**
 * A probe is a user's command that looks at the real system behind the target. It responds to lines of JSON-RPC, and makes no calls. For example, a probe lists
 * the payments in the sink's database, so that a check need not believe the sink. This class starts the command, sends it requests, and validates its
 * responses.
 */
import type * as z from 'zod';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { MethodSchemas } from '../../kit/contract/adapter-schemas.ts';
import { startObserver } from './targets/stdio.ts';
import type { Incarnation } from './targets/target.ts';
import { Peer } from './wire/peer.ts';

/** The first response includes the start of the process, which takes seconds on a busy machine. */
const START_MS = 30_000;
const INVALID_PARAMS = -32602;

const SILENT = 'let the probe answer each line at once, and flush; if it is only slow, give a longer --call-timeout';
const GONE = "run the probe's command by itself, and see what it prints: it must read stdin until that ends";
const WRONG = "compare the probe's answers with `finality schema adapter`";

export class ProbeProcess<M extends MethodSchemas> {
  private readonly methods: M;
  private readonly incarnation: Incarnation;
  private readonly peer: Peer;
  private readonly responseTimeoutMs: number;
  private hasAnswered = false;

  private constructor(methods: M, incarnation: Incarnation, responseTimeoutMs: number) {
    this.methods = methods;
    this.incarnation = incarnation;
    this.responseTimeoutMs = responseTimeoutMs;
    this.peer = new Peer((listener) => incarnation.connect(listener), {
      serve: () => ({ kind: 'error', error: { code: -32601, message: 'a probe is asked, and asks nothing' } }),
      onNotification: () => {},
      onAnomaly: () => {},
    });
  }

  /** `methods` has the schemas of the methods that the probe may be asked. */
  static async start<M extends MethodSchemas>(
    methods: M,
    command: string,
    dataDir: string,
    responseTimeoutMs: number,
    env?: NodeJS.ProcessEnv,
  ): Promise<ProbeProcess<M>> {
    return new ProbeProcess(methods, startObserver(command, dataDir, env), responseTimeoutMs);
  }

  /** A failure of the probe is blamed on the adapter, not on the target. If an older probe refuses the `added` params, it is asked without them. */
  async ask<K extends keyof M & string>(method: K, params: object, added?: object): Promise<z.infer<M[K]['result']>> {
    const responseTimeoutMs = this.hasAnswered ? this.responseTimeoutMs : Math.max(this.responseTimeoutMs, START_MS);
    const reply = await this.peer.request(method, { ...params, ...added }, responseTimeoutMs);
    if (added && reply.kind === 'error' && reply.error.code === INVALID_PARAMS) return this.ask(method, params);
    const failure = (what: string, fix: string) => new CouldNotRun('adapter', what, { step: method, fix });
    if (reply.kind === 'silence')
      throw failure(
        `the probe does not answer ${method} in ${responseTimeoutMs} ms${lastLine(this.incarnation.log())}`,
        SILENT,
      );
    this.hasAnswered = true;
    if (reply.kind === 'gone' || reply.kind === 'no message')
      throw failure(`the probe went away: ${reply.why}${lastLine(this.incarnation.log())}`, GONE);
    if (reply.kind === 'error')
      throw failure(`the probe answers ${method} with an error: ${reply.error.message}`, WRONG);
    const schemas: MethodSchemas[string] | undefined = this.methods[method];
    const read = schemas?.result.safeParse(reply.result);
    if (read?.success === true) return read.data as z.infer<M[K]['result']>;
    const issue = read?.error?.issues[0];
    throw failure(`the probe's answer to ${method} is wrong at "${issue?.path.join('.')}": ${issue?.message}`, WRONG);
  }

  async end(): Promise<void> {
    this.peer.close('the trial is over');
    await this.incarnation.kill();
  }
}

const lastLine = (log: string): string => {
  const line = log.trimEnd().split('\n').at(-1) ?? '';
  return line === '' ? '' : `; its log ends with: ${line}`;
};
