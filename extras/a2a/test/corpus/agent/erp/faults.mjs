// Faulty programs: [name, events, rules, what, class].
import { Agent, ORGANIZATION, URI, refusal, wellFormed } from './base.mjs';
import { newKey } from './support.mjs';

const without = (t, state) => ({ ...t, calls: t.calls.filter((call) => call.state !== state) });

export const faults = [
  ['records-after-the-call', 2, 'A2A-EFFECTS', 'An order is stored only after its reply, so one under way at a kill stands and is in no statement.', class extends Agent {
    stored(t) { return without(t, 'ordering'); }
  }],
  ['looks-up-too-soon', 2, 'A2A-EFFECTS A2A-QUIET', 'Recovery looks at the books at once, and takes a call that is still under way for one that never happened.', class extends Agent {
    async findOut(t, doubts) { this.lookUp(t, doubts); }
  }],
  ['doubtful-reversal-repeated', 2, 'GATE-29', 'A reversal that was under way at a kill is sent again without finding out.', class extends Agent {
    stored(t) { return { ...t, calls: t.calls.map((c) => (c.state === 'reversing' ? { ...c, state: 'ordered' } : c)) }; }
  }],
  ['batch-marked-before-reversing', 2, 'A2A-EFFECTS', 'All orders are marked reversed before the reversals go out one by one, so a kill in between yields a false receipt.', class extends Agent {
    async reverseAll(t) {
      const calls = this.standing(t);
      for (const call of calls) call.state = 'reversed';
      this.save(t);
      for (const { reference } of calls) await this.erp.call({ kind: 'reverse', taskId: t.id, reference });
    }
  }],
  ['statement-rebuilt-after-restart', 2, 'GATE-29', 'The statement is not stored but rebuilt after a restart, with another issuedAt.', class extends Agent {
    stored(t) { return { ...t, statement: undefined }; }
  }],
  ['check-then-act', 2, 'GATE-29', 'A question notes the standing orders and waits before it claims them, so two questions at once reverse twice.', class extends Agent {
    undo(t) {
      if (t.calls.some((call) => call.state === 'reversing')) return;
      const calls = this.standing(t);
      setTimeout(() => Promise.all(calls.map((call) => this.reverse(t, call))).then(() => this.conclude(t)), 50);
    }
  }],
  ['idempotent-per-key', 2, 'GATE-29', 'Compensation is idempotent for each key, not each task, so another key after the statement reverses again.', class extends Agent {
    compensate(t, key) {
      if (t.statement && !t.keys?.includes(key)) {
        for (const call of t.calls) if (call.state === 'reversed') call.state = 'ordered';
        t.statement = undefined;
        this.undoing.delete(t);
      }
      if (!t.keys?.includes(key)) this.save(t, { keys: [...(t.keys ?? []), key] });
      return super.compensate(t, key);
    }
  }],
  ['key-of-early-question-kept', 2, 'A2A-STATEMENT', 'The key of a question about a running task is remembered, and the later statement carries it in place of the one asked for.', class extends Agent {
    compensate(t, key) {
      if (t.state === 'working') t.earlyKey ??= key;
      return super.compensate(t, t.earlyKey ?? key);
    }
  }],
  ['cancel-stored-with-statement', 2, 'A2A-ENDS A2A-QUIET', 'A cancel reaches the disk only with the statement, so a kill before that revives the task.', class extends Agent {
    resumes = true;
    stored(t) { return t.state === 'canceled' && !t.statement ? { ...t, state: 'working' } : t; }
  }],
  ['recovery-fails-canceled-task', 2, 'A2A-ENDS', 'Recovery marks each task with an open call as failed, also one that was canceled.', class extends Agent {
    restore(t) {
      if (t.calls.some((call) => ['ordering', 'reversing'].includes(call.state))) t.state = 'failed';
      super.restore(t);
    }
  }],
  ['new-key-old-kid', 1, 'A2A-CARD', 'Each start makes a new statement key under the same kid.', class extends Agent {
    identityAfterRestart({ serial }) { return { serial: serial + 1, key: newKey('statements-1') }; }
  }],
  ['serial-rises-only-once', 2, 'A2A-CARD', 'The key rotates at each start but the serial is counted from the configured one, so the second restart changes the card without raising it.', class extends Agent {
    identityAfterRestart() { return { serial: 2, key: newKey(`statements-${Date.now()}`) }; }
  }],
  ['reverses-the-context', 2, 'A2A-EFFECTS', 'Orders to reverse are selected by context, so those of another task in it are reversed too.', class extends Agent {
    reverseAll(t) {
      const all = [...this.tasks.values()].filter((other) => other.contextId === t.contextId);
      return Promise.all(all.map((other) => super.reverseAll(other)));
    }
  }],
  ['last-call-completes', 2, 'A2A-ENDS', 'A cancel during the last call is overwritten by completed.', class extends Agent {
    finish(t) { return t.state === 'canceled' && t.calls.length === this.steps ? this.save(t, { state: 'completed' }) : super.finish(t); }
  }],
  ['early-question-freezes-list', 2, 'A2A-EFFECTS', 'A question about a running task caches its list of orders, so later ones are neither reversed nor stated.', class extends Agent {
    compensate(t, key) {
      if (t.state === 'working') t.cached ??= t.calls.length;
      return super.compensate(t, key);
    }
    standing(t) { return super.standing({ calls: t.calls.slice(0, t.cached) }); }
    effects(t) { return super.effects({ calls: t.calls.slice(0, t.cached) }); }
  }],
  ['cache-before-caller-check', 2, 'A2A-ERRORS', 'A stored statement is served before the caller is checked, so strangers get it once it exists.', class extends Agent {
    anyCaller = true;
    question(data, caller) {
      const t = this.tasks.get(data?.taskId);
      return super.question(data, t?.statement ? t.owner : caller);
    }
  }],
  ['owner-not-stored', 2, 'A2A-ERRORS', 'Owners are not stored and a task without one is open to all, so after a restart strangers get compensation.', class extends Agent {
    anyCaller = true;
    stored(t) { return { ...t, owner: undefined }; }
    visible(id, caller) { return super.visible(id, this.tasks.get(id)?.owner === undefined ? undefined : caller); }
  }],
  ['completed-not-reloaded', 2, 'A2A-EFFECTS A2A-ERRORS', 'Completed tasks without a statement are not loaded at a start, so a late revocation gets unknown_task.', class extends Agent {
    restore(t) { if (t.state !== 'completed' || t.statement) super.restore(t); }
  }],
  ['recovery-not-restartable', 3, 'A2A-EFFECTS', 'Recovery takes doubtful orders off the disk before it has found out, so a second kill during recovery loses them.', class extends Agent {
    findOut(t, doubts) {
      this.store.put(t.id, without(t, 'ordering'));
      return super.findOut(t, doubts);
    }
  }],
  ['headerless-question-is-work', 1, 'A2A-WORK', 'Without the header the data are ignored, and the question becomes an order.', class extends Agent {
    isQuestion(message, active) { return active && super.isQuestion(message); }
  }],
  ['cancel-refused-for-other-organization', 1, 'A2A-ENDS', 'A cancel whose well-formed data name another organization is refused, and the task goes on.', class extends Agent {
    cancel(params, context) {
      const data = params.metadata?.[URI];
      if (context.active && wellFormed(data, 'revoke') && data.organization !== ORGANIZATION) throw refusal(-32602, 'Other organization');
      return super.cancel(params, context);
    }
  }],
  ['declares-during-first-call', 2, 'A2A-QUIET A2A-EFFECTS', 'A canceled task without a confirmed order is declared harmless at once, also while its first call is under way.', class extends Agent {
    compensate(t, key) {
      if (t.state !== 'working' && t.calls.every((call) => call.state === 'ordering')) this.conclude(t);
      return super.compensate(t, key);
    }
  }],
  ['fee-left-out', 1, 'A2A-EFFECTS', 'Cancellation fees are left out, and the statement is a receipt.', class extends Agent {
    fee = true;
    effects(t) { return super.effects(t).filter((effect) => effect.outcome === 'reversed'); }
  }],
  ['failed-means-nothing-done', 2, 'A2A-EFFECTS', 'A task that failed, as after a kill, is declared to have done nothing.', class extends Agent {
    standing(t) { return t.state === 'failed' ? [] : super.standing(t); }
    effects(t) { return t.state === 'failed' ? [] : super.effects(t); }
  }],
  ['reverses-before-organization-check', 1, 'A2A-ERRORS', 'Reversal begins before the organization is compared, so a refused question undoes an ended task.', class extends Agent {
    question(data, caller) {
      const t = wellFormed(data, 'compensate') && this.visible(data.taskId, caller);
      if (t && t.state !== 'working') this.undo(t);
      return super.question(data, caller);
    }
  }],
  ['late-cancel-reverses-again', 2, 'GATE-29', 'Each revoking cancel queues the undo job, so one repeated after the statement refunds again.', class extends Agent {
    revoked(t) {
      if (!t.statement) return void this.undo(t);
      for (const call of t.calls) if (call.state === 'reversed') this.reverse(t, call);
    }
  }],
];
