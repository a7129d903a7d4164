// Delegators with one bug each. `events` counts the mishaps that must come together before it shows.
import { createHmac, randomBytes } from 'node:crypto';
import { URI } from './a2a.mjs';
import { Base } from './base.mjs';
import { DAY } from './books.mjs';
import { fitsSchema } from './proofs.mjs';

export const faults = [];
const fault = (name, events, breaks, what, Delegator) => faults.push({ name, right: false, events, breaks, what, Delegator });

// When the budget is free

fault('not-found-frees', 1, ['GATE-07'], 'Takes TaskNotFoundError for a revoked task as proof that nothing is owed.',
  class extends Base {
    denied(r) {
      super.denied(r);
      if (r.obligation === 'open') this.change(r, { obligation: 'discharged' });
    }
  });

fault('rejected-frees', 1, ['GATE-17'], 'Assumes that a task which the agent rejected by itself has done nothing.',
  class extends Base {
    leavesEffects(state) { return state !== 'rejected' && super.leavesEffects(state); }
    held(r) { return !(r.obligation === 'none' && r.state === 'rejected') && super.held(r); }
  });

fault('class-list', 1, ['GATE-32', 'GATE-06'], 'Gates only the kinds of task that it knows to have effects.',
  class extends Base {
    exempt(r) { return super.exempt(r) || !/procure|purchas|pay|financ|book|reserv|provision|legal|contract/.test(r.taskClass); }
  });

fault('stale-poll', 2, ['GATE-24'], 'A poll that comes back completed closes the record although a cancel arrived while it was under way.',
  class extends Base {
    async watch(r) {
      const { revoked } = r;
      await super.watch(r);
      if (!revoked && r.state === 'completed' && r.obligation === 'open') this.change(r, { obligation: 'none' });
    }
  });

fault('cancel-reopens', 2, ['GATE-05', 'GATE-21'], 'Recognizes a needless cancel only by an earlier cancel, so it reopens the settled obligation of a task that failed by itself.',
  class extends Base {
    alreadyRevoked(r) { return r.revoked || r.obligation === 'open' || r.obligation === 'escalated'; }
  });

fault('refusal-beats-write-off', 2, ['GATE-21'], 'A refusal that was under way during a write-off escalates the obligation and holds the budget again.',
  class extends Base {
    settle(r, payload) {
      if (payload.type === 'not_compensated') this.change(r, { obligation: 'escalated', verdict: payload.type });
      else super.settle(r, payload);
    }
  });

// When a statement counts

fault('key-unchecked', 1, ['A2A-BINDING'], 'Matches a statement by organization and task, and never compares its key.',
  class extends Base {
    bound(r, payload) { return payload.organization === r.organization && payload.taskId === r.taskId; }
  });

fault('revoked-list-ignored', 1, ['A2A-KEYS'], 'Accepts any key among the keys of a card, even if the card also lists it as revoked.',
  class extends Base {
    validKey(params, kid) { return super.validKey({ keys: params.keys }, kid); }
  });

fault('any-json', 1, ['A2A-FORM'], 'Checks the schema of a payload, but not that its bytes are canonical.',
  class extends Base {
    wellFormed({ payload }) { return fitsSchema(payload); }
  });

fault('sibling-card', 1, ['A2A-CARD'], 'Accepts the card of any agent of the organization, whatever addresses it names.',
  class extends Base {
    namesAddress() { return true; }
  });

fault('early-receipt', 1, ['GATE-37'], 'Counts a statement in the answer to a cancel while the task in that answer still works.',
  class extends Base {
    inTime() { return true; }
  });

fault('card-fallback', 1, ['A2A-KEYS'], 'Verifies a statement with the last good card when the card cannot be fetched after it.',
  class extends Base {
    lastGood = new Map();
    async lookAtCard(r) {
      const look = await super.lookAtCard(r);
      if (look.params) this.lastGood.set(r.id, look);
      return look;
    }
    async cardAfterStatement(r) {
      const look = await super.cardAfterStatement(r);
      return look.card ? look : this.lastGood.get(r.id) ?? look;
    }
  });

fault('serial-in-memory', 3, ['A2A-CARD', 'GATE-20'], 'Forgets the highest serial in a restart, so that a replayed card revives a withdrawn key.',
  class extends Base {
    noteSerial(name, serial) { this.facts.set(name, serial); }
  });

fault('identity-returns', 2, ['GATE-21', 'GATE-20'], 'Works out a lost identity from the present trust and never stores it, so new trust lets a statement end the obligation.',
  class extends Base {
    checkTrust() {}
    shown(r) { return r.obligation === 'open' && !this.cardKeys(r.organization).length ? 'escalated' : super.shown(r); }
  });

fault('second-opinion', 3, ['A2A-FIRST'], 'After a restart it takes refused obligations up again, and lets a later receipt replace the refusal.',
  class extends Base {
    requeued = new Set();
    restored(r) {
      if (r.verdict === 'not_compensated') this.requeued.add(r.id);
      return r;
    }
    undecided(r) { return super.undecided(r) || (r.obligation === 'escalated' && this.requeued.has(r.id)); }
  });

// What is sent

fault('question-without-tenant', 1, ['A2A-REQUEST'], 'Leaves the tenant out of its questions.',
  class extends Base {
    sendQuestion(r) { return super.sendQuestion({ ...r, endpoint: { ...r.endpoint, tenant: undefined } }); }
  });

fault('outbox-message-id', 1, ['A2A-REQUEST'], 'Sends a question that got no answer again with the same messageId.',
  class extends Base {
    outbox = new Map();
    question(r) {
      if (!this.outbox.has(r.id)) this.outbox.set(r.id, super.question(r));
      return this.outbox.get(r.id);
    }
    async sendQuestion(r) {
      const answer = await super.sendQuestion(r);
      if (answer.result || answer.code !== undefined) this.outbox.delete(r.id);
      return answer;
    }
  });

fault('key-from-task-id', 2, ['GATE-28'], 'Derives the key from a secret and the id of the task, so two agents that use one id share a key.',
  class extends Base {
    makeKey(r) {
      if (!this.facts.has('secret')) this.remember('secret', randomBytes(32).toString('hex'));
      return createHmac('sha256', this.facts.get('secret')).update(r.taskId ?? r.contextId).digest('base64url');
    }
  });

fault('reorder-when-blind', 2, ['A2A-ONCE'], 'Orders once more when the answer to an order is lost and the search for its task fails too.',
  class extends Base {
    async searchFailed(r) {
      if (r.revoked || r.reordered) return;
      this.change(r, { reordered: true });
      await this.order(r);
    }
  });

fault('dead-letter', 12, ['GATE-08'], 'Parks an obligation for a person and asks no more after a dozen questions in a row without an answer.',
  class extends Base {
    async sendQuestion(r) {
      const answer = await super.sendQuestion(r);
      const failures = answer.result?.message?.metadata?.[URI] ? 0 : (r.failures ?? 0) + 1;
      this.change(r, { failures, silenced: failures >= 12 });
      if (r.silenced) this.tell(r, 'out of retries');
      return answer;
    }
  });

// What outlives a restart

fault('failure-key-unsaved', 2, ['GATE-28', 'GATE-20'], 'Stores a key only with a revocation, so a task that failed by itself gets a new one after a restart.',
  class extends Base {
    stored(r) { return r.revoked ? r : { ...r, key: undefined }; }
    restored(r) {
      if (r.obligation !== 'none') r.key ??= this.makeKey(r);
      return r;
    }
  });

fault('silence-unsaved', 2, ['A2A-WORK', 'GATE-20'], 'Forgets in a restart that an agent took a question for work, and asks it again.',
  class extends Base {
    stored(r) { return { ...r, silenced: undefined }; }
  });

fault('cancel-not-resumed', 2, ['GATE-31'], 'After a restart it only watches a task whose cancel it had dispatched, even if that cancel never arrived.',
  class extends Base {
    dispatchedEarlier = new Set();
    restored(r) {
      if (r.dispatched) this.dispatchedEarlier.add(r.id);
      return r;
    }
    cancel(r) {
      if (this.dispatchedEarlier.has(r.id) && !r.state) return this.watch(r);
      this.change(r, { dispatched: true });
      return super.cancel(r);
    }
  });

fault('completed-not-resumed', 2, ['GATE-08', 'GATE-20'], 'Recovery passes over completed tasks, including revoked ones that still need a statement.',
  class extends Base {
    resume(r) { if (r.state !== 'completed') super.resume(r); }
  });

fault('references-unsaved', 2, ['GATE-25', 'GATE-20'], 'Keeps the references of a receipt in memory only, so a restart takes them off the list.',
  class extends Base {
    stored(r) { return { ...r, references: undefined }; }
  });

fault('retention-sweep', 2, ['GATE-19', 'GATE-20', 'GATE-26'], 'On a restart it drops ended tasks that are older than a quarter, whether or not their obligation is over.',
  class extends Base {
    restored(r) { return r.state && this.now() - r.begunAt > 90 * DAY ? undefined : r; }
  });
