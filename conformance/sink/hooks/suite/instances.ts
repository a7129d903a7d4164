/** Hooks in JavaScript under test. A module has a process for each start. A function stays in this process, and is closed. */
import { ModuleProcess } from '../../../../harness/process/modules/module-process.ts';
import { within } from '../../../../io/clock.ts';
import { CannotStart, unlessEnded } from '../../../../io/could-not-run.ts';
import { cloneInOurRealm } from '../../../../io/realms.ts';
import { thrownOf, thrownText } from '../../../../io/thrown.ts';
import {
  type CreateHooks,
  type HooksSetting,
  hookNamesOf,
  responseOf,
  unknownAfter,
} from '../../../../kit/hooks/instance.ts';
import type { Connection, Source } from '../../../../kit/hooks/open.ts';
import type { Heard } from '../../../../kit/hooks/wire.ts';
import type { HookCall, HookName } from '../../../../kit/sink/hooks.ts';

const START_MS = 60_000;
const CLOSE_MS = 10_000;
/** A call that still has no response so long after `close` waits for something that was closed. */
const ABANDONED_MS = 2_000;
const KILLED: Heard = { outcome: 'unknown', why: 'the hooks were killed' };

/** One start of the hooks. */
interface Instance {
  /** The names of the hooks that it has. It rejects with the reason why it cannot start. */
  readonly created: Promise<readonly string[]>;
  /** Resolves once the next instance may start. */
  readonly ended: Promise<unknown>;
  call(hook: HookName, call: HookCall): Promise<Heard>;
  kill(): Promise<void>;
}

/** What a rig gives to each start. */
export interface Surroundings {
  readonly setting: HooksSetting;
  printed(text: string): void;
  /** For a module, beside those of this process. */
  readonly variables: Readonly<Record<string, string>>;
  /** For a function: runs its code on the clock of the case. */
  onClock<Result>(work: () => Result): Result;
  /** For a function: ends what the death of a process would, and `close` has not. */
  afterClose(): Promise<void>;
}

/** What Node and the compilers say of a module that needs a step of its project's build. */
const NOT_LOADED = /Cannot find (module|package)|Unknown file extension|ParseError|Unexpected token|import statement/;
const BUILD_FIRST =
  'Only the aliases and options of tsconfig.json apply here. Install what is missing, or compile the module first and give the compiled file';

/** `why`: how the module has ended before it had made its hooks. */
function withAdvice(why: string, { uncaught, process: ended }: ModuleProcess): string {
  if (uncaught !== undefined) return NOT_LOADED.test(uncaught.message) ? `${why}. ${BUILD_FIRST}` : why;
  if (!ended.exit?.code) return why;
  return `${why} before createHooks returned. To see the reason here, let it throw instead, as NestJS does with abortOnError: false`;
}

export function moduleInstance(file: string, { setting, printed, variables }: Surroundings): Instance {
  const env = { ...process.env, ...variables };
  const waiting = new Map<number, (heard: Heard) => void>();
  let isCreated: (hooks: readonly string[]) => void;
  const module = new ModuleProcess(file, { dataDir: setting.dataDir, printed, env }, (message) => {
    if (message.type === 'created') isCreated(message.hooks);
    if (message.type === 'response') waiting.get(message.id)?.(message.heard);
  });
  const { ended } = module;
  const unanswered = ended.then(
    (why): Heard => (module.uncaught ? unknownAfter(module.uncaught) : { outcome: 'unknown', why }),
  );
  module.send({ type: 'create hooks', setting });
  return {
    created: new Promise((resolve, reject) => {
      isCreated = resolve;
      void ended.then((why) => reject(new Error(withAdvice(why, module))));
    }),
    ended,
    call(hook, call) {
      const id = waiting.size;
      module.send({ type: 'call', id, hook, call });
      return Promise.race([new Promise<Heard>((resolve) => waiting.set(id, resolve)), unanswered]);
    },
    kill: () => module.process.kill(),
  };
}

/** `kill` does not wait for `close`, which may wait for a call whose request the provider holds until the kill is over. */
export function functionInstance(
  create: CreateHooks,
  { setting, printed, onClock, afterClose }: Surroundings,
): Instance {
  const making = onClock(() => Promise.resolve(setting).then(create));
  const killed = new AbortController();
  const close = async (): Promise<boolean> => {
    const hooks = await making;
    await hooks.close?.();
    return hooks.close !== undefined;
  };
  const ended = new Promise((resolve) => killed.signal.addEventListener('abort', resolve))
    .then(() => within(close(), CLOSE_MS))
    .catch((error: unknown) => printed(`the hooks could not be closed: ${thrownText(thrownOf(error))}\n`))
    .finally(afterClose);
  return {
    created: making.then(hookNamesOf, (error: unknown) =>
      Promise.reject(new Error(`it threw ${thrownText(thrownOf(error))}`)),
    ),
    ended,
    async call(hook, call) {
      const hooks = await making;
      const response = onClock(() => responseOf(hooks, hook, cloneInOurRealm(call)));
      const abandoned = ended.then((isClosed) => (isClosed === true ? within(response, ABANDONED_MS) : response));
      const heard = (await Promise.race([response, abandoned])) ?? KILLED;
      return killed.signal.aborted && heard.thrown !== undefined ? KILLED : heard;
    },
    kill: async () => killed.abort(),
  };
}

/** A function has no name that could say `post-only:`, so it is post-only if it has neither of the other hooks. */
function whatIsMissing(hooks: readonly string[], { where, isPostOnly, isReversible }: Source): string | undefined {
  const lacks = (name: string): boolean => !hooks.includes(name);
  const hasNoHolds = lacks('reserve') && lacks('release');
  const needsHolds = where.startsWith('module:') ? !isPostOnly : !hasNoHolds;
  const missing = ['post', 'lookUp', ...(needsHolds ? ['reserve', 'release'] : [])].find(lacks);
  if (missing === 'reserve' && hasNoHolds)
    return 'it has no hooks reserve and release: write them, or say "hooks:post-only:"';
  if (missing !== undefined)
    return `it has no hook ${missing.toLowerCase()}: return the functions reserve, post, release and lookup`;
  return isReversible === true && lacks('reverse')
    ? 'it has no hook reverse: write one, or leave out "reversible:"'
    : undefined;
}

/** One instance after the other. If one has ended, the next call starts another. */
export class Instances implements Omit<Connection, 'launchOf'> {
  /** The names of the hooks, once they have started. */
  hooks: readonly string[] | undefined;
  private readonly source: Source;
  private readonly create: () => Instance;
  private running: Promise<Instance> | undefined;
  private last: Instance | undefined;
  private isOver = false;

  constructor(source: Source, create: () => Instance) {
    this.source = source;
    this.create = create;
  }

  readonly send: Connection['send'] = (hook, call, signal) =>
    unlessEnded(
      this.current().then((instance) => instance.call(hook, call)),
      signal,
    );

  readonly start = (): Promise<string> => this.current().then(() => '');

  readonly canReverse = (): Promise<boolean> => this.current().then(() => this.hooks?.includes('reverse') === true);

  /** A start is not broken off, or the calls that wait for it would find the hooks unusable. */
  readonly kill = async (): Promise<void> => {
    const { running } = this;
    this.running = undefined;
    await running?.then(
      (instance) => instance.kill(),
      () => {},
    );
  };

  /** A case that was cut short may still call, and starts nothing after this. */
  async end(): Promise<void> {
    this.isOver = true;
    await this.last?.kill();
    await this.last?.ended;
  }

  private current(): Promise<Instance> {
    if (this.running !== undefined) return this.running;
    const running = this.started();
    const forget = (): void => {
      if (this.running === running) this.running = undefined;
    };
    running.then(({ ended }) => ended).then(forget, forget);
    this.running = running;
    return running;
  }

  private async started(): Promise<Instance> {
    const { source } = this;
    await this.last?.ended;
    if (this.isOver) throw new CannotStart('the case is over');
    const instance = this.create();
    this.last = instance;
    try {
      this.hooks = await within(instance.created, START_MS);
      const problem = this.hooks ? whatIsMissing(this.hooks, source) : `it has not started after ${START_MS / 1000} s`;
      if (problem !== undefined) throw new Error(problem);
      return instance;
    } catch (error) {
      await instance.kill();
      throw new CannotStart(`${source.where.replace(/^module:/, '')} cannot be used: ${Object(error).message}`);
    }
  }
}
