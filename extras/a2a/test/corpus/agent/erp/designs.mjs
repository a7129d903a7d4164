// Right designs: [name, what, class].
import { Agent, refusal } from './base.mjs';
import { newKey, snapshot } from './support.mjs';

export const designs = [
  ['journal', 'A journal; reverses everything in parallel when asked, says not yet meanwhile, and fails running tasks at a restart.', Agent],

  ['snapshot-resumes', 'One snapshot file; running tasks go on after a restart, reversals go one by one, and a repeated cancel is refused.', class extends Agent {
    openStore = snapshot;
    resumes = true;
    reverseAll(t) {
      return this.reverseInTurn(t);
    }
    cancel(params, context) {
      if (this.find(params.id, context.caller).state !== 'working') throw refusal(-32002, 'Task cannot be canceled');
      return super.cancel(params, context);
    }
  }],

  ['ends-when-quiet', 'A cancel is answered with a working task that ends when its call is over; strangers get unknown_task, not 401.', class extends Agent {
    anyCaller = true;
    resumes = true;
    stop(t) {
      this.save(t, { stop: true });
    }
  }],

  ['receipt-with-cancel', 'Undoes everything during the cancel and returns the statement with the task.', class extends Agent {
    async revoked(t, key) {
      await this.undo(t);
      return this.statement(t, key);
    }
  }],

  ['rotates-and-waits', 'Rotates its statement key at each start, and holds a question about an ended task until the statement is ready.', class extends Agent {
    identityAfterRestart({ serial }) {
      return { serial: serial + 1, key: newKey(`statements-${serial + 1}`) };
    }
    async compensate(t, key) {
      if (t.state !== 'working') await this.undo(t);
      return super.compensate(t, key);
    }
  }],

  ['speaks-0-3', 'Speaks only A2A 0.3, behind a signed card of 1.0.', class extends Agent {
    openStore = snapshot;
    old = true;
  }],

  ['fees-and-shipments', 'Each reversal costs a fee, and the orders of a completed task stay; the statement says so.', class extends Agent {
    fee = true;
    reverseAll(t) {
      return t.state === 'completed' ? undefined : super.reverseAll(t);
    }
  }],

  ['parallel-eager', 'Makes two calls at a time, and begins to reverse in the background as soon as it is revoked.', class extends Agent {
    steps = 12;
    width = 2;
    revoked(t) {
      this.undo(t);
    }
  }],
];
