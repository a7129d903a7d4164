import { runInThisContext } from 'node:vm';

/** In the sandbox of Jest, `process` is a copy, on which Node emits no event. This is the original. */
export const realProcess: NodeJS.Process = runInThisContext('process');
