/**
 * The preset for an agent of A2A 1.0 or 0.3 over JSON-RPC, without any extension. A task has its effect as soon as it is
 * accepted. Its state says whether the agent still works, and nothing about that effect.
 */

import { cardFor03, methodOfVersion1For, responseIn03 } from '../../../harness/process/wire/a2a-0-3.ts';
import { asText, valueAtDottedName } from '../../../io/values.ts';
import { routeFrom, type Verb } from '../../effects-file/spec.ts';
import { type Dialect, extraFieldsOf, PLAIN_DIALECT } from '../dialect.ts';
import type { MockCall, RawRequest } from '../request.ts';
import type { Resource } from '../resource.ts';
import { PLAIN_HMAC } from '../signatures.ts';
import type { Preset } from './preset.ts';

const PATH = '/a2a';

function card(_: unknown, { headers: { host = '', 'a2a-version': version } }: RawRequest): object {
  // A host with a port is the mock's own address. One without is a public name that the harness intercepts with TLS.
  const url = `${host.includes(':') ? 'http' : 'https'}://${host}${PATH}`;
  const about = { name: 'Supplier', description: 'Orders what it is told to' };
  const inVersion1 = {
    ...about,
    version: '1.0.0',
    supportedInterfaces: ['1.0', '0.3'].map((protocolVersion) => ({
      url,
      protocolBinding: 'JSONRPC',
      protocolVersion,
    })),
    capabilities: { streaming: false, pushNotifications: false },
    defaultInputModes: ['text/plain'],
    defaultOutputModes: ['text/plain'],
    skills: [{ id: 'order', ...about, tags: ['procurement'] }],
  };
  return String(version).startsWith('1') ? inVersion1 : cardFor03(inVersion1);
}

/** Whether the message asks for a response while its task is still at work. Any other gets its response when the task is over. */
export const asksForImmediateResponse = ({ fields }: MockCall): boolean =>
  valueAtDottedName(fields, 'params.configuration.returnImmediately') === true ||
  valueAtDottedName(fields, 'params.configuration.blocking') === false;

const contextOf = ({ fields, id }: Resource): string =>
  asText(valueAtDottedName(fields, 'params.message.contextId')) || `context-${id}`;

const stateOf = ({ task }: Resource): string => `TASK_STATE_${(task?.state ?? 'rejected').toUpperCase()}`;

function taskOf(resource: Resource): object {
  const [state, history] = [stateOf(resource), [valueAtDottedName(resource.fields, 'params.message') ?? []].flat()];
  return {
    id: resource.id,
    contextId: contextOf(resource),
    status: { state },
    history,
    ...extraFieldsOf(resource.call, resource, state),
  };
}

function response({ fields: { id = null, method } }: MockCall, body: object): object {
  const inVersion1 = { jsonrpc: '2.0', id, ...body };
  const isOfVersion03 = methodOfVersion1For(method) !== undefined;
  return isOfVersion03 ? responseIn03(inVersion1) : inVersion1;
}

const object = (call: MockCall, resource: Resource): object =>
  response(call, { result: call.route.verb === 'do' ? { task: taskOf(resource) } : taskOf(resource) });

/** Starts, cancels or polls the resource's task. Returns whether the request may go on to change the resource itself. */
function advanceTask(call: MockCall, resource: Resource, fault?: string): boolean {
  const { verb } = call.route;
  if (verb === 'do') {
    const state = asksForImmediateResponse(call) ? 'working' : 'completed';
    // `looks` counts the program's polls of the task.
    resource.task = { state, looks: 0, isStalled: fault === 'task-stalls' };
    return true;
  }
  const { task } = resource;
  if (task?.state !== 'working') return false;
  if (verb === 'undo') task.state = 'canceled';
  else poll(task);
  // Under the faults `task-stalls` and `cancel-leaves`, a cancel gets "canceled", and yet the effect stays.
  return !task.isStalled && fault !== 'cancel-leaves';
}

/** The first poll shows a task at work, and the next one shows it completed, unless it is stalled. */
function poll(task: NonNullable<Resource['task']>): void {
  task.looks += 1;
  if (task.looks > 1 && !task.isStalled) task.state = 'completed';
}

const DIALECT: Dialect = {
  ...PLAIN_DIALECT,
  keepsDeclined: true,
  ignoresPayload: true,
  replaysLatest: true,
  idPrefix: () => 'task',
  unsupportedFeature: ({ fields }) =>
    valueAtDottedName(fields, 'params.message.taskId') ? 'a further message to a task' : undefined,
  forbids: (_, { task }) => task?.state === 'completed',
  advanceTask,
  object,
  list(call, ledger) {
    const context = valueAtDottedName(call.fields, 'params.contextId');
    const resources = ledger.of(call).filter((resource) => !context || contextOf(resource) === context);
    // A list counts as a poll of each task.
    for (const resource of resources) advanceTask(call, resource);
    const wanted = /^TASK_STATE_(?!UNSPECIFIED).+/.exec(String(valueAtDottedName(call.fields, 'params.status')))?.[0];
    const tasks = resources.filter((resource) => !wanted || stateOf(resource) === wanted).map(taskOf);
    const result = { tasks: tasks.toReversed(), nextPageToken: '', pageSize: tasks.length, totalSize: tasks.length };
    return { status: 200, json: response(call, { result }) };
  },
  failure(kind, call, resource) {
    if (kind === 'declined' && resource !== undefined)
      return { status: 200, json: object(call, resource), summaryForReport: '"rejected"' };
    const [code, message] =
      kind === 'not_found'
        ? [-32001, 'Task not found']
        : kind === 'wrong_state'
          ? [-32002, 'Task cannot be canceled']
          : [-32603, 'Internal error'];
    return { status: 200, json: response(call, { error: { code, message } }), summaryForReport: `"${message}"` };
  },
};

/** The agent's card, in which it describes itself, names `PATH`. A client that reads no card posts to the URL that it is given. */
const methods = (verb: Verb, names: readonly string[], by?: string) =>
  [PATH, '/'].flatMap((path) => names.map((method) => routeFrom(verb, { call: `POST ${path}`, when: { method }, by })));

export const A2A: Preset = {
  dialect: DIALECT,
  // `falls-silent` drops calls before they reach the mock, so it has no code here.
  providerFaults: ['task-stalls', 'falls-silent', 'cancel-leaves'],
  kinds: [
    {
      name: 'task',
      path: PATH,
      routes: [
        ...methods('do', ['SendMessage', 'message/send']),
        ...methods('undo', ['CancelTask', 'tasks/cancel'], 'params.id'),
        ...methods('read', ['GetTask', 'tasks/get'], 'params.id'),
        ...methods('list', ['ListTasks']),
      ],
    },
  ],
  replies: { 'GET /.well-known/agent-card.json': card, 'GET /.well-known/agent.json': card },
  /** The agent's card offers no push notifications, so there are no webhooks. */
  webhooks: { variable: '', types: [], events: () => [], scheme: PLAIN_HMAC },
  nonSuccessStatuses: { failed: {}, pending: {} },
};
