/**
 * Translates between versions 1.0 and 0.3 of A2A (Agent2Agent). The harness speaks 1.0, and uses these functions when the other side speaks 0.3. For example,
 * `SendMessage` becomes `message/send`, and `TASK_STATE_WORKING` becomes `working`. They cover only the parts of requests, responses and agent cards that the
 * harness uses. The data of extensions and errors is the same in both versions.
 */
type Data = Readonly<Record<string, unknown>>;

/** ListTasks is missing: 0.3 has no such method over JSON-RPC. */
const METHODS: Readonly<Record<string, string>> = {
  SendMessage: 'message/send',
  SendStreamingMessage: 'message/stream',
  GetTask: 'tasks/get',
  CancelTask: 'tasks/cancel',
};
const STATE = 'TASK_STATE_';
const ROLE = 'ROLE_';

const isData = (value: unknown): value is Data => typeof value === 'object' && value !== null && !Array.isArray(value);
const asObject = (value: unknown): Data => (isData(value) ? value : {});

/** The header that names the extensions of a request. */
export const EXTENSIONS_HEADER_03 = 'x-a2a-extensions';

/** A request of 1.0 as a client of 0.3 writes it. */
export function requestIn03(request: Data): Data {
  const { params } = request;
  const method = METHODS[String(request.method)] ?? request.method;
  if (!isData(params) || !isData(params.message)) return { ...request, method };
  const message = messageIn03(params.message);
  if (!isData(params.configuration)) return { ...request, method, params: { ...params, message } };
  const { returnImmediately, ...others } = params.configuration;
  const configuration = { ...others, blocking: returnImmediately !== true };
  return { ...request, method, params: { ...params, message, configuration } };
}

/** The method of 1.0 that a client of 0.3 means; undefined if it is none of 0.3. */
export const methodOfVersion1For = (method: unknown): string | undefined =>
  Object.keys(METHODS).find((each) => METHODS[each] === method);

/** A response of 1.0 as an agent of 0.3 writes it. */
export function responseIn03(response: Data): Data {
  const { result } = response;
  if (!isData(result)) return response;
  const { message, task = result } = result;
  return { ...response, result: isData(message) ? messageIn03(message) : taskIn03(asObject(task)) };
}

/** A response of 0.3 as an agent of 1.0 writes it to SendMessage. */
export function responseFrom03(response: Data): Data {
  const { kind, ...value } = asObject(response.result);
  switch (kind) {
    case 'task':
      return { ...response, result: { task: statusFrom03(value) } };
    case 'status-update':
      return { ...response, result: { statusUpdate: statusFrom03(value) } };
    case 'message':
      return { ...response, result: { message: { ...value, role: ROLE + String(value.role).toUpperCase() } } };
    default:
      return response;
  }
}

function messageIn03({ role, parts, ...message }: Data): Data {
  const texts = Array.isArray(parts) ? parts.map((part) => ({ kind: 'text', ...asObject(part) })) : [];
  return { kind: 'message', ...message, role: String(role).replace(ROLE, '').toLowerCase(), parts: texts };
}

function taskIn03({ status, ...task }: Data): Data {
  const state = String(asObject(status).state).replace(STATE, '').toLowerCase().replaceAll('_', '-');
  return { kind: 'task', ...task, status: { ...asObject(status), state } };
}

function statusFrom03({ status, ...about }: Data): Data {
  const state = STATE + String(asObject(status).state).toUpperCase().replaceAll('-', '_');
  return { ...about, status: { ...asObject(status), state } };
}

/**
 * Returns an agent card for readers of both versions. A2A signs only what 1.0 knows of a card, so the signature stays right. The agent must say in
 * `supportedInterfaces` that it speaks 0.3.
 */
export function cardFor03(card: Data): Data {
  const { supportedInterfaces } = card;
  const all = Array.isArray(supportedInterfaces) ? supportedInterfaces.map(asObject) : [];
  const { url, protocolBinding } = asObject(all.find((each) => each.protocolVersion === '0.3') ?? all[0]);
  return { ...card, url, preferredTransport: protocolBinding, protocolVersion: '0.3.0' };
}
