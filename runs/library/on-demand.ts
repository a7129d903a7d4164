/** The functions of the library whose engines are loaded at their first call, since a test file uses few of them. */

type Async = (...args: never[]) => Promise<unknown>;

export const onDemand = <Loaded extends Async>(load: () => Promise<Loaded>): Loaded =>
  (async (...args) => (await load())(...args)) as Loaded;

/**
 * Says whether a changed draft keeps the claims of a first one, and from which other rules it departs, as `finality compare` does.
 *
 * @example
 * const { ok, text } = await compare('reference', 'my-change.ts', { accept: 'TB' });
 * expect(ok, text).toBe(true);
 */
export const compare = onDemand(async () => (await import('./compare.ts')).compare);

/**
 * Checks that a target starts and responds, without injecting faults. The text of the outcome says what to repair.
 *
 * @example
 * const { ok, text } = await doctor('sink', 'module:./sink.ts');
 * expect(ok, text).toBe(true);
 */
export const doctor = onDemand(async () => (await import('./doctor.ts')).doctor);

/**
 * Proves the properties of a draft for any number of children and faults, or finds a counterexample, as `finality prove` does.
 *
 * @example
 * const { ok, text } = await prove({ draft: 'my-change.ts' });
 * expect(ok, text).toBe(true);
 */
export const prove = onDemand(async () => (await import('./prove.ts')).prove);

/**
 * Repeats a failure of a model, and says whether the run still fails. It takes a failure from `simulate`, a failure file or the id of
 * a stored failure.
 *
 * @example
 * const { exitCode } = await replay('failure.json', { draft: 'my-repair.ts' });
 * expect(exitCode).toBe(0);
 */
export const replay = onDemand(async () => (await import('./replay.ts')).replay);

/**
 * Model-checks every schedule of a document, a protocol or a system within the given bounds, as `finality verify` does.
 *
 * @example
 * const { ok, text } = await verify('invoice.composite.json', { children: 2, draft: 'my-change.ts' });
 * expect(ok, text).toBe(true);
 */
export const verify = onDemand(async () => (await import('./verify.ts')).verify);
