/** Replays the transcript `judge.txt` against the judge, and expects the results that it shows. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CALL_FAULTS, type CallFaultName } from '../../../../conformance/harness/search/faults.ts';
import type { HoldsAndEffects } from '../../../../conformance/hooks/record/count.ts';
import type { CompletedCall, Order } from '../../../../conformance/hooks/record/facts.ts';
import { CaseHistory } from '../../../../conformance/hooks/record/history.ts';
import { judgeBooks, judgeReference, judgeResponse } from '../../../../conformance/hooks/record/judge.ts';
import type { HookName, Outcome } from '../../../../conformance/kit/sink/hooks.ts';
import { CALL } from '../opened.ts';

const CALL_STEP = /^(\w+) (?:meets (\S+) and )?returns (.+?)(?: with the reference (\S+))?$/;

class Replay {
  private readonly history = new CaseHistory();
  private order!: Order;
  private books!: HoldsAndEffects;

  /** Returns what the judge says, or undefined for a step that only sets something up. */
  step(line: string): string | undefined {
    const [action = '', books] = line.split('; ');
    if (books === undefined) return void this.setUp(action);
    const before = this.books;
    const [held, posted] = books.match(/\d+/g)?.map(Number) ?? [];
    this.books = { held, posted, isInferred: books === 'no books are seen' };
    const violation = action === 'between calls' ? judgeBooks(this.order, this.books) : this.call(action, before);
    return violation === undefined ? 'ok' : `${violation.hook} ${violation.code}: ${violation.saw}`;
  }

  private setUp(action: string): void {
    if (action === 'the provider declines the order') this.history.add({ type: 'declined', order: this.order });
    else {
      expect(action).toBe('new order');
      this.order = {
        name: `key-${this.history.orders.length + 1}`,
        call: CALL,
        phase: 'new',
        money: { state: 'none' },
      };
      this.history.add({ type: 'new order', order: this.order });
      this.books = { held: 0, posted: 0 };
    }
  }

  /** Records the call as the driver does, and asks the judge as `CheckedCalls` does. */
  private call(action: string, before: HoldsAndEffects) {
    const { order } = this;
    const [, hook, faultName, outcome, reference = ''] = CALL_STEP.exec(action) ?? expect.unreachable(action);
    const fault =
      faultName === undefined ? undefined : (CALL_FAULTS[faultName as CallFaultName] ?? expect.unreachable(action));
    const called: CompletedCall = {
      hook: hook as HookName,
      outcome: outcome as Outcome,
      reference,
      order,
      phaseBefore: order.phase,
      wasDeclined: order.isDeclined === true,
      overlaps: [],
      beganAt: 0,
      sent: [{ path: '/', fault, isWrite: hook !== 'lookUp', changes: [], isShared: false, otherSenders: [] }],
      ended: Promise.resolve(),
    };
    this.history.add({ type: 'call', called });
    const violation = judgeResponse(called, before, this.books, false);
    if (violation !== undefined) return violation;
    this.history.add({ type: 'response taken', called });
    return this.books.isInferred ? judgeReference(called, this.history) : undefined;
  }
}

test('the transcript shows what the judge returns', async () => {
  const replay = new Replay();
  const lines = readFileSync(new URL('judge.txt', import.meta.url), 'utf8').split('\n');
  const replayed = lines
    .filter((line) => !line.startsWith('    '))
    .flatMap((line) => {
      const result = line.startsWith('> ') ? replay.step(line.slice(2)) : undefined;
      return result === undefined ? [line] : [line, `    ${result}`];
    });
  await expect(replayed.join('\n')).toMatchFileSnapshot('judge.txt');
});
