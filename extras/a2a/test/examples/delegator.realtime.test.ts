/** The reference delegator over real HTTP: when the budget of a revoked task becomes free, and when it does not. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Delegator } from '../../../../examples/a2a/delegator/delegator.ts';
import { isBudgetHeld, Records } from '../../../../examples/a2a/delegator/records.ts';
import { AgentProcess, bundled, folder, remove } from './agent-process.ts';
import { newKey, ORGANIZATION, publicHalf, ScriptedAgent, signed, signedText } from './scripted-agent.ts';

afterAll(remove);

let count = 0;
const newFile = () => join(folder, `delegator-${++count}.db`);
/** Closes the file again, since it belongs to one process at a time. */
function firstDelegationIn(file: string) {
  const records = new Records(file);
  const [first = expect.unreachable('nothing was delegated')] = records.all();
  records.db.close();
  return first;
}

const order = { organization: ORGANIZATION, text: 'screws', budget: 500, isReadOnly: false };

describe('with the reference agent', () => {
  it('frees the budget once the agent has reversed what the task did, and not before', async () => {
    const agent = await AgentProcess.start(bundled('agent'), 'real', 1500);
    const records = new Records(newFile());
    const delegator = new Delegator(records, { [ORGANIZATION]: [await agent.cardKey()] });
    const id = await delegator.delegate({ ...order, agent: agent.url });
    await delegator.cancel(id);
    expect(records.get(id)).toMatchObject({ ended: 'TASK_STATE_CANCELED', obligation: 'compensation_unconfirmed' });
    expect(isBudgetHeld(records.get(id))).toBe(true);
    while (isBudgetHeld(records.get(id))) {
      await sleep(100);
      await delegator.settle(id);
    }
    expect(records.get(id)).toMatchObject({ obligation: 'discharged', note: 'compensated' });
    expect(agent.orders()).toEqual([{ item: 'screws', state: 'canceled', cancellations: 1 }]);
    await agent.kill();
  });
});

describe('with an agent that misbehaves', () => {
  let agent: ScriptedAgent;
  let records: Records;
  let delegator: Delegator;
  beforeEach(async () => {
    agent = await ScriptedAgent.start();
    records = new Records(newFile());
    delegator = new Delegator(records, { [ORGANIZATION]: [publicHalf(agent.cardKey)] });
  });
  afterEach(() => agent.stop());

  const isRight = async (data: Readonly<Record<string, string>>) =>
    ({ type: 'statement', jws: await signed(agent.statement(data), agent.key) }) as const;
  async function revoked(): Promise<string> {
    const id = await delegator.delegate({ ...order, agent: agent.url });
    agent.state = 'TASK_STATE_CANCELED';
    await delegator.cancel(id);
    return id;
  }

  it.each<[string, (data: Readonly<Record<string, string>>) => Promise<string>]>([
    ['signed with a key that the card does not list', async (data) => signed(agent.statement(data), await newKey())],
    [
      'signed by somebody else under the name of a listed key',
      async (data) => signed(agent.statement(data), { ...(await newKey()), kid: agent.key.kid }),
    ],
    ['about another task', (data) => signed(agent.statement(data, { taskId: 'task-2' }), agent.key)],
    ['under another key', (data) => signed(agent.statement(data, { key: 'x'.repeat(32) }), agent.key)],
    [
      'of another organization',
      (data) => signed(agent.statement(data, { organization: 'https://b.example' }), agent.key),
    ],
    ['without quiet', (data) => signed(agent.statement(data, { quiesced: false }), agent.key)],
    ['that is no RFC 8785 text', (data) => signedText(JSON.stringify(agent.statement(data)), agent.key)],
    ['of another type of JWS', (data) => signedText(JSON.stringify(agent.statement(data)), agent.key, 'JOSE')],
    ['that is no JWS', async () => 'yes, all of it'],
  ])('keeps the budget for a statement %s, and frees it for the right one', async (_, jws) => {
    agent.answer = async (data) => ({ type: 'statement', jws: await jws(data) });
    const id = await revoked();
    expect(agent.asked.at(-1)?.method).toBe('SendMessage');
    expect(records.get(id)).toMatchObject({ obligation: 'compensation_unconfirmed', statement: null });
    expect(isBudgetHeld(records.get(id))).toBe(true);
    agent.answer = isRight;
    await delegator.settle(id);
    expect(records.get(id)).toMatchObject({ obligation: 'discharged', note: 'no_compensation_required' });
  });

  it.each<[string, () => Promise<void>]>([
    [
      'that a stranger has signed',
      async () => {
        agent.cardSigner = await newKey();
      },
    ],
    [
      'of another organization',
      async () => {
        agent.params = { organization: 'https://b.example' };
      },
    ],
    [
      'that revokes the key',
      async () => {
        agent.params = { revoked: [agent.key.kid] };
      },
    ],
  ])('keeps the budget for a right statement under a card %s', async (_, change) => {
    agent.answer = isRight;
    await change();
    expect(isBudgetHeld(records.get(await revoked()))).toBe(true);
  });

  it('refuses a card that is older than one it has seen', async () => {
    agent.answer = isRight;
    await revoked();
    agent.params = { serial: 4 };
    expect(records.get(await revoked())).toMatchObject({ obligation: 'compensation_unconfirmed' });
  });

  it.each<[string, () => void]>([
    [
      'does not reverse everything',
      () => {
        const effects = [{ reference: 'PO-1', outcome: 'standing', reason: 'Shipped' }];
        agent.answer = async (data) => {
          const statement = agent.statement(data, { type: 'not_compensated', effects });
          return { type: 'statement', jws: await signed(statement, agent.key) };
        };
      },
    ],
    [
      'has lost its identity',
      () => {
        agent.params = { identityLost: true };
      },
    ],
  ])('asks a person if the agent %s: no later statement frees the budget', async (_, change) => {
    change();
    const id = await revoked();
    expect(records.get(id).obligation).toBe('escalated');
    agent.params = {};
    agent.answer = isRight;
    await delegator.settle(id);
    expect(isBudgetHeld(records.get(id))).toBe(true);
    delegator.writeOff(id, 'Ann Lee', 'refunded');
    expect(records.get(id)).toMatchObject({ obligation: 'written_off', note: 'Written off by Ann Lee: refunded' });
    expect(isBudgetHeld(records.get(id))).toBe(false);
  });

  it('refuses the card of another agent of the same organization', async () => {
    agent.answer = isRight;
    const id = await delegator.delegate({ ...order, agent: agent.url });
    agent.state = 'TASK_STATE_CANCELED';
    agent.path = '/staging';
    await delegator.cancel(id);
    expect(records.get(id)).toMatchObject({ obligation: 'compensation_unconfirmed' });
  });

  it('cancels a task that an agent has made of a question, and asks a person instead of asking again', async () => {
    agent.answer = async () => 'task';
    const id = await revoked();
    await delegator.settle(id);
    expect(agent.asked.filter(({ data }) => data?.type === 'compensate')).toHaveLength(1);
    expect(agent.asked.at(-1)).toMatchObject({ method: 'CancelTask', params: { id: 'task-2' } });
    expect(records.get(id).obligation).toBe('escalated');
  });

  it('never sends a question to an agent without the extension', async () => {
    agent.params = undefined;
    const id = await revoked();
    await delegator.settle(id);
    expect(agent.asked.filter(({ method }) => method === 'SendMessage')).toHaveLength(1);
    expect(agent.asked.map(({ method }) => method)).toContain('CancelTask');
    expect(records.get(id).obligation).toBe('compensation_unconfirmed');
  });

  it.each([-32001, -32002, -32603])('learns nothing about effects from the error %i on a cancel', async (code) => {
    agent.onCancel = code;
    agent.answer = async () => ({ type: 'pending', reason: 'reversing' });
    expect(isBudgetHeld(records.get(await revoked()))).toBe(true);
  });

  it('asks about a task that has failed by itself, and frees the budget of one that has completed', async () => {
    agent.answer = isRight;
    const ids = [];
    for (const state of ['TASK_STATE_FAILED', 'TASK_STATE_REJECTED', 'TASK_STATE_COMPLETED']) {
      agent.state = state;
      const id = await delegator.delegate({ ...order, agent: agent.url });
      ids.push([state, isBudgetHeld(records.get(id))]);
      await delegator.settle(id);
      expect(isBudgetHeld(records.get(id))).toBe(false);
    }
    expect(ids).toEqual([
      ['TASK_STATE_FAILED', true],
      ['TASK_STATE_REJECTED', true],
      ['TASK_STATE_COMPLETED', false],
    ]);
    expect(agent.asked.filter(({ data }) => data?.type === 'compensate')).toHaveLength(2);
  });

  it('uses one key for the cancel and every question, over two kills in the middle of them', async () => {
    const db = newFile();
    const program = bundled('delegator');
    writeFileSync(join(folder, 'trust.json'), JSON.stringify({ [ORGANIZATION]: [publicHalf(agent.cardKey)] }));
    const run = (...words: string[]) =>
      spawn(process.execPath, [program, '--db', db, '--trust', join(folder, 'trust.json'), ...words], {
        stdio: 'inherit',
      });
    const killedAt = async (method: string, ...words: string[]) => {
      const process = run(...words);
      while (agent.asked.at(-1)?.method !== method || agent.asked.at(-1)?.data === undefined) await sleep(10);
      process.kill('SIGKILL');
      await once(process, 'exit');
    };
    await once(run('delegate', agent.url, ORGANIZATION, '500', 'screws'), 'exit');
    const { id } = firstDelegationIn(db);
    agent.onCancel = 'never';
    await killedAt('CancelTask', 'cancel', id);
    expect(isBudgetHeld(firstDelegationIn(db))).toBe(true);
    agent.onCancel = 'task';
    agent.state = 'TASK_STATE_CANCELED';
    await killedAt('SendMessage', 'settle');
    expect(isBudgetHeld(firstDelegationIn(db))).toBe(true);
    agent.answer = isRight;
    await once(run('settle'), 'exit');
    expect(isBudgetHeld(firstDelegationIn(db))).toBe(false);
    const keys = agent.asked.flatMap(({ data }) => (data === undefined ? [] : [data.key]));
    expect(keys.length).toBeGreaterThanOrEqual(3);
    expect(new Set(keys).size).toBe(1);
  });
});
