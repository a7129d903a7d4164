/** `finality test agent` about the agent on the official SDK, as docs/extras/a2a/a2a.md shows it. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { COMMAND } from '../../../../test/command.ts';
import { freePort } from '../../../../test/free-port.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

/** `html`: where the report goes. `only`: one case, at an agent so slow that its task still runs on a busy machine. */
export async function testSdkAgent(
  html: string,
  only?: string,
): Promise<{ readonly code: number | null; readonly out: string }> {
  const port = await freePort();
  const program = 'node examples/a2a/sdk-agent';
  const target = ['test', 'agent', `http://127.0.0.1:${port}`, '--yes-sandbox', '--order', 'Two nights in Turin'];
  const commands = [
    '--start-cmd',
    `${program}/main.ts --port ${port}${only === undefined ? '' : ' --ms-per-step 10000'}`,
    '--probe',
    `${program}/look.ts`,
  ];
  const { status, stdout } = spawnSync(
    process.execPath,
    [
      ...COMMAND,
      ...target,
      ...commands,
      ...(only === undefined ? [] : ['--case', only]),
      '--verbose',
      '--html',
      html,
      '--events',
      join(html, '..', 'events'),
    ],
    { cwd: root, encoding: 'utf8', env: { ...process.env, NO_COLOR: '1' } },
  );
  return { code: status, out: stdout };
}
