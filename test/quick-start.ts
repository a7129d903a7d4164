/** An option of Node for a short process that uses `fetch`: to optimize the WebAssembly behind it takes half its time. */
export const QUICK_START = '--liftoff-only';
