/** A module that speaks an adapter's contract, with a process for each start. `host.disk` stays in the harness. */
import { within } from '../../../io/clock.ts';
import type { Exception, Life, Target } from '../targets/target.ts';
import type { Wire, WireEars } from '../wire/wire.ts';
import type { FromModule } from './messages.ts';
import { ModuleProcess } from './module-process.ts';

const LOG_KEPT = 64 * 1024;
const CANNOT_COPY =
  'state outside the instance survives a kill, since host.disk has a value that no other process can get. Store plain data there to test that';

/** Adds `isolated` to the target that runs the module in this process. */
export function withIsolation(inProcess: Target, file: string, factory: string): Target {
  const disks = new Map<string, Map<string, unknown>>();
  let canCopy = true;
  const cannotCopy = (): void => {
    canCopy = false;
  };
  const isolated: Target = {
    ...inProcess,
    async start(dataDir) {
      const disk = disks.get(dataDir) ?? new Map<string, unknown>();
      disks.set(dataDir, disk);
      return new ModuleLife({ file, factory, dataDir, disk, cannotCopy });
    },
    diskOf: (dataDir) => disks.get(dataDir),
    forget: (dataDir) => void disks.delete(dataDir),
  };
  return {
    ...inProcess,
    isolated: () => (canCopy ? isolated : undefined),
    survivesKill: () => (canCopy ? undefined : CANNOT_COPY),
  };
}

interface Start {
  readonly file: string;
  readonly factory: string;
  readonly dataDir: string;
  readonly disk: Map<string, unknown>;
  cannotCopy(): void;
}

class ModuleLife implements Life {
  exception: Exception | undefined;
  private readonly start: Start;
  private readonly module: ModuleProcess;
  private ears: WireEars | undefined;

  constructor(start: Start) {
    this.start = start;
    this.module = new ModuleProcess(start.file, { dataDir: start.dataDir }, (message) => this.receive(message));
  }

  connect(ears: WireEars): Wire {
    const { factory, dataDir, disk } = this.start;
    this.ears = ears;
    this.module.send({ type: 'create target', factory, dataDir, disk });
    void this.module.ended.then((what) => this.ears?.trouble({ kind: 'closed', what }));
    return { send: (message) => this.module.send({ type: 'rpc', message }), close: () => {} };
  }

  /** What it sends from now on is lost, also its writes to the disk. */
  kill(): Promise<void> {
    this.ears = undefined;
    return this.module.process.kill();
  }

  /** A module has no process to exit from, so it need not end by itself. */
  async ended(): Promise<string> {
    return (await within(this.module.ended, 0)) ?? 'it is a module';
  }

  log(): string {
    return this.module.process.output.stderr.slice(-LOG_KEPT);
  }

  private receive(message: FromModule): void {
    const { ears, start } = this;
    if (ears === undefined) return;
    if (message.type === 'set') start.disk.set(message.key, message.value);
    else if (message.type === 'delete') start.disk.delete(message.key);
    else if (message.type === 'cannot copy') start.cannotCopy();
    else if (message.type === 'rpc') {
      this.exception = message.exception;
      ears.message(message.message);
    }
  }
}
