/** Small changes to a built-in target, made on the wire, and the suite on the result. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type CreateTarget, inProcessTarget } from '../../conformance/harness/process/targets/in-process.ts';
import type { Role } from '../../conformance/harness/role.ts';
import { runSuite, type SuiteOptions } from '../../conformance/harness/runner/suite.ts';
import { exitCode } from '../../runs/exit-code.ts';

type Message = Readonly<Record<string, unknown>>;

export function builtin(role: Role, name = 'reference'): CreateTarget {
  const create = role.builtin(name);
  if (!create.ok) throw new RangeError(`there is no builtin:${name}`);
  return create.value;
}

/** The same target, with each of its answers changed. */
export const answering =
  (create: CreateTarget, change: (answer: Message, method: string, params: Message) => object): CreateTarget =>
  async (host) => {
    const target = await create(host);
    return {
      handle: async (method, params) => change({ ...(await target.handle(method, params)) }, method, Object(params)),
      close: () => target.close?.(),
    };
  };

/** The same target, with other members in its answer to `initialize`. */
export const introducing = (create: CreateTarget, members: Message): CreateTarget =>
  answering(create, (answer, method) => (method === 'initialize' ? { ...answer, ...members } : answer));

export async function suiteOn(role: Role, create: CreateTarget, options: Partial<SuiteOptions> = {}) {
  const scratch = mkdtempSync(join(tmpdir(), 'finality-wrapped-'));
  try {
    const result = await runSuite(role, {
      target: inProcessTarget('wrapped', create, role.builtinUsesFiles),
      version: 'test',
      responseTimeoutMs: 30_000,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(scratch, 'data-')),
      ...options,
    });
    const verdicts = Object.fromEntries(result.cases.map(({ id, verdict }) => [id, verdict]));
    return { ...result, verdicts, exit: exitCode({ kind: 'conformance', result }) };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
