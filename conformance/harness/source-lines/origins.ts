/**
 * Finds the line of the user's code on whose behalf Node is running now. A driver seldom writes to its socket while that line is on the
 * stack: an ORM first awaits a connection, and a query builder starts only when it is awaited. So each promise, tick and timer remembers the
 * stack that has made it, and the one of them that was running then. The *origin* is the first stack in that chain with a line of the user.
 */
import { type AsyncHook, createHook, executionAsyncResource } from 'node:async_hooks';
import { userFramesIn } from '../../io/thrown.ts';
import { setImmediate } from '../../io/timers.ts';
import { type Frame, MOST_FRAMES } from './entries.ts';

/** One stack in the chain. `parent` is the link of the promise, tick or timer that was running when this one was made. */
interface Link {
  /** V8 writes this text only when it is read, and through the source maps that the process has. */
  readonly stack?: string;
  readonly parent: Link | undefined;
  /** It is a socket or the like, whose callbacks serve other work than the line that has opened it. */
  isShared: boolean;
}

/** The types of async resources whose callback serves only the code that has made them. */
const FOR_ONE_TASK = new Set(['PROMISE', 'TickObject', 'Immediate', 'Timeout', 'Microtask']);
/** Prisma runs each request in a resource of this type, and sends all requests of one moment from the tick that the first has scheduled. */
const BATCHED_REQUEST = 'prisma-client-request';
/** An ORM has many frames of its own above the user's. */
const STACK_FRAMES = 60;
const LONGEST_CHAIN = 200;
/** A pool that gets a connection back runs the next waiting statement, which is that of another caller. */
const HANDS_CONNECTION_ON = /^\s+at \S*(?:\b|_)release(?:Connection)? .*\/node_modules\//m;

export class Origins {
  private readonly links = new WeakMap<object, Link>();
  private readonly hook: AsyncHook;
  /** The first `BATCHED_REQUEST` in this turn of the event loop. */
  private firstOfBatch: Link | undefined;

  /** A stack for each promise is costly, so it is kept only while `isTraced` returns true. */
  constructor(isTraced: () => boolean) {
    const init = (_id: number, type: string, _trigger: number, resource: object): void => {
      if (!isTraced()) return;
      const link = this.captureLink(!FOR_ONE_TASK.has(type));
      this.links.set(resource, link);
      if (type === BATCHED_REQUEST) this.addToBatch(link);
    };
    this.hook = createHook({ init }).enable();
  }

  /**
   * Returns the frames of the origin. Returns undefined if that is not certain, as in the callback of a socket, where a driver goes on with
   * earlier work. With `isOpening`, the line that has opened that socket counts.
   */
  frames({ isOpening = false } = {}): readonly Frame[] | undefined {
    let link: Link | undefined = this.captureLink(false);
    for (let steps = 0; link !== undefined && steps < LONGEST_CHAIN; link = link.parent, steps++) {
      if (link.isShared && !isOpening) return undefined;
      const stack = String(link.stack);
      const handsOnAt = stack.search(HANDS_CONNECTION_ON);
      if (handsOnAt !== -1 && userFramesIn(stack.slice(0, handsOnAt)).length === 0) return undefined;
      /** `userFramesIn` returns the frames of a stack that lie in the user's files, the innermost first. */
      const frames = userFramesIn(stack);
      /** A frame that only awaits may lie far outside of the line that has made the call. */
      if (frames[0]?.isAwaiting === false)
        return frames.slice(0, MOST_FRAMES).map(({ file, line, column }) => ({ file, line, column }));
    }
    return undefined;
  }

  close(): void {
    this.hook.disable();
  }

  /** A request serves only its own line as long as no other may be in its batch. */
  private addToBatch(link: Link): void {
    if (this.firstOfBatch !== undefined) {
      this.firstOfBatch.isShared = true;
      return;
    }
    link.isShared = false;
    this.firstOfBatch = link;
    setImmediate(() => {
      this.firstOfBatch = undefined;
    });
  }

  private captureLink(isShared: boolean): Link {
    const link = { parent: this.links.get(executionAsyncResource()), isShared };
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = STACK_FRAMES;
    Error.captureStackTrace(link);
    Error.stackTraceLimit = stackTraceLimit;
    return link;
  }
}
