/**
 * Runs a target that is a JavaScript module in a new process at each start, so that a kill makes it forget its variables. Only `host.disk`, a map that the
 * harness keeps for the module, survives. If the module cannot run that way, later cases fall back to the harness's own process, and the report says that state
 * survives a kill.
 */
import { within } from '../../../io/clock.ts';
import type { EnvironmentVariables, Exception, Incarnation, Target } from '../targets/target.ts';
import type { Wire, WireListener } from '../wire/wire.ts';
import type { FromModule } from './messages.ts';
import { ModuleProcess } from './module-process.ts';

const LOG_KEPT = 64 * 1024;
const CANNOT_COPY =
  'state outside the instance survives a kill, since host.disk has a value that no other process can get. Store plain data there to test that';
/** The harness has loaded the module too, and may have its port or its lock. */
const cannotRunTwice = (what: string): string =>
  `state outside the instance survives a kill, since the module does not start in a second process: ${what}`;

/** What the starts of one module in a process of its own have shown so far. */
interface Isolation {
  hasAnswered: boolean;
  /** Why the module must stay in the harness's process. */
  whyNot: string | undefined;
}

/** Adds `isolated` to the target that runs the module in this process. */
export function withIsolation(inProcess: Target, file: string, factory: string): Target {
  const disks = new Map<string, Map<string, unknown>>();
  const isolation: Isolation = { hasAnswered: false, whyNot: undefined };
  const isolated: Target = {
    ...inProcess,
    runsInHarness: false,
    takesVariables: true,
    async start(dataDir, _, variables = {}) {
      const disk = disks.get(dataDir) ?? new Map<string, unknown>();
      disks.set(dataDir, disk);
      return new ModuleIncarnation({ file, factory, dataDir, disk, isolation, variables });
    },
    diskOf: (dataDir) => disks.get(dataDir),
    forget: (dataDir) => void disks.delete(dataDir),
  };
  return {
    ...inProcess,
    isolated: () => (isolation.whyNot === undefined ? isolated : undefined),
    survivesKill: () => isolation.whyNot,
  };
}

interface Start {
  readonly file: string;
  readonly factory: string;
  readonly dataDir: string;
  readonly disk: Map<string, unknown>;
  readonly isolation: Isolation;
  readonly variables: EnvironmentVariables;
}

class ModuleIncarnation implements Incarnation {
  exception: Exception | undefined;
  private readonly start: Start;
  private readonly module: ModuleProcess;
  /** Undefined before `connect`, and after the kill. */
  private listener: WireListener | undefined;

  constructor(start: Start) {
    this.start = start;
    const launch = { dataDir: start.dataDir, env: { ...process.env, ...start.variables } };
    this.module = new ModuleProcess(start.file, launch, (message) => this.receive(message));
  }

  connect(listener: WireListener): Wire {
    const { factory, dataDir, disk, isolation } = this.start;
    this.listener = listener;
    this.module.send({ type: 'create target', factory, dataDir, disk });
    void this.module.ended.then((what) => {
      if (this.listener !== undefined && !isolation.hasAnswered) isolation.whyNot = cannotRunTwice(what);
      this.listener?.trouble({ kind: 'closed', what });
    });
    return { send: (message) => this.module.send({ type: 'rpc', message }), close: () => {} };
  }

  /** What the module sends from now on is lost, also its writes to the disk. */
  kill(): Promise<void> {
    this.listener = undefined;
    return this.module.process.kill();
  }

  /** The process belongs to the harness and not to the module, so a module counts as ended even if its process still runs. */
  async ended(): Promise<string> {
    return (await within(this.module.ended, 0)) ?? 'it is a module';
  }

  log(): string {
    return this.module.process.output.stderr.slice(-LOG_KEPT);
  }

  private receive(message: FromModule): void {
    const { listener, start } = this;
    if (listener === undefined) return;
    if (message.type === 'set') start.disk.set(message.key, message.value);
    else if (message.type === 'delete') start.disk.delete(message.key);
    else if (message.type === 'cannot copy') start.isolation.whyNot = CANNOT_COPY;
    else if (message.type === 'rpc') {
      start.isolation.hasAnswered = true;
      this.exception = message.exception;
      listener.message(message.message);
    }
  }
}
