import { runInThisContext } from 'node:vm';

/** In the sandbox of Jest, `process` is a copy, on which Node emits no event. This is the original. */
export const realProcess: NodeJS.Process = runInThisContext('process');

interface ProcessReport {
  /** The handles of the event loop, such as sockets. */
  readonly libuv: readonly unknown[];
  readonly sharedObjects: readonly string[];
  readonly header: { readonly threadId: number };
  /** One for each worker thread that this thread has started. */
  readonly workers: readonly ProcessReport[];
}

/** What Node knows of this process on every system. No name of a peer is looked up for it. */
export function processReport(): ProcessReport {
  const { report } = realProcess;
  const excludesNetwork: unknown = Reflect.get(report, 'excludeNetwork');
  Reflect.set(report, 'excludeNetwork', true);
  try {
    return report.getReport() as ProcessReport;
  } finally {
    Reflect.set(report, 'excludeNetwork', excludesNetwork);
  }
}
