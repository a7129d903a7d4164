/** The end of the queue of each account, for the whole process. */
const queues = new Map();

/** The hook under a mutex for the account of its order. */
export const withMutex = (hook) => (order) => {
  const { account } = order.act;
  const response = Promise.allSettled([queues.get(account)]).then(() => hook(order));
  queues.set(account, response);
  return response;
};

export const withOneRetry = (work) => work().catch(work);

/** Throws unless the response has one of the expected statuses. */
export async function request(method, url, expected, body, headers = {}) {
  const response = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json', ...headers },
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(5_000),
  });
  const text = await response.text();
  if (!expected.includes(response.status)) throw new Error(`the status is ${response.status}`);
  return { status: response.status, text };
}
