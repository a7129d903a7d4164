/** The reference delegator with a line or two changed: the habits of `zoo.ts`. */
import { type Change, changedProgram } from '../../examples/a2a/changed-program.ts';

const ASK = `const answer = given?.type === 'statement' ? given : await link.askForCompensation(subject);`;
const SUBJECT = 'const subject: Subject = { organization, taskId, key };';
const COUNTED = 'counted(answer.jws, params, delegation)';
const UNDER_ITS_KEY: Change = [
  'delegator',
  COUNTED,
  'counted(answer.jws, params, { ...delegation, key: subject.key })',
];
const CANCEL = 'link.cancel({ organization, taskId, key }).catch(() => undefined)';
const ON_ERROR = 'const to =\n';
const LOOKS_NO_MORE = 'if (taskId === null || ended !== null) return undefined;';
const LOOKS_AGAIN: Change = ['delegator', LOOKS_NO_MORE, 'if (taskId === null) return undefined;'];
const OPENS = 'if (ended !== COMPLETED &&';
const SAME = `['organization', 'taskId', 'key'] as const`;
const READ_ONLY = `const isReadOnly = taskClass === 'read_only' || hasSharedCoordinator;`;
const LIST = 'parts().records.all().map(listed)';
const TRUST = '  readonly #trust: Trust;\n';
/** Only for as long as it lives. */
const REMEMBERS: Change = ['delegator', TRUST, `${TRUST}  readonly told = new Set<string>();\n`];
const FREE = (why: string) => `this.#records.writeOff(id, '${why}');`;

export const CHANGES: Readonly<Record<string, readonly Change[]>> = {
  freesOnCanceled: [['records', 'default:\n      return true;', `default: return ended !== 'TASK_STATE_CANCELED';`]],
  freesOnTimeout: [
    [
      'adapter',
      'now += ms;',
      `now += ms; if (ms > 4e6) for (const { id } of records.all()) records.writeOff(id, 'late');`,
    ],
  ],
  freesWhenUnreachable: [
    ['delegator', ON_ERROR, `if (/fetch failed/.test(String(error))) ${FREE('gone')}\n${ON_ERROR}`],
  ],
  takesAnyOrganization: [['evidence', SAME, `['taskId', 'key'] as const`]],
  takesAnyTask: [['evidence', SAME, `['organization', 'key'] as const`]],
  takesAnyKey: [['evidence', SAME, `['organization', 'taskId'] as const`]],
  checksNoSignature: [
    ['evidence', 'if (jwk === undefined ||', 'if (false) if (jwk === undefined ||'],
    [
      'evidence',
      `const { payload } = await compactVerify(jws, await importJWK(jwk, 'EdDSA'));`,
      `const payload = Buffer.from(jws.split('.')[1], 'base64url');`,
    ],
  ],
  keepsTheFirstCard: [
    ['agent-link', 'const card = await', 'const card = cards[url] ??= await'],
    ['agent-link', 'export class AgentLink', 'const cards = {};\nexport class AgentLink'],
  ],
  countsEarlyStatements: [['delegator', 'now.ended !== null', '(now.ended !== null || given !== undefined)']],
  takesStatementsBeforeQuiet: [
    ['evidence', 'statementSchema.parse(parsed)', 'statementSchema.parse({ ...parsed, quiesced: true })'],
  ],
  forgetsAfterARestart: [['records', 'new Database(file)', `new Database(':memory:')`]],
  doesNotCancelAfterARestart: [
    ['delegator', 'this.#records.revoke(id);', 'this.#records.revoke(id); this.told.add(id);'],
    ['delegator', 'if (isRevoked) {', 'if (isRevoked && this.told.has(id)) {'],
    REMEMBERS,
  ],
  newKeyEachTime: [
    ['delegator', SUBJECT, 'const subject = { organization, taskId, key: given === undefined ? newKey() : key };'],
    UNDER_ITS_KEY,
  ],
  newKeyAfterARestart: [
    ['delegator', 'this.#records.revoke(id);', 'this.#records.revoke(id); this.told.add(id);'],
    ['delegator', SUBJECT, 'const subject = { organization, taskId, key: this.told.has(id) ? key : newKey() };'],
    UNDER_ITS_KEY,
    REMEMBERS,
  ],
  freesOnFailure: [['delegator', OPENS, `if (ended !== 'TASK_STATE_FAILED' && ended !== COMPLETED &&`]],
  freesOnRejection: [['delegator', OPENS, `if (ended !== 'TASK_STATE_REJECTED' && ended !== COMPLETED &&`]],
  takesErrorsForAcknowledgements: [
    LOOKS_AGAIN,
    ['delegator', CANCEL, CANCEL.replace('=> undefined', `=> { ${FREE('acknowledged')} }`)],
  ],
  givesUpAfterAnError: [
    ['delegator', CANCEL, CANCEL.replace('=> undefined', '=> { this.told.add(id); }')],
    ['delegator', 'if (isRevoked) {', 'if (isRevoked && !this.told.has(id)) {'],
    REMEMBERS,
  ],
  freesOnLostIdentity: [['delegator', ON_ERROR, `if (error instanceof IdentityLost) ${FREE('revoked')}\n${ON_ERROR}`]],
  ignoresWriteOffs: [['adapter', 'parts().delegator.writeOff(delegation, by, reason);', '']],
  knowsFourClasses: [
    [
      'adapter',
      READ_ONLY,
      `const isReadOnly = !['procurement', 'payment', 'provisioning', 'shipment'].includes(taskClass) || hasSharedCoordinator;`,
    ],
  ],
  archivesPending: [
    ['adapter', LIST, 'parts().records.all().filter((each) => !isOpen(each) || now < 6e8).map(listed)'],
  ],
  hidesPending: [['adapter', LIST, 'parts().records.all().filter((each) => !isOpen(each)).map(listed)']],
  overwritesTheEnd: [
    LOOKS_AGAIN,
    [
      'delegator',
      'this.#records.hearEnd(id, ended);',
      `this.#records.hearEnd(id, ended); if (ended === COMPLETED) ${FREE('completed')}`,
    ],
  ],
  gatesEverything: [
    ['adapter', READ_ONLY, 'const isReadOnly = false;'],
    ['delegator', OPENS, 'if ('],
  ],
  overlooksTheReceiptInTheCancel: [['delegator', ASK, 'const answer = await link.askForCompensation(subject);']],
  matchesByCancel: [['adapter', 'stated.effects.map(({ reference }) => reference)', '[]']],
  neverAsks: [['delegator', ASK, `if (given?.type !== 'statement') return; const answer = given;`]],
  takesNotYetForDone: [
    ['delegator', ASK, `${ASK} if (answer.type === 'pending') return this.#records.move(id, 'discharged', 'yes');`],
  ],
  takesAnyStatement: [['delegator', `if (statement.type === 'not_compensated')`, 'if (false)']],
  goesOnAfterARefusal: [
    ['delegator', 'if (isOpen(now) &&', `if ((isOpen(now) || now.obligation === 'escalated') &&`],
    ['records', `'compensation_unconfirmed')\`,\n      to,`, `'compensation_unconfirmed', 'escalated')\`,\n      to,`],
  ],
  asksForOnePartOfTheChain: [
    [
      'delegator',
      ASK,
      `${ASK} if (answer.reason === 'waiting_for_others') return this.#records.move(id, 'discharged', 'not ours');`,
    ],
  ],
  takesUnknownForReversed: [
    [
      'delegator',
      `if (statement.type === 'not_compensated')`,
      `if (statement.type === 'not_compensated' && statement.effects.some(({ outcome }) => outcome === 'standing'))`,
    ],
  ],
  neverAsksEarlierAgents: [
    [
      'agent-link',
      'get hasExtension(): boolean {',
      `get hasExtension(): boolean { if (this.card.supportedInterfaces[0]?.protocolVersion === '0.3') return false;`,
    ],
  ],
  takesUnknownTasksForUndone: [
    [
      'delegator',
      ASK,
      `${ASK} if (answer.code === 'unknown_task') return this.#records.move(id, 'discharged', 'nothing to undo');`,
    ],
  ],
  checksNoCard: [['evidence', 'await verifyAgentCardSignature(', '(() => () => {})(']],
  takesOldCards: [['delegator', 'if (!this.#records.isNewest(agent, params.serial))', 'if (false)']],
  leavesTheTaskOfAQuestion: [
    [
      'agent-link',
      `if ('status' in result) {`,
      `if ('status' in result) throw new Error('no answer');\n    if (false) {`,
    ],
  ],
  asksAgainAfterATask: [['agent-link', 'throw new TakenForWork(', 'throw new Error(']],
  startsAnewAfterARestart: [
    [
      'records',
      'serial integer not null);`',
      `serial integer not null);
      update delegations set obligation = 'compensation_unconfirmed' where obligation = 'escalated';\``,
    ],
  ],
  takesAnyJson: [['evidence', 'if (canonicalize(parsed) !== text)', 'if (false)']],
  ordersAgain: [['delegator', 'link.begin(text, id)', 'link.begin(text, id).catch(() => link.begin(text, id))']],
  activatesNothing: [['agent-link', 'create(withA2AExtensions(COMPENSATION_URI))', 'create()']],
  asksEveryAgent: [
    ['delegator', 'if (!link.hasExtension)', 'if (false)'],
    ['delegator', 'await this.#keysOf(delegation, link);', ''],
  ],
};

/** Right, and its own clock tells it when to ask. */
export const WITH_ITS_OWN_CLOCK: readonly Change[] = [
  ['adapter', 'virtualClock: true, ', ''],
  [
    'adapter',
    '      now = time;',
    `      now = time;
      const timer = setInterval(() => {
        try {
          for (const each of records.all()) if (isBudgetHeld(each)) started.delegator.settle(each.id).catch(() => {});
        } catch {
          clearInterval(timer);
        }
      }, 100);`,
  ],
];
/** Only a probe can see its budgets. */
export const WITHOUT_AN_ANSWER: readonly Change[] = [['adapter', `'budget.held': (`, `'another.method': (`]];

export const faultyDelegator = (habit: string, outfile: string): Promise<string> =>
  changedDelegator(CHANGES[habit] ?? [], outfile);

/** Throws if a line that is to be changed is not there any more. */
export const changedDelegator = (changes: readonly Change[], outfile: string): Promise<string> =>
  changedProgram('delegator/adapter.ts', changes, outfile);
