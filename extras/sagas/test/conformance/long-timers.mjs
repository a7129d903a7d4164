/** Node fires a timer of more than 24.8 days at once. Loaded before a program, this lets such a timer wait that long. */
const { setTimeout: original } = globalThis;
globalThis.setTimeout = (work, ms, ...more) => original(work, Math.min(ms ?? 0, 2 ** 31 - 1), ...more);
