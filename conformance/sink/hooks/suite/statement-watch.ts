/** The writes and commits that hooks send to their `database`. A call can be stopped before one of them reaches the server. */
import type { Passage, Statement } from '../../../../effects/database/engine.ts';
import { kindOf, nameOf, shapeOf } from '../../../../effects/database/statements.ts';
import type { WrittenDatabase } from '../../../../effects/file/flow-schema.ts';
import { processesOf } from '../../../../io/launch/process.ts';
import { isBusy } from '../../../../io/launch/tree.ts';
import type { Change, Stop, Watch } from './watch.ts';

type Write = Change & { readonly label: string };

/** Resolves when the write may go on, with false if it must be dropped. */
type Gate = (write: Write) => boolean | Promise<boolean>;

export class StatementWatch implements Watch {
  readonly unseenWithChanges = 'a short gap between writes outside the database';
  readonly whyNoChanges = 'the calls write nothing to the database';
  private readonly dataDir: string;
  private readonly written: WrittenDatabase;
  private readonly isBlocked: () => Promise<boolean>;
  private gate: Gate = () => true;
  /** The statements that the server has got and not answered yet. */
  private unanswered = 0;

  /** `dataDir` is that of the hooks. `isBlocked` says whether a statement waits for a lock. */
  constructor(written: WrittenDatabase, dataDir: string, isBlocked: () => Promise<boolean>) {
    this.dataDir = dataDir;
    this.written = written;
    this.isBlocked = isBlocked;
  }

  /** What deals with the statements of one connection. */
  dealerFor(hangUp: () => void): Passage['deal'] {
    return async (statement) => {
      const write = this.writeIn(statement);
      if (write !== undefined && !(await this.gate(write))) return hangUp();
      this.unanswered++;
      await statement.send(true).finally(() => this.unanswered--);
    };
  }

  async during(work: () => Promise<unknown>): Promise<readonly Change[]> {
    const writes: Write[] = [];
    this.gate = (write) => {
      writes.push(write);
      return true;
    };
    await work().finally(() => this.letAllPass());
    return writes;
  }

  holdBefore(nth: number, work: Promise<unknown>): Promise<Stop | undefined> {
    let count = 0;
    const stopped = new Promise<Stop>((announce) => {
      this.gate = ({ label }) => {
        if (++count !== nth) return true;
        const processes = processesOf(this.dataDir);
        return new Promise((decide) =>
          announce({
            subject: `"${label}"`,
            isOtherWorkGoingOn: async () => processes.some(isBusy) || (await this.isServerAtWork()),
            resume: () => decide(true),
            drop: () => decide(false),
          }),
        );
      };
    });
    return Promise.race([stopped, work.then(() => undefined)]).finally(() => this.letAllPass());
  }

  private async isServerAtWork(): Promise<boolean> {
    return this.unanswered > 0 && !(await this.isBlocked());
  }

  private letAllPass(): void {
    this.gate = () => true;
  }

  private writeIn({ text, isInTransaction }: Statement): Write | undefined {
    const { kind: dialect, ignore = [] } = this.written;
    if (ignore.some((part) => text.includes(part))) return undefined;
    const shape = shapeOf(text, dialect);
    const kind = kindOf(shape);
    if (kind === 'read' || kind === 'upkeep') return undefined;
    return { label: nameOf(shape), continuesWrite: isInTransaction && kind === 'write' };
  }
}
