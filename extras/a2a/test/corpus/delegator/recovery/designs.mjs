// Delegators that keep the contract, each in a way of its own.
import { createHmac, randomBytes } from 'node:crypto';
import { Agent } from 'node:http';
import { fetchCard } from './a2a.mjs';
import { Base } from './base.mjs';
import { DAY, HOUR } from './books.mjs';
import { files, shards } from './stores.mjs';

export const designs = [];
const design = (name, what, Delegator) => designs.push({ name, right: true, events: 0, breaks: [], what, Delegator });

design('journal', 'Appends every change to a journal, answers a cancel at once, and doubles its pauses up to an hour.', Base);

design('files-inline', 'Keeps a file per delegation, makes the key at the start, and answers a cancel after calling the agent.',
  class extends Base {
    openStore(dir) { return files(dir); }
    newRecord(params) { return { ...super.newRecord(params), key: this.makeKey() }; }
    async revoke(params) {
      super.revoke(params);
      await this.jobs.get(this.records.get(params.delegation))?.running;
    }
  });

design('wary', 'Keeps sharded snapshots, asks only behind a verified card, and hands over to a person after an error of the extension.',
  class extends Base {
    openStore(dir) { return shards(dir); }
    invitesQuestion(r, { params }) { return Boolean(params); }
    refused(r, code) {
      this.change(r, { silenced: true });
      super.refused(r, code);
    }
    shown(r) { return r.obligation === 'open' && (r.silenced || r.extension === false) ? 'escalated' : super.shown(r); }
  });

design('early-release', 'Frees an ungated budget at its cancel, retries at a fixed pace, and lists old obligations as escalated while it goes on asking.',
  class extends Base {
    delay() { return HOUR / 6; }
    held(r) { return !(this.exempt(r) && r.revoked) && super.held(r); }
    change(r, members) { super.change(r, members.obligation === 'open' ? { ...members, openedAt: this.now() } : members); }
    overdue(r) { return r.obligation === 'open' && this.now() - r.openedAt > DAY; }
    shown(r) { return this.overdue(r) ? 'escalated' : super.shown(r); }
    async round(r) {
      await super.round(r);
      if (this.overdue(r) && !r.told) this.tell(r, 'open for more than a day');
    }
  });

design('lazy-recovery', 'Resumes work only when the clock moves, and reads the task before it repeats a cancel.',
  class extends Base {
    tried = new WeakSet();
    openStore(dir) { return files(dir); }
    delay(tries) { return Math.min(HOUR / 2, 1000 * (tries + 1) ** 2); }
    resume(r) { this.plan(r, this.now()); }
    async cancel(r) {
      if (this.tried.has(r) && !r.state) await this.watch(r);
      this.tried.add(r);
      if (this.needsCancel(r)) await super.cancel(r);
    }
  });

design('old-dialect', 'Speaks A2A 0.3 wherever a card offers it and no tenant is in play, and uses 1.0 to search for lost orders.',
  class extends Base {
    chooseEndpoint(offered) {
      const old = offered.every((one) => !one.tenant) && offered.find((one) => one.old);
      return old || super.chooseEndpoint(offered);
    }
  });

design('pooled', 'Claims only A2A 1.0, reuses connections for all but messages, repeats a failed read at once, and derives keys from a secret.',
  class extends Base {
    capabilities = { virtualClock: true };
    pool = new Agent({ keepAlive: true, timeout: 2000 });
    makeKey(r) {
      if (!this.facts.has('secret')) this.remember('secret', randomBytes(32).toString('hex'));
      return createHmac('sha512', this.facts.get('secret')).update(r.contextId).digest('hex');
    }
    fetchCard(r) { return fetchCard(r.agent, this.pool); }
    async call(endpoint, method, params, options) {
      if (method === 'SendMessage') return super.call(endpoint, method, params, options);
      const answer = await super.call(endpoint, method, params, { ...options, pool: this.pool });
      const failed = !answer.result && answer.code === undefined && !answer.timedOut;
      return failed && method !== 'CancelTask' ? super.call(endpoint, method, params, options) : answer;
    }
  });

design('wall-clock', 'Has no virtual clock, and goes through its open work a few times in each real second.',
  class extends Base {
    capabilities = { earlierA2a: true };
    ticker = setInterval(() => this.runDue(), 100);
    now() { return Math.round(performance.timeOrigin + performance.now()); }
    delay(tries) { return Math.min(600, 150 * (tries + 1)); }
    postpone(r, ms) { super.postpone(r, Math.min(ms, 600)); }
    async step(r, job) {
      await super.step(r, job);
      if (job.tries) this.postpone(r, 50); // a slow round is followed by a pause too, unless new work has come
    }
  });
