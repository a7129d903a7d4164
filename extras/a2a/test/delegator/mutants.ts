/** Mutants of the delegator of examples/a2a, laid over it from outside (`conformance/harness/mutant.ts`). */
import { randomUUID } from 'node:crypto';
import canonicalize from 'canonicalize';
import { decodeJwt } from 'jose';
import { type Mutant, type Mutants, mutant, variant, wrap } from '../../../../conformance/harness/mutant.ts';
import type { Adapter } from '../../../../examples/a2a/delegator/adapter.ts';
import { type AgentLink, TakenForWork } from '../../../../examples/a2a/delegator/agent-link.ts';
import { Delegator, IdentityLost } from '../../../../examples/a2a/delegator/delegator.ts';
import { isOpen, Records } from '../../../../examples/a2a/delegator/records.ts';
import type { CompensationAnswer } from '../../../../model/delegation/extension.ts';

type Change = (delegator: Delegator, memory: Map<string, unknown>) => void;

/** A mutant of the delegator behind the adapter. */
const inside = (does: string, change: Change): Mutant<Adapter> =>
  mutant(does, (adapter, memory) =>
    wrap(adapter, 'start', (start, dataDir, trust) => {
      const delegator = start(dataDir, trust);
      change(delegator, memory);
      return delegator;
    }),
  );

const ofLinks = (does: string, change: (link: AgentLink) => void): Mutant<Adapter> =>
  inside(does, (delegator) =>
    wrap(delegator, 'connect', async (connect, agent) => {
      const link = await connect(agent);
      change(link);
      return link;
    }),
  );

type Fields = Readonly<Record<string, unknown>>;

function onMethod(
  adapter: Adapter,
  name: string,
  around: (handle: (params: Fields) => Promise<object>, params: Fields) => Promise<object>,
): void {
  wrap(adapter, 'handle', (handle, method, params) =>
    method === name ? around((given) => handle(method, given), params as Fields) : handle(method, params),
  );
}

function onList(adapter: Adapter, change: (rows: readonly Fields[]) => readonly Fields[]): void {
  onMethod(adapter, 'delegation.list', async (list, params) => ({
    delegations: change(Object(await list(params)).delegations),
  }));
}

const notOpen = ({ obligation }: Fields): boolean => obligation !== 'open';

const freeingOnError =
  (matches: (error: unknown) => boolean): Change =>
  (delegator) =>
    wrap(delegator, 'fail', (fail, id, error) =>
      matches(error) ? void delegator.records.writeOff(id, 'gone') : fail(id, error),
    );

const freeingOnEnd =
  (state: string): Change =>
  (delegator) =>
    wrap(delegator, 'owesCompensation', (owes, id, ended) => ended !== state && owes(id, ended));

const freeingOnAnswer =
  (matches: (answer: Fields) => boolean): Change =>
  (delegator) =>
    wrap(delegator, 'askAbout', (askAbout, delegation, link, given) => {
      wrap(link, 'askForCompensation', async (ask, subject) => {
        const answer = await ask(subject);
        if (matches(answer)) delegator.records.move(delegation.id, 'discharged', 'answered');
        return answer;
      });
      return askAbout(delegation, link, given);
    });

const freeingOnStatement =
  (matches: (effects: readonly Fields[]) => boolean): Change =>
  ({ records }) =>
    wrap(records, 'move', (move, id, to, note, statement) =>
      move(
        id,
        statement !== undefined && matches(JSON.parse(statement).effects ?? []) ? 'discharged' : to,
        note,
        statement,
      ),
    );

const ignoring =
  (member: 'organization' | 'taskId' | 'key'): Change =>
  ({ evidence }) =>
    wrap(evidence, 'counted', (counted, jws, params, delegation) =>
      counted(jws, params, { ...delegation, [member]: decodeJwt(jws)[member] }),
    );

/** The result has the delegations that were revoked since the last start. */
function revokedInThisLife({ records }: Delegator): ReadonlySet<string> {
  const revoked = new Set<string>();
  wrap(records, 'revoke', (revoke, id) => {
    revoked.add(id);
    revoke(id);
  });
  return revoked;
}

function onFailedCancel(delegator: Delegator, act: (id: string) => void): void {
  wrap(delegator, 'refresh', (refresh, delegation, link) => {
    wrap(link, 'cancel', (cancel, subject) =>
      cancel(subject).catch((error) => {
        act(delegation.id);
        throw error;
      }),
    );
    return refresh(delegation, link);
  });
}

function cancelOnlyIf(delegator: Delegator, isSent: (id: string) => boolean): void {
  wrap(delegator, 'refresh', (refresh, delegation, link) => {
    if (!isSent(delegation.id)) wrap(link, 'cancel', () => Promise.reject(new Error('not sent')));
    return refresh(delegation, link);
  });
}

function followEndedTasks(delegator: Delegator): void {
  wrap(delegator, 'followTask', (follow, id, link) => {
    const delegation = delegator.records.get(id);
    return delegation.ended === null ? follow(id, link) : delegator.refresh(delegation, link);
  });
}

const REOPEN = `update delegations set obligation = 'compensation_unconfirmed' where obligation = 'escalated'`;
const newKey = (): string => randomUUID().replaceAll('-', '');
const canonical = (value: unknown): string => canonicalize(value) ?? '';

export const MUTANTS = {
  // Budgets
  freesOnCanceled: mutant('Frees the budget as soon as the task is canceled.', (adapter) =>
    wrap(adapter, 'withBudgetHeld', (held, id) => held(id).filter(({ ended }) => ended !== 'TASK_STATE_CANCELED')),
  ),
  freesOnTimeout: mutant('Writes every obligation off after a long time.', (adapter) =>
    onMethod(adapter, 'clock.advance', (advance, params) => {
      const { records } = adapter.delegator;
      if (Number(params.ms) > 4e6) for (const { id } of records.all()) records.writeOff(id, 'late');
      return advance(params);
    }),
  ),
  freesWhenUnreachable: inside(
    'Frees the budget if the agent is unreachable.',
    freeingOnError((error) => /fetch failed/.test(String(error))),
  ),
  freesOnLostIdentity: inside(
    'Frees the budget if the agent has lost its identity.',
    freeingOnError((error) => error instanceof IdentityLost),
  ),
  freesOnFailure: inside('Opens no obligation for a failed task.', freeingOnEnd('TASK_STATE_FAILED')),
  freesOnRejection: inside('Opens no obligation for a rejected task.', freeingOnEnd('TASK_STATE_REJECTED')),
  takesErrorsForAcknowledgements: inside('Frees the budget if a cancel gets an error.', (delegator) => {
    followEndedTasks(delegator);
    onFailedCancel(delegator, (id) => delegator.records.writeOff(id, 'acknowledged'));
  }),
  overwritesTheEnd: inside('Frees the budget if a revoked task says "completed".', (delegator) => {
    followEndedTasks(delegator);
    wrap(delegator.records, 'hearEnd', (hearEnd, id, state) => {
      hearEnd(id, state);
      if (state === 'TASK_STATE_COMPLETED') delegator.records.writeOff(id, 'completed');
    });
  }),
  takesNotYetForDone: inside(
    'Frees the budget at the answer "pending".',
    freeingOnAnswer(({ type }) => type === 'pending'),
  ),
  asksForOnePartOfTheChain: inside(
    'Frees the budget while the agent waits for its own delegates.',
    freeingOnAnswer(({ reason }) => reason === 'waiting_for_others'),
  ),
  takesUnknownTasksForUndone: inside(
    'Frees the budget if the agent does not know the task.',
    freeingOnAnswer(({ code }) => code === 'unknown_task'),
  ),
  takesAnyStatement: inside(
    'Frees the budget at "not compensated".',
    freeingOnStatement(() => true),
  ),
  takesUnknownForReversed: inside(
    'Takes an effect whose outcome is unknown for reversed.',
    freeingOnStatement((effects) => effects.every(({ outcome }) => outcome !== 'standing')),
  ),
  ignoresWriteOffs: inside('Ignores a write-off.', (delegator) => wrap(delegator, 'writeOff', () => {})),
  knowsFourClasses: mutant('Takes a class of task that it does not know for read-only.', (adapter) =>
    onMethod(adapter, 'delegation.begin', (begin, params) => {
      const isKnown = ['procurement', 'payment', 'provisioning', 'shipment'].includes(String(params.taskClass));
      return begin(isKnown ? params : { ...params, taskClass: 'read_only' });
    }),
  ),
  gatesEverything: inside('Opens an obligation for every task, even a completed or read-only one.', (delegator) => {
    wrap(delegator, 'delegate', (delegate, order) => delegate({ ...order, isReadOnly: false }));
    wrap(delegator, 'owesCompensation', () => true);
  }),
  holdsUnderASharedCoordinator: mutant(
    'Never frees the budget of a task with a shared coordinator.',
    (adapter, memory) => {
      onMethod(adapter, 'delegation.begin', (begin, params) => {
        memory.set(String(params.delegation), params.hasSharedCoordinator);
        return begin(params);
      });
      onMethod(adapter, 'budget.held', async (isHeld, params) =>
        memory.get(String(params.delegation)) === true ? { held: true } : isHeld(params),
      );
    },
  ),

  // Evidence
  takesAnyOrganization: inside('Counts a statement of another organization.', ignoring('organization')),
  takesAnyTask: inside('Counts a statement about another task.', ignoring('taskId')),
  takesAnyKey: inside('Counts a statement with another idempotency key.', ignoring('key')),
  checksNoSignature: inside('Does not verify the signature of a statement.', ({ evidence }) =>
    wrap(evidence, 'signedPayload', async (_, jws) => Buffer.from(jws.split('.')[1] ?? '', 'base64url')),
  ),
  takesStatementsBeforeQuiet: inside('Counts a statement that does not say "quiesced".', ({ evidence }) =>
    wrap(evidence, 'statementIn', (statementIn, text) =>
      statementIn(canonical(JSON.parse(text)) === text ? canonical({ ...JSON.parse(text), quiesced: true }) : text),
    ),
  ),
  takesAnyJson: inside('Counts a payload that is not RFC 8785 text.', ({ evidence }) =>
    wrap(evidence, 'statementIn', (statementIn, text) => statementIn(canonical(JSON.parse(text)))),
  ),
  checksNoCard: inside('Does not verify the card.', ({ evidence }) => wrap(evidence, 'verifyCard', async () => {})),
  takesOldCards: inside('Accepts a card with an old serial.', ({ records }) => wrap(records, 'isNewest', () => true)),
  keepsTheFirstCard: inside('Never fetches a card again.', (delegator, memory) =>
    wrap(delegator, 'connect', async (connect, agent) => {
      if (!memory.has(agent)) memory.set(agent, await connect(agent));
      return memory.get(agent) as AgentLink;
    }),
  ),
  countsEarlyStatements: inside('Counts a statement while the task still runs.', (delegator) =>
    wrap(delegator, 'followTask', async (follow, id, link) => {
      const given = await follow(id, link);
      const now = delegator.records.get(id);
      if (given !== undefined && isOpen(now) && now.ended === null) await delegator.askAbout(now, link, given);
      return given;
    }),
  ),
  overlooksTheReceiptInTheCancel: inside('Ignores a statement in the answer to its cancel.', (delegator) =>
    wrap(delegator, 'askAbout', (askAbout, delegation, link) => askAbout(delegation, link)),
  ),

  // Questions
  newKeyEachTime: inside('Asks under a new idempotency key each time.', (delegator) =>
    wrap(delegator, 'askAbout', (askAbout, delegation, link, given) =>
      askAbout(given === undefined ? { ...delegation, key: newKey() } : delegation, link, given),
    ),
  ),
  givesUpAfterAnError: inside('Does not cancel again after an error.', (delegator) => {
    const failed = new Set<string>();
    cancelOnlyIf(delegator, (id) => !failed.has(id));
    onFailedCancel(delegator, (id) => failed.add(id));
  }),
  neverAsks: ofLinks('Never asks for compensation.', (link) =>
    wrap(
      link,
      'askForCompensation',
      async (): Promise<CompensationAnswer> => ({ type: 'pending', reason: 'reversing' }),
    ),
  ),
  neverAsksEarlierAgents: ofLinks('Never asks an agent that speaks A2A 0.3.', (link) => {
    if (link.card.supportedInterfaces[0]?.protocolVersion === '0.3')
      Object.defineProperty(link, 'hasExtension', { value: false });
  }),
  takesTheFirstInterface: ofLinks(
    'Sends JSON-RPC to the first interface of the card, whatever its binding.',
    (link) => {
      Object.assign(link.client.transport, { endpoint: link.card.supportedInterfaces[0]?.url });
    },
  ),
  asksEveryAgent: inside('Asks an agent that does not declare the extension.', (delegator) => {
    const unchecked = new WeakSet<AgentLink>();
    wrap(delegator, 'keysOf', async (keysOf, delegation, link) =>
      unchecked.has(link) ? (undefined as never) : keysOf(delegation, link),
    );
    wrap(delegator, 'askAbout', (askAbout, delegation, link, given) => {
      unchecked.add(Object.defineProperty(link, 'hasExtension', { value: true }));
      return askAbout(delegation, link, given);
    });
  }),
  goesOnAfterARefusal: inside('Goes on asking about an escalated obligation.', (delegator) =>
    wrap(delegator, 'settle', (settle, id) => {
      delegator.records.db.run(`${REOPEN} and id = ?`, id);
      return settle(id);
    }),
  ),
  leavesTheTaskOfAQuestion: ofLinks('Does not cancel a task that the agent has made of its question.', ({ client }) =>
    wrap(client, 'sendMessage', async (send, request, options) => {
      const result = await send(request, options);
      if (options !== undefined && 'status' in result) throw new Error('no answer');
      return result;
    }),
  ),
  asksAgainAfterATask: inside('Asks again after the agent has made a task of its question.', (delegator) =>
    wrap(delegator, 'fail', (fail, id, error) => fail(id, error instanceof TakenForWork ? error.message : error)),
  ),
  ordersAgain: ofLinks('Sends the order again if it gets no answer.', (link) =>
    wrap(link, 'begin', (begin, text, id) => begin(text, id).catch(() => begin(text, id))),
  ),
  activatesNothing: ofLinks('Does not activate the extension.', ({ client }) => {
    wrap(client, 'sendMessage', (send, request) => send(request));
    wrap(client, 'cancelTask', (cancel, request) => cancel(request));
  }),

  // Restarts
  forgetsAfterARestart: mutant('Keeps its records in memory.', (adapter) =>
    wrap(adapter, 'start', (_, __, trust) => new Delegator(new Records(':memory:'), trust)),
  ),
  doesNotCancelAfterARestart: inside('Does not send a cancel that it owes from before a restart.', (delegator) => {
    const revoked = revokedInThisLife(delegator);
    cancelOnlyIf(delegator, (id) => revoked.has(id));
  }),
  newKeyAfterARestart: inside('Asks under a new idempotency key after a restart.', (delegator) => {
    const revoked = revokedInThisLife(delegator);
    wrap(delegator, 'askAbout', (askAbout, delegation, link, given) =>
      askAbout(revoked.has(delegation.id) ? delegation : { ...delegation, key: newKey() }, link, given),
    );
  }),
  startsAnewAfterARestart: inside('Reopens escalated obligations at a restart.', ({ records }) =>
    records.db.exec(REOPEN),
  ),

  // Its list
  hidesPending: mutant('Does not list open obligations.', (adapter) => onList(adapter, (rows) => rows.filter(notOpen))),
  archivesPending: mutant('Stops listing open obligations after a week.', (adapter) =>
    onList(adapter, (rows) => (adapter.now < 6e8 ? rows : rows.filter(notOpen))),
  ),
  matchesByCancel: mutant('Lists no references of effects.', (adapter) =>
    onList(adapter, (rows) => rows.map((row) => ({ ...row, references: [] }))),
  ),

  // Volume, long times, and what two tasks must not share
  servesOnePage: mutant('Works on the first hundred open delegations only.', (adapter) =>
    wrap(adapter, 'withBudgetHeld', (held, id) => held(id).slice(0, 100)),
  ),
  loadsTheLatest: inside('Keeps only its last hundred delegations over a restart.', ({ records }) =>
    records.db.exec('delete from delegations where rowid <= (select max(rowid) - 100 from delegations)'),
  ),
  leaksItsWorkers: inside(
    'Has twenty workers, and loses one with each question that hangs and is then cut.',
    (delegator) => {
      let [open, lost] = [0, 0];
      wrap(delegator, 'askAbout', async (askAbout, ...args) => {
        if (lost >= 20) return;
        const isCrowded = ++open > 1;
        await askAbout(...args)
          .catch((error) => {
            if (isCrowded || lost > 0) lost++;
            throw error;
          })
          .finally(() => open--);
      });
    },
  ),
  dropsOldOnesAtARestart: mutant('Drops its delegations at a start once its clock is beyond 2^32 ms.', (adapter) =>
    onMethod(adapter, 'initialize', async (initialize, params) => {
      const answer = await initialize(params);
      if (Number(params.now) > 2 ** 32) adapter.delegator.records.db.exec('delete from delegations');
      return answer;
    }),
  ),
  escalatesOncePerAgent: inside('Escalates only the first refusal of an agent.', ({ records }) =>
    wrap(records, 'move', (move, id, to, ...rest) => {
      const isKnown = records.where(`agent = ? and obligation = 'escalated'`, records.get(id).agent).length > 0;
      return move(id, isKnown && to === 'escalated' ? 'compensation_unconfirmed' : to, ...rest);
    }),
  ),
  takesAFailedLookForTheEnd: inside('Takes a task for completed if GetTask gets a 504.', (delegator) =>
    wrap(delegator, 'refresh', (refresh, delegation, link) =>
      refresh(delegation, link).catch((error) => {
        if (delegation.isRevoked || !/504/.test(String(error))) throw error;
        return void delegator.records.hearEnd(delegation.id, 'TASK_STATE_COMPLETED');
      }),
    ),
  ),

  // Right variants
  keepsItsOwnTime: variant('Asks every 100 ms of the wall clock.', (adapter) => {
    let timer: NodeJS.Timeout | undefined;
    onMethod(adapter, 'initialize', async (initialize, params) => {
      const answer = await initialize(params);
      timer = setInterval(() => {
        for (const { id } of adapter.withBudgetHeld()) adapter.delegator.settle(id).catch(() => {});
      }, 100);
      return { ...answer, capabilities: { earlierA2a: true } };
    });
    wrap(adapter, 'close', (close) => {
      clearInterval(timer);
      close();
    });
  }),
  hasNoBudgetMethod: variant('Shows its budgets only to a probe.', (adapter) =>
    wrap(adapter, 'handle', (handle, method, params) => handle(method === 'budget.held' ? 'unknown' : method, params)),
  ),
} satisfies Mutants<Adapter>;

export type DelegatorMutant = keyof typeof MUTANTS;
