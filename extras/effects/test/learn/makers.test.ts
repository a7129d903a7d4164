/** Which operation of an OpenAPI document makes an id, and which operations of a large document are drafted. */
import { expect, test } from 'vitest';
import { draftOf } from './drafted.ts';

const json = (example: object) => ({ content: { 'application/json': { example } } });
const post = (body?: object, response?: object) => ({
  post: { ...(body && { requestBody: json(body) }), responses: { 200: response ? json(response) : {} } },
});
const draft = (paths: object) => draftOf({ openapi: '3.0.3', paths });
/** All calls of a draft in their order, also those that only prepare an action. */
const everyCallIn = (file: object) => [...JSON.stringify(file).matchAll(/"call":"([^"]*)"/g)].map(([, call]) => call);
const callsOf = async (paths: object) => Object.values((await draft(paths)).actions ?? {}).map(({ call }) => call);

test.each([
  [{ reservationId: 'r' }, '/reservationId'],
  [{ reservation_id: 'r' }, '/reservation_id'],
  [{ data: { reservationId: 'r' } }, '/data/reservationId'],
  [{ reservation: { id: 'r' } }, '/reservation/id'],
  [{ id: 'request', reservationId: 'r' }, '/reservationId'],
])('the id of a path comes from the response %j', async (response, pointer) => {
  const { actions = {} } = await draft({
    '/stock/reserve': post({ quantity: 1 }, response),
    '/stock/reservations/{reservationId}/consume': post(),
    '/stock/reservations/{reservationId}/release': post(),
  });
  const [[kept, source] = []] = Object.entries(actions.reserve?.keep ?? {});
  expect(source).toBe(pointer);
  expect(actions).toMatchObject({
    consume: { after: 'reserve', call: `POST /stock/reservations/{${kept}}/consume` },
    release: { after: 'reserve', call: `POST /stock/reservations/{${kept}}/release` },
  });
});

test('an operation that only repeats an id is not its maker', async () => {
  const file = await draft({
    '/extend': post({ ticketId: 't' }, { ticketId: 't' }),
    '/issue': post({ seat: 'a' }, { ticketId: 't' }),
    '/passes/{ticketId}/cancel': post(),
  });
  expect(everyCallIn(file)).toEqual(['POST /issue', expect.stringContaining('/cancel')]);
});

test.each([
  ['/api-keys/rotate', { key: 'k', projectId: 'p' }],
  ['/invitations/{token}/accept', { projectId: 'p' }],
  ['/shipments', { id: 's', projectId: 'p' }],
  ['/tasks/create', { taskId: 't', projectId: 'p' }],
])('%s only mentions an id, and is not sent to get that id', async (path, response) => {
  const file = await draft({
    [path]: post(undefined, response),
    '/payments': post({ amount: 100, projectId: 'example' }, { id: 'x' }),
    '/projects/{projectId}/deposit': post({ amount: 100 }, { id: 'y' }),
  });
  expect(everyCallIn(file)).toEqual(['POST /payments', expect.stringContaining('/deposit')]);
});

test('the id in a body comes from a response too', async () => {
  const file = await draft({
    '/pricing/lock': post({ pair: 'EURUSD' }, { offerId: 'o' }),
    '/transfers': post({ offerId: 'example', amount: 100 }, { id: 't' }),
  });
  expect(everyCallIn(file)).toEqual(['POST /pricing/lock', 'POST /transfers']);
  expect(JSON.stringify(file)).toContain('"keep":{"offer":"/offerId"}');
  expect(file.actions?.transfers?.body).toMatchObject({ offerId: '{offer}' });
});

test.each(['password', 'email', 'user'])('no operation makes the field %s of a login', async (field) => {
  const file = await draft({
    '/login': post({ user: 'ada', email: 'ada@example.com', password: 'secret' }, { accessToken: 't' }),
    [`/me/${field}`]: post({ next: 'other' }, { id: 'x' }),
    '/reservations': post({ seat: 'a' }, { id: 'r' }),
  });
  expect(
    everyCallIn(file)
      .filter((call) => call !== 'POST /reservations')
      .at(-1),
  ).toBe('POST /login');
  expect(JSON.stringify(file)).not.toMatch(new RegExp(`"${field}":"\\{(id|${field}Id)`));
});

test('a large document gives holds with their ends, and no hold without them', async () => {
  const hold = (things: string) => ({
    [`/${things}/holds`]: post({ amount: 100 }, { id: 'h' }),
    [`/${things}/holds/{id}/capture`]: post(),
    [`/${things}/holds/{id}/void`]: post(),
  });
  const payments = ['payments', 'charges', 'transfers', 'purchases', 'deposits', 'bookings'];
  const calls = await callsOf({
    ...Object.fromEntries(payments.map((each) => [`/${each}`, post({ amount: 100 }, { id: 'p' })])),
    '/sessions/revoke-all': post(),
    ...hold('cards'),
    ...hold('wallets'),
  });
  expect(calls.filter((call) => call?.includes('/holds')).map((call) => call?.replace(/\{\w+\}/, '{}'))).toEqual([
    'POST /cards/holds',
    'POST /cards/holds/{}/capture',
    'POST /cards/holds/{}/void',
  ]);
  expect(calls).toHaveLength(6);
});

test('an id is found by the name of its parameter, inside an envelope', async () => {
  const { actions = {} } = await draft({
    '/bookings': post(undefined, { success: true, result: { bookingId: 'b' } }),
    '/bookings/{bookingId}/cancel': post(),
  });
  expect(JSON.stringify(actions)).toContain('"/result/bookingId"');
});

test('a header that is named like a token gets that of the login', async () => {
  const parameters = [{ name: 'Token', in: 'header', required: true, schema: { type: 'string' } }];
  const file = await draft({
    '/login': post({ username: 'a', password: 'b' }, { access_token: 't' }),
    '/pay': { post: { ...post({ amount: 1 }).post, parameters } },
  });
  expect(JSON.stringify(file)).toContain('"/access_token"');
});
