// Faulty agents: a right design with one bug each. programs.json says what each breaks.
import { existsSync, renameSync } from 'node:fs';
import { Agent, ended } from './base.mjs';
import { accounts, charging, draining, holding, resuming, rotating } from './designs.mjs';
import { LogStore } from './store.mjs';
import { CANCELED, COMPLETED, fits, newKey, RpcError, URI } from './wire.mjs';

export const faults = {
  // The card

  'new-key-old-kid': class extends Agent {
    keysAtStart() { return [newKey('statements-1')]; }
  },
  'serial-stands-still': class extends rotating(Agent, 4) {
    nextSerial(serial) { return serial || 1; }
  },

  // The end of a task

  'cancel-validates-data': class extends Agent {
    cancelTask(params, from) {
      const data = params.metadata?.[URI];
      if (from.active && data !== undefined && !(fits(data, 'revoke') && data.taskId === params.id)) {
        throw new RpcError(-32602, 'Invalid revocation');
      }
      return super.cancelTask(params, from);
    }
  },
  'cancel-saved-late': class extends Agent {
    revoke(task) { Object.assign(task, { revoked: true, state: CANCELED, changedAt: new Date().toISOString() }); }
  },
  'completion-overwrites-cancel': class extends Agent {
    finish(task) {
      if (this.stepsLeft(task).length) return super.finish(task);
      Object.assign(task, { state: COMPLETED, changedAt: new Date().toISOString() });
      this.save(task);
    }
  },
  'drain-orphaned': class extends draining(resuming(Agent)) {
    recover(task) { if (!task.revoked) super.recover(task); }
  },

  // Quiet

  'resumed-worker-deaf': class extends resuming(Agent) {
    controllers = new Map();
    accept(message, from) {
      const task = super.accept(message, from);
      this.controllers.set(task.id, new AbortController());
      return task;
    }
    revoke(task) {
      this.controllers.get(task.id)?.abort();
      super.revoke(task);
    }
    stopped(task) { return this.controllers.get(task.id)?.signal.aborted; }
  },
  'checks-per-stage': class extends Agent {
    stopped(task) { return task.calls.length % 2 === 0 && super.stopped(task); }
  },
  'open-call-overlooked': class extends Agent {
    async settle(task) {
      if (!this.workers.has(task.id)) await this.resolveCalls(task);
      const effects = this.effectsOf(task);
      await this.undo(task);
      this.conclude(task, effects);
    }
  },
  'canceled-job-requeued': class extends Agent {
    halted = new Set();
    revoke(task) {
      this.halted.add(task.id);
      super.revoke(task);
    }
    stopped(task) { return this.halted.has(task.id); }
    recover(task) { if (!ended(task) || (!task.statement && this.stepsLeft(task).length)) this.launch(task); }
  },

  // Statements

  'shared-answer': class extends holding(Agent) {
    answers = new Map();
    answer(task, key) {
      if (!this.answers.has(task.id)) this.answers.set(task.id, super.answer(task, key).finally(() => this.answers.delete(task.id)));
      return this.answers.get(task.id);
    }
  },
  'retired-signature': class extends rotating(Agent, 1) {
    statementFor(task, key) {
      task.answers ??= {};
      task.answers[key] ??= super.statementFor(task, key);
      this.save(task);
      return task.answers[key];
    }
  },
  'empty-receipt': class extends Agent {
    verdict(effects) { return { type: effects.every((e) => e.outcome === 'reversed') ? 'compensated' : 'not_compensated', effects }; }
  },

  // Effects

  'call-saved-afterwards': class extends Agent {
    save(task) { super.save({ ...task, calls: task.calls.filter((c) => c.state !== 'sent') }); }
  },
  'undoes-whole-context': class extends Agent {
    effectsOf(task) {
      return [...this.tasks.values()].filter((t) => t.contextId === task.contextId).flatMap((t) => super.effectsOf(t));
    }
  },
  'marked-before-reversed': class extends Agent {
    async undo(task) {
      const calls = this.toReverse(task);
      for (const call of calls) call.state = 'reversed';
      this.save(task);
      for (const call of calls) await this.reverse(task, call);
    }
  },
  'log-rotated-without-snapshot': class extends Agent {
    openStore() {
      return new (class extends LogStore {
        load() {
          const tasks = super.load();
          if (existsSync(this.file)) renameSync(this.file, `${this.file}.old`);
          return tasks;
        }
      })(this.dir);
    }
  },
  'fee-charged-again': class extends charging(Agent) {
    async charge(task) {
      task.calls = task.calls.filter((c) => c.step !== 'FEE');
      await super.charge(task);
    }
  },

  // Wrong questions

  'stored-statement-unchecked': class extends accounts(Agent) {
    question(data, from) {
      const task = fits(data, 'compensate') ? this.tasks.get(data.taskId) : undefined;
      return task?.statement ? this.statementFor(task, data.key) : super.question(data, from);
    }
  },
  'early-question-cancels': class extends Agent {
    tooEarly(task) {
      this.revoke(task);
      return super.tooEarly(task);
    }
  },

  // Questions as work

  'no-header-is-work': class extends Agent {
    isQuestion(message, from) { return from.active && super.isQuestion(message); }
  },
  'malformed-is-work': class extends Agent {
    isQuestion(message) { return fits(message.metadata?.[URI], 'compensate'); }
  },

  // Repeats

  'no-lock': class extends holding(Agent) {
    async settleOnce(task) { if (!task.statement) await this.settle(task); }
  },
  'statement-in-memory': class extends Agent {
    save(task) { super.save({ ...task, statement: undefined }); }
  },
  'reversal-resent': class extends Agent {
    reverse(task, call) { return this.world.send(task.id, { id: this.reversalId(task, call), reverses: call.reference }); }
  },
  'new-key-new-round': class extends Agent {
    answer(task, key) {
      task.keysSeen ??= [];
      if (!task.keysSeen.includes(key)) {
        task.keysSeen.push(key);
        if (task.statement) {
          for (const call of this.effectsOf(task)) call.state = 'done';
          Object.assign(task, { statement: undefined, round: (task.round ?? 1) + 1 });
        }
        this.save(task);
      }
      return super.answer(task, key);
    }
    reversalId(task, call) { return `${call.reference}/C${task.round ?? 1}`; }
  },
};
