// The right base: all that it says to an agent, in steps that a design or a fault can replace.
import { NOT_CANCELABLE, TASK_NOT_FOUND, URI, call, endpoints, fetchCard, finalState, isTask, message } from './a2a.mjs';
import { Books } from './books.mjs';
import { declaration, fitsSchema, isCanonical, listOf, openJws, signedByOneOf, verifies } from './proofs.mjs';

const ERRORS = ['malformed', 'other_organization', 'unknown_task'];
const CARD_TRIES = 3;
const MAX_PAGES = 100;

export class Base extends Books {
  // What is left to do

  ended(r) { return Boolean(r.state || r.gone); }
  undecided(r) { return r.obligation === 'open'; }
  needsWatch(r) { return !r.state && !r.revoked && r.obligation === 'none'; }
  needsQuestion(r) { return this.undecided(r) && this.ended(r) && !r.silenced; }

  needsCancel(r) {
    if (!r.revoked) return false;
    return r.state ? !r.cancelHeard && r.obligation === 'open' : !r.gone || r.obligation === 'open';
  }

  hasWork(r) {
    if (!r.sent) return !r.revoked;
    if (!r.taskId) return !r.state && !r.searchOver;
    return Boolean(r.stray) || this.needsCancel(r) || this.needsWatch(r) || this.needsQuestion(r);
  }

  async round(r) {
    const placing = !r.sent;
    if (placing) await this.place(r);
    if (r.sent && !r.taskId && !r.state) await this.find(r);
    if (!r.taskId) return;
    if (this.needsCancel(r)) await this.cancel(r);
    else if (this.needsWatch(r) && !placing) await this.watch(r);
    if (this.needsQuestion(r)) await this.ask(r);
    if (r.stray) await this.cancelStray(r);
  }

  call(endpoint, method, params, options) { return call(endpoint, method, params, options); }
  fetchCard(r) { return fetchCard(r.agent); }

  // The order and its task

  chooseEndpoint(offered) { return offered.find((one) => !one.old) ?? offered[0]; }

  async place(r) {
    let chosen;
    for (let tries = 0; tries < CARD_TRIES; tries++) {
      const card = await this.fetchCard(r);
      const endpoint = card && this.chooseEndpoint(endpoints(card));
      if (!endpoint) continue;
      chosen = { endpoint, search: endpoints(card).find((one) => !one.old), extension: Boolean(declaration(card)) };
      if (!chosen.extension || this.checkCard({ ...r, endpoint }, card)) break;
    }
    if (!chosen) return;
    this.change(r, { ...chosen, sent: true });
    await this.order(r);
  }

  async order(r) {
    const { result } = await this.call(r.endpoint, 'SendMessage', {
      message: message(r.endpoint, r.text, { contextId: r.contextId }),
      configuration: r.endpoint.old ? { blocking: false } : { returnImmediately: true },
    });
    if (isTask(result?.task)) this.observe(r, result.task);
    else if (result?.message && !r.extension) this.change(r, { state: 'completed' });
  }

  async find(r) {
    let pageToken;
    for (let page = 0; r.search && page < MAX_PAGES; page++) {
      const { result, code } = await this.call(r.search, 'ListTasks', { contextId: r.contextId, pageToken });
      if (!result && code === undefined) return this.searchFailed(r);
      const task = listOf(result?.tasks).find((one) => isTask(one) && one.contextId === r.contextId);
      if (task) return this.observe(r, task);
      pageToken = result?.nextPageToken;
      if (!pageToken) break;
    }
    this.change(r, { missing: true, searchOver: !r.search || r.obligation === 'written_off' });
    this.tell(r, 'the order has no known task');
  }

  /** The next round looks again. */
  searchFailed() {}

  leavesEffects(state) { return state !== 'completed'; }

  /** Takes in a task that an answer has brought, and says whether it was the task of this record. */
  observe(r, task) {
    if (!isTask(task) || (r.taskId && task.id !== r.taskId)) return false;
    const state = r.state ?? finalState(task);
    const members = { taskId: task.id, state, missing: false, gone: false };
    if (state && this.leavesEffects(state) && r.obligation === 'none' && !this.exempt(r)) {
      Object.assign(members, { obligation: 'open', key: r.key ?? this.makeKey({ ...r, ...members }) });
    }
    this.change(r, members);
    this.checkTrust(r);
    return true;
  }

  async watch(r) {
    const { result, code } = await this.call(r.endpoint, 'GetTask', { id: r.taskId });
    if (code === TASK_NOT_FOUND) this.denied(r);
    else this.observe(r, result);
  }

  denied(r) {
    if (r.revoked) return this.change(r, { gone: true });
    this.change(r, { missing: true });
    this.tell(r, 'the agent does not know the task');
  }

  // Cancels

  data(r, type) { return { [URI]: { type, organization: r.organization, taskId: r.taskId, key: r.key } }; }

  sendCancel(r, id) {
    const extension = r.extension && id === r.taskId;
    return this.call(r.endpoint, 'CancelTask', { id, metadata: extension ? this.data(r, 'revoke') : undefined }, { extension });
  }

  async cancel(r) {
    if (!r.extension) await this.lookAtCard(r); // it may have gained the extension since the order
    const { result, code, timedOut } = await this.sendCancel(r, r.taskId);
    const returned = this.observe(r, result);
    if (code === TASK_NOT_FOUND) this.denied(r);
    if (returned || code === TASK_NOT_FOUND || code === NOT_CANCELABLE) this.change(r, { cancelHeard: true });
    if (returned) await this.consider(r, result.metadata?.[URI]);
    else if (code !== TASK_NOT_FOUND && !timedOut && !r.state) await this.watch(r);
  }

  async cancelStray(r) {
    const { result, code } = await this.sendCancel(r, r.stray);
    if (finalState(result) || code === TASK_NOT_FOUND || code === NOT_CANCELABLE) this.change(r, { stray: undefined });
  }

  // Cards

  namesAddress(r, card) { return listOf(card.supportedInterfaces).some((one) => one?.url === r.endpoint.url); }
  serialName(r) { return JSON.stringify(['serial', r.agent, r.organization]); }
  noteSerial(name, serial) { this.remember(name, serial); }

  /** The parameters of the extension, if the card is genuine, current and of this agent. */
  checkCard(r, card) {
    const params = declaration(card)?.params;
    if (!params || params.organization !== r.organization || !this.namesAddress(r, card)) return undefined;
    if (!Number.isSafeInteger(params.serial) || !signedByOneOf(card, this.cardKeys(r.organization))) return undefined;
    const seen = this.facts.get(this.serialName(r)) ?? 0;
    if (params.serial < Math.max(seen, 1)) return undefined;
    if (params.serial > seen) this.noteSerial(this.serialName(r), params.serial);
    if (params.identityLost === true) {
      for (const other of this.records.values()) {
        const sameAgent = other.agent === r.agent && other.organization === r.organization;
        if (sameAgent && other.endpoint && this.namesAddress(other, card)) this.escalate(other, 'identity lost');
      }
    }
    return params;
  }

  async lookAtCard(r) {
    const card = await this.fetchCard(r);
    const params = card && this.checkCard(r, card);
    if (params) this.change(r, { extension: true });
    else if (card && !declaration(card) && r.obligation === 'open') this.tell(r, 'the agent lacks the extension');
    return { card, params };
  }

  // Questions and statements

  invitesQuestion(r, { card }) { return r.extension && Boolean(declaration(card)); }

  question(r) {
    const members = { extensions: [URI], referenceTaskIds: [r.taskId], metadata: this.data(r, 'compensate') };
    return message(r.endpoint, 'No work is requested; see the metadata.', members);
  }

  sendQuestion(r) { return this.call(r.endpoint, 'SendMessage', { message: this.question(r) }, { extension: true }); }
  refused(r, code) { this.tell(r, `the agent answers ${code}`); }

  async ask(r) {
    const look = await this.lookAtCard(r);
    if (!this.invitesQuestion(r, look) || !this.needsQuestion(r)) return;
    const { result } = await this.sendQuestion(r);
    if (isTask(result?.task)) {
      this.change(r, { silenced: true, stray: result.task.id });
      return this.tell(r, 'the agent took a question for work');
    }
    const answer = result?.message?.metadata?.[URI];
    if (answer?.type === 'error' && ERRORS.includes(answer.code)) this.refused(r, answer.code);
    if (answer?.type === 'pending' && Number.isInteger(answer.retryAfterMs)) this.postpone(r, answer.retryAfterMs);
    await this.consider(r, answer);
  }

  inTime(r) { return this.ended(r); }
  wellFormed({ payload, bytes }) { return fitsSchema(payload) && isCanonical(payload, bytes); }
  bound(r, payload) { return ['organization', 'taskId', 'key'].every((name) => payload[name] === r[name]); }
  cardAfterStatement(r) { return this.lookAtCard(r); }

  validKey(params, kid) {
    if (listOf(params.revoked).includes(kid)) return undefined;
    return listOf(params.keys).find((key) => key?.kid === kid && key.kty === 'OKP' && key.crv === 'Ed25519');
  }

  async consider(r, answer) {
    if (answer?.type !== 'statement' || r.obligation === 'none' || !r.extension || !this.inTime(r)) return;
    const jws = openJws(answer.jws);
    if (!jws || !this.wellFormed(jws) || !this.bound(r, jws.payload)) return;
    const { params } = await this.cardAfterStatement(r);
    const key = params && params.identityLost !== true && this.validKey(params, jws.kid);
    if (key && verifies(key, 'EdDSA', jws.input, jws.signature)) this.settle(r, jws.payload);
  }

  settle(r, { type, effects }) {
    if (!this.undecided(r)) return;
    if (type === 'not_compensated') {
      this.change(r, { obligation: 'escalated', verdict: type });
      return this.tell(r, 'an effect stays');
    }
    this.change(r, { obligation: 'discharged', verdict: type, references: effects?.map((one) => one.reference) });
  }
}
