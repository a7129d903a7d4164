/**
 * A decision log, a sink's journal and a coordinator's folder as the release wrote them, under the three real programs.
 * `expected.txt` is what the release itself went on to do.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { COMMAND } from '../../command.ts';

const HOOKS = `const responseTo = (hook) => (hook === 'lookup' ? 'absent' : 'done');
const logged = (hook) => async ({ compositeId }) => (console.log('call', compositeId, hook), responseTo(hook));
export const createHooks = () => Object.fromEntries(['reserve', 'post', 'release', 'lookup'].map((hook) => [hook, logged(hook)]));`;
const LISTENING = /(?:^|listen.*?|"url":")(http:\/\/127\.0\.0\.1:\d+)/m;
const ALERTS = ['CANNOT_POST', 'EF-047'];
const PATIENTLY = { timeout: 120_000 };

const tokenOf = (caller: string) => `test-${caller}-token-0001`;

async function startedParties() {
  const { path, written, remove } = folder();
  onTestFinished(remove);
  cpSync(new URL('journals', import.meta.url), path, { recursive: true });
  written('hooks.mjs', HOOKS);
  let printed = '';

  /** Returns the URL at which the program listens. */
  async function started(program: string, line: string): Promise<string> {
    const child = spawn(process.execPath, [join(dirname(COMMAND[0]), program), ...line.split(' ')], { cwd: path });
    const ended = once(child, 'close');
    onTestFinished(async () => {
      child.kill('SIGKILL');
      await ended;
    });
    let own = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => {
        own += text;
        printed += text;
      });
    await expect.poll(() => own, PATIENTLY).toMatch(LISTENING);
    return LISTENING.exec(own)?.[1] ?? '';
  }

  const log = await started('log-server.js', '--store sqlite:decisions.sqlite --callers callers.json');
  const as = (caller: string, url: string) => url.replace('//', `//${caller}:${tokenOf(caller)}@`);
  const files = '--journal sqlite:journal.sqlite --keys keys.json --callers callers.json';
  const sink = await started(
    'finality.js',
    `sidecar module:./hooks.mjs --sink-id bank --log ${as('service', log)} ${files} --port 0`,
  );
  const parties = `--log ${as('coordinator', log)} --sink bank=${as('coordinator', sink)}`;
  const coordinator = await started('coordinator.js', `--data joins --callers callers.json ${parties}`);
  const urls: Record<string, string> = { log, sink, coordinator };

  async function call(method: string, params: object = {}) {
    const response = await fetch(urls[method.split('.')[0] ?? ''] ?? '', {
      method: 'POST',
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
      headers: {
        authorization: `Bearer ${tokenOf(/list|settle|^coordinator/.test(method) ? 'service' : 'coordinator')}`,
      },
    });
    return Object(Object(await response.json()).result);
  }

  return { call, printed: () => printed, textOf: (name: string) => readFileSync(join(path, name), 'utf8') };
}

test('the log, the journal and the folder of the coordinator go on as they did', async () => {
  const { call, printed, textOf } = await startedParties();
  const children = JSON.parse(textOf('children.json'));
  const composite = (id: string) => ({ compositeId: id, compositeDigest: children[id].compositeDigest });
  const write = (id: string, value: string) =>
    call('log.cas', { ...composite(id), value, writer: 'test', role: 'coordinator' });
  const lines: string[] = [];

  async function addLists(): Promise<void> {
    const open: Record<string, string>[] = (await call('sink.list')).children;
    const ofSink = open.map(({ compositeId, state, key }) => `${compositeId} ${state} ${key}`);
    const unsettled: { compositeId: string; toSettle?: { reasonCode: string }; children: { key: string }[] }[] = (
      await call('coordinator.list')
    ).composites;
    const ofCoordinator = unsettled.map((each) =>
      [each.compositeId, each.toSettle?.reasonCode, ...each.children.map(({ key }) => key)].join(' '),
    );
    lines.push(`sink lists: ${ofSink.sort()}`, `coordinator lists: ${ofCoordinator}`);
  }

  for (const id of Object.keys(children)) {
    const { value, registerId } = await call('log.read', composite(id));
    const atSink = (await call('sink.status', children[id])).state;
    const atCoordinator = (await call('coordinator.receipt', composite(id))).state ?? 'unknown to the coordinator';
    lines.push(`${id} ${value} ${registerId} ${atSink} ${atCoordinator}`);
  }
  const raised = () => ALERTS.filter((code) => printed().includes(`"reasonCode":"${code}"`));
  await expect.poll(raised, PATIENTLY).toEqual(ALERTS);
  await addLists();
  const bySink = await call('sink.settle', { compositeId: 'split', childId: 'child-2' });
  const byCoordinator = await call('coordinator.settle', composite('split'));
  lines.push(`settled: ${bySink.settled} ${byCoordinator.settled}`);
  lines.push(`ABORT after COMMIT: ${(await write('paid', 'ABORT')).outcome}`);
  await write('open', 'COMMIT');
  lines.push(`commit open: ${(await call('sink.commit', children.open)).decision}`);
  await addLists();
  await expect.poll(printed, PATIENTLY).toMatch(/^call /m);
  lines.push(`alerts at the start: ${raised()}`, ...(printed().match(/^call .*/gm) ?? []));

  expect(lines).toEqual(textOf('expected.txt').trimEnd().split('\n'));
});
