// A leader of Paxos Commit that keeps, for each manager, the acceptors behind each vote.
import { setTimeout as sleep } from 'node:timers/promises';
import { log, serve } from './wire.mjs';

class Leader {
  promises = new Map();
  stage = 'idle';

  constructor({ input, parties }) {
    this.ballot = input.ballot;
    this.quorum = input.quorum;
    this.parties = parties;
    this.instances = parties.manager.map((manager) => ({ manager, yes: new Set(), no: new Set() }));
    if (this.ballot === 0) this.stage = 'learning';
  }

  broadcast(role, event) {
    log(`${event.type} to every ${role}`);
    return this.parties[role].map((to) => ({ to, event })).reverse();
  }

  TAKE_OVER() {
    if (this.stage !== 'idle') return [];
    this.stage = 'asking';
    return this.broadcast('acceptor', { type: 'JOIN', ballot: this.ballot });
  }

  JOINED({ from, votes }) {
    if (this.stage !== 'asking') return [];
    this.promises.set(from, votes);
    if (this.promises.size < this.quorum) return [];
    const proposal = {};
    for (const { manager } of this.instances) {
      proposal[manager] = [...this.promises.values()].some((promise) => promise[manager] === true);
    }
    this.stage = 'learning';
    return this.broadcast('acceptor', { type: 'ACCEPT', ballot: this.ballot, votes: proposal });
  }

  ACCEPTED({ from, votes }) {
    if (this.stage !== 'learning') return [];
    for (const { manager, yes, no } of this.instances) {
      if (manager in votes) (votes[manager] ? yes : no).add(from);
    }
    if (this.instances.some(({ no }) => no.size >= this.quorum)) return this.decide('ABORT');
    if (this.instances.every(({ yes }) => yes.size >= this.quorum)) return this.decide('COMMIT');
    return [];
  }

  decide(type) {
    this.stage = 'done';
    return this.broadcast('manager', { type });
  }
}

let leader;
await serve('leader', async (method, params) => {
  if (method === 'party.start') leader = new Leader(params);
  const sends = params.event ? leader[params.event.type](params.event) : [];
  if (sends.length > 0) await sleep(2);
  return { sends, state: { value: leader.stage, context: { ballot: leader.ballot } } };
});
