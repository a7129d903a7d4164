/** Builds the target `builtin:reference`: the purchasing agent of examples/a2a on a free port, with a probe that reads its orders. */

import { CommandedServer } from '../../../conformance/harness/process/targets/commanded-server.ts';
import { commandOfPackageProgram } from '../../../conformance/harness/process/targets/own-program.ts';
import type { Target } from '../../../conformance/harness/process/targets/target.ts';
import { freePort } from '../../../conformance/io/free-port.ts';
import { missingLibraries } from '../../../conformance/io/libraries/optional.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import { serviceTarget } from './service-target.ts';

const PACKAGES = ['@a2a-js/sdk', 'express', 'jose', 'kysely'] as const;
const MS_PER_ORDER = 300;
/** The order has twelve lines, so that the agent works for some seconds if nothing stops it. */
const ORDER = Array.from({ length: 12 }, (_, index) => `${index + 1}00 screws`).join('\n');

export async function referenceTarget(name: string): Promise<Parsed<Target>> {
  const problems = missingLibraries(PACKAGES);
  if (problems.length > 0) return { ok: false, problems };
  const agent = commandOfPackageProgram('examples/a2a/agent/main.ts', 'a2a-agent', []);
  return parsed(
    await purchasingTarget(name, agent, commandOfPackageProgram('examples/a2a/agent/probe.ts', 'a2a-agent-probe', [])),
  );
}

/** `agent` and `probe` are shell commands that take the same arguments as the two programs of the example. */
export async function purchasingTarget(name: string, agent: string, probe: string): Promise<Target> {
  const port = await freePort();
  /** The shell expands the variable, since the data folder is known only when the agent starts. */
  const data = '"$FINALITY_DATA_DIR/agent.db"';
  const start = `exec ${agent} --port ${port} --ms-per-order ${MS_PER_ORDER} --db ${data}`;
  const service = {
    url: `http://127.0.0.1:${port}`,
    headers: {},
    order: ORDER,
    /** The last argument is the probe's `callMs`, which is doubled to allow for a busy machine. */
    probe: `${probe} ${data.replace('.db', '.db.orders')} ${2 * MS_PER_ORDER}`,
  };
  return serviceTarget(name, service, new CommandedServer({ host: '127.0.0.1', port }, { start }, null));
}
