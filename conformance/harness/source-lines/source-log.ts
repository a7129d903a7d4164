/**
 * The harness's end of the log that traced programs write. A program adds its entry before it sends, and a relay asks after it has
 * received, so the latest entry of a port is that of the statement which has just arrived.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { copyFileSync, mkdtempSync, readSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { closeHarnessFile, openHarnessFile } from '../../io/harness-files.ts';
import { undefinedIfThrows } from '../../io/launch/tree.ts';
import { builtFile, IS_SOURCE, pathInPackage } from '../../io/package-files.ts';
import { withPreload } from '../fence/node-starts.ts';
import { scriptOfPackage } from '../process/targets/own-program.ts';
import { type Frame, LOG_VARIABLE, type SendEntry, type SourceLogEntry, type SqliteEntry } from './entries.ts';
import { NodeTracer } from './node-tracer.ts';

const SOURCES = 'conformance/harness/source-lines';
const PYTHON_SCRIPT = 'sitecustomize.py';

/** The path of the script that Node preloads. It is looked up at the first use. */
let nodeScript: string | undefined;

export class SourceLog {
  private readonly folder: string;
  private readonly path: string;
  private readonly descriptor: number;
  private readonly buffer = Buffer.alloc(65_536);
  private readonly decoder = new StringDecoder();
  /** The beginning of a line whose end was not written yet. */
  private rest = '';
  private readonly latest = new Map<number, SendEntry>();
  private readonly ofSqlite: SqliteEntry[] = [];
  private starts = 0;
  private ofThisProcess: NodeTracer | undefined;
  private readonly tracedWork = new AsyncLocalStorage<true>();
  private isClosed = false;

  /** The log gets a folder inside `parent`, which its owner removes. The programs must be allowed to write there. */
  constructor(parent: string) {
    this.folder = mkdtempSync(join(parent, 'source-lines-'));
    this.path = join(this.folder, 'log');
    this.descriptor = openHarnessFile(this.path);
    /** `IS_SOURCE` is true if the harness runs from its sources, and false in the built package. */
    const script = IS_SOURCE ? pathInPackage(`${SOURCES}/${PYTHON_SCRIPT}`) : builtFile(PYTHON_SCRIPT);
    copyFileSync(script, join(this.folder, PYTHON_SCRIPT));
  }

  /** Returns these environment variables, extended by those that trace a process of Node or Python. */
  readonly tracing = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv => {
    nodeScript ??= scriptOfPackage(`${SOURCES}/preload.ts`, 'source-lines');
    const PYTHONPATH = [this.folder, ...(env.PYTHONPATH ? [env.PYTHONPATH] : [])].join(delimiter);
    return { ...withPreload(env, nodeScript), PYTHONPATH, [LOG_VARIABLE]: this.path };
  };

  /** Traces this work, and all that it starts. That is for hooks in this process, beside which other cases may run. */
  inside<Result>(work: () => Result): Result {
    if (this.isClosed) return work();
    this.ofThisProcess ??= new NodeTracer(this.path, () => this.tracedWork.getStore() === true);
    return this.tracedWork.run(true, work);
  }

  /** True if some process of Node or Python is traced. */
  get hasTracedProcess(): boolean {
    this.read();
    return this.starts > 0;
  }

  /** Returns the lines that have last written from this port. Call this once for each statement or request that arrives from this port. */
  framesAt(port: number): readonly Frame[] | undefined {
    this.read();
    const entry = this.latest.get(port);
    if (entry?.lasts !== true) this.latest.delete(port);
    return entry?.frames.length ? entry.frames : undefined;
  }

  /** Returns the statements that SQLite has executed since the last call. */
  takeStatementsOfSqlite(): readonly SqliteEntry[] {
    this.read();
    return this.ofSqlite.splice(0);
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.ofThisProcess?.close();
    this.latest.clear();
    closeHarnessFile(this.descriptor);
  }

  /** Takes in the entries that were appended since the last call. A line that is no JSON is ignored. */
  private read(): void {
    const readMore = (): number => (this.isClosed ? 0 : readSync(this.descriptor, this.buffer));
    for (let size = readMore(); size > 0; size = readMore()) {
      const lines = (this.rest + this.decoder.write(this.buffer.subarray(0, size))).split('\n');
      this.rest = lines.pop() ?? '';
      for (const line of lines) this.take(undefinedIfThrows((): SourceLogEntry => JSON.parse(line)));
    }
  }

  private take(entry: SourceLogEntry | undefined): void {
    if (entry?.type === 'start') this.starts++;
    if (entry?.type === 'send') this.latest.set(entry.port, entry);
    if (entry?.type === 'sqlite') this.ofSqlite.push(entry);
    const iterated = entry?.type === 'further row' ? this.ofSqlite.findLast(({ id }) => id === entry.id) : undefined;
    if (iterated?.returnedRows !== undefined) iterated.returnedRows++;
  }
}
