// Right designs, put together from traits.
import { setTimeout as sleep } from 'node:timers/promises';
import { Agent, ended, THINK_MS } from './base.mjs';
import { LogStore } from './store.mjs';
import { CANCELED, COMPLETED, fits, HttpError, newKey, ORGANIZATION, RpcError, URI } from './wire.mjs';

/** Running tasks go on after a restart. */
export const resuming = (Base) => class extends Base {
  recover(task) {
    if (ended(task) || task.revoked) super.recover(task);
    else this.launch(task);
  }
};

export const logged = (Base) => class extends Base {
  openStore() { return new LogStore(this.dir); }
};

/** Each credential, and the lack of one, is an account that sees only its own tasks. */
export const accounts = (Base) => class extends Base {
  authenticate(header) { return header ?? 'guest'; }
};

/** A question stays open until there is a statement. */
export const holding = (Base) => class extends Base {
  async answer(task, key) {
    await this.settleOnce(task);
    return this.statementFor(task, key);
  }
};

/** A cancel is only noted; the worker winds down and ends the task. */
export const draining = (Base) => class extends Base {
  revoke(task) {
    task.revoked = true;
    this.save(task);
  }
  async work(task) {
    await super.work(task);
    if (task.revoked) await sleep(2 * THINK_MS);
  }
};

/** Every start brings a new signing key; the card lists the latest `count`. */
export const rotating = (Base, count) => class extends Base {
  keysAtStart(keys) { return [newKey(), ...keys].slice(0, count); }
};

/** Undoing costs one fee per task. */
export const charging = (Base) => class extends Base {
  async undo(task) {
    if (this.toReverse(task).length) await this.charge(task);
    await super.undo(task);
  }
  async charge(task) {
    if (!this.effectsOf(task).some((c) => c.step === 'FEE')) await this.call(task, 'FEE');
  }
};

class UndoesInCancel extends Agent {
  async cancelTask(params, from) {
    const view = super.cancelTask(params, from);
    const data = params.metadata?.[URI];
    if (!from.active || !fits(data, 'revoke') || data.organization !== ORGANIZATION || data.taskId !== view.id) return view;
    const task = this.tasks.get(view.id);
    await this.settleOnce(task);
    return { ...view, metadata: { [URI]: this.statementFor(task, data.key) } };
  }
}

class Parallel extends Agent {
  steps = ['RESERVE-A', 'RESERVE-B', 'PO-A', 'PO-B', 'SHIP-A', 'SHIP-B'];
  async work(task) {
    await Promise.all(['A', 'B'].map(async (lane, index) => {
      await sleep(index * 100);
      for (const step of this.steps.filter((s) => s.endsWith(lane))) {
        await sleep(THINK_MS + 150);
        if (this.stopped(task)) return;
        await this.call(task, step);
      }
    }));
  }
  async undo(task) {
    await Promise.all(this.toReverse(task).map(async (call) => {
      await this.reverse(task, call);
      call.state = 'reversed';
      this.save(task);
    }));
  }
}

class KeepsCompleted extends charging(Agent) {
  whyKept(task, call) { return task.state === COMPLETED ? 'The order was fulfilled' : super.whyKept(task, call); }
}

class Protocol03 extends Agent {
  protocolVersion = '0.3';
  extensionHeader = 'X-A2A-Extensions';
  whyKept(task, call) { return call.step === 'SHIP' ? 'The carrier has the parcel' : undefined; }
  view(task) {
    const view = super.view(task);
    return { ...view, kind: 'task', status: { ...view.status, state: task.state.replace('TASK_STATE_', '').toLowerCase() } };
  }
  async dispatch(method, params, from) {
    if (method === 'tasks/get') return super.dispatch('GetTask', params, from);
    if (method === 'tasks/cancel') return super.dispatch('CancelTask', params, from);
    if (method !== 'message/send') throw new RpcError(-32601, 'Method not found');
    const configuration = { returnImmediately: params.configuration?.blocking !== true };
    const { task, message } = await this.sendMessage({ message: params.message, configuration }, from);
    return task ?? { ...message, kind: 'message', role: 'agent', parts: message.parts.map((p) => ({ kind: 'text', ...p })) };
  }
}

class SelfCleaning extends Agent {
  asked = new Map();
  recover(task) {
    super.recover(task);
    if (task.state !== COMPLETED) this.settleOnce(task);
  }
  end(task, state) {
    super.end(task, state);
    if (task.state === CANCELED) this.settleOnce(task);
  }
  cancelTask(params, from) {
    if (ended(this.need(params.id, from))) throw new RpcError(-32002, 'The task has ended');
    return super.cancelTask(params, from);
  }
  accept(message, from) {
    const known = [...this.tasks.values()].some((t) => t.owner === from.caller && t.contextId === message.contextId);
    if (message.contextId && !known) throw new RpcError(-32602, 'Unknown contextId');
    return super.accept(message, from);
  }
  answer(task, key) {
    const recent = (this.asked.get(task.id) ?? []).filter((time) => time > Date.now() - 1000);
    if (recent.length >= 12) throw new HttpError(429, { 'Retry-After': '1' });
    this.asked.set(task.id, [...recent, Date.now()]);
    return super.answer(task, key);
  }
}

export const designs = {
  'plain': Agent,
  'resumes-from-log': accounts(logged(resuming(Agent))),
  'undoes-in-cancel': UndoesInCancel,
  'drains-parallel-calls': draining(Parallel),
  'charges-fee': KeepsCompleted,
  'rotates-keys': holding(rotating(Agent, 4)),
  'speaks-0-3': Protocol03,
  'cleans-up-unasked': SelfCleaning,
};
