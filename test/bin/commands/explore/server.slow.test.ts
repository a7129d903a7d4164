/** The server of `finality explore`, asked over HTTP: by the person whom it serves, and by others. */
import { request } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { specialisedExploration } from '../../../../bin/commands/explore/exploration.ts';
import { ExplorationServer } from '../../../../bin/commands/explore/server.ts';
import type { ExploredPlace } from '../../../../properties/results/exploration.ts';
import { systemNamed } from '../../../../runs/kinds/engines.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { compositeExplorable } from '../../../../sims/systems/composite/model-checked/explorable.ts';
import { ASSETS } from '../../../reports/html/assets.ts';
import { draftNamed } from '../../../sims/act-fixture.ts';
import { actOf, TWO_WRITES } from '../../../sims/model-checker/acts.ts';

const server = new ExplorationServer({ port: 0, assets: ASSETS, named: systemNamed });
let address = '';

beforeAll(async () => {
  const bounds = { ...FAULT_FREE, logAccess: 'late', impatience: 2 } as const;
  server.add(specialisedExploration(compositeExplorable(draftNamed('reference+M-20'), actOf(2), bounds)));
  address = await server.start();
});
afterAll(() => server.stop());

const get = (path: string) => fetch(`${address}${path}`, { redirect: 'manual' });
const placeAt = async (taken: readonly number[]) =>
  (await (await get(`/place.json?steps=${taken.join('.')}`)).json()) as ExploredPlace;

async function violating(): Promise<readonly number[]> {
  const taken: number[] = [];
  for (const wanted of TWO_WRITES) {
    const { next } = await placeAt(taken);
    taken.push(next.findIndex(({ step }) => step === wanted));
  }
  return taken;
}

function open(content: string | Uint8Array<ArrayBuffer>): Promise<Response> {
  const body = new FormData();
  body.append('failure', new Blob([content]), 'failure.json');
  return fetch(`${address}/open`, { method: 'POST', body, redirect: 'manual' });
}

/** `fetch` sets the Host header itself. */
const statusFor = (headers: Readonly<Record<string, string>>, path = '/'): Promise<number | undefined> =>
  new Promise((resolve, reject) => {
    const asked = request(`${address}${path}`, { headers }, (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    asked.on('error', reject);
    asked.end();
  });

describe('a walk', () => {
  it('is a page with a link for each step that may happen next', async () => {
    const response = await get('/');
    const page = await response.text();
    const { next } = await placeAt([]);
    expect(response.status).toBe(200);
    expect(response.headers.get('content-type')).toBe('text/html; charset=utf-8');
    expect(next.length).toBeGreaterThan(0);
    for (const number of next.keys()) expect(page).toContain(`href="/?of=0&amp;steps=${number}"`);
  });

  it('is offered the way to a violation from wherever it is', async () => {
    const near = (await violating()).slice(0, 6);
    const page = await (await get(`/?steps=${near.join('.')}`)).text();
    const way = /steps=([\d.]+)">Go to the violation/.exec(page)?.[1]?.split('.').map(Number) ?? [];
    expect(way.slice(0, near.length)).toEqual(near);
    expect(way.length).toBeLessThanOrEqual(TWO_WRITES.length);
    expect((await placeAt(way)).violated).not.toEqual([]);
    expect((await placeAt(way.slice(0, -1))).violated).toEqual([]);
  });

  it('can be saved where it violates something, opened again, and goes on from there', async () => {
    const taken = await violating();
    const saved = await get(`/failure.json?steps=${taken.join('.')}`);
    expect(saved.status).toBe(200);
    expect(saved.headers.get('content-disposition')).toMatch(
      /^attachment; filename="[A-Za-z0-9]+-[0-9a-f]{10}\.json"$/,
    );
    const opened = await open(await saved.text());
    expect(opened.status).toBe(303);
    const place = await get(opened.headers.get('location')?.replace('/?', '/place.json?') ?? '');
    expect(await place.json()).toMatchObject({ taken, violated: (await placeAt(taken)).violated });
  });

  it('cannot be saved as a failure where nothing is violated', async () => {
    const response = await get('/failure.json?steps=0');
    expect(response.status).toBe(409);
    expect(await response.text()).toBe('these steps violate nothing that the draft claims\n');
  });
});

describe('what else is asked of it', () => {
  it.each([
    ['an unknown page', '/nowhere', 404],
    ['a failure that is not open', '/?of=7', 404],
    ['an impossible step', '/?steps=999', 404],
    ['a negative step', '/?steps=0.-1', 400],
    ['markup as a step', '/?steps=<script>', 400],
    ['thousands of steps', `/?steps=${'0.'.repeat(3_000)}0`, 400],
    ['reading what is written to', '/open', 405],
  ])('%s is refused', async (_, path, status) => {
    expect((await get(path)).status).toBe(status);
  });

  it.each([
    ['that is no JSON', '{', /./],
    ['of another format', '{"format":"composite-finality/composite"}', /format/],
    [
      'whose draft is unknown',
      JSON.stringify({ format: 'composite-finality/explored-failure', version: 1 }),
      /missing/,
    ],
    ['that is no text', new Uint8Array([0x7b, 0xff]), /UTF-8/],
  ])('a file %s is refused with a reason', async (_, content, reason) => {
    const response = await open(content);
    expect(response.status).toBe(422);
    expect(await response.text()).toMatch(reason);
  });

  it('a request without a file is refused', async () => {
    const response = await fetch(`${address}/open`, { method: 'POST', body: 'failure' });
    expect(response.status).toBe(400);
  });

  it('a page from elsewhere reaches nothing, by whatever name it calls this machine', async () => {
    const port = new URL(address).port;
    expect(await statusFor({ host: `127.0.0.1:${port}` })).toBe(200);
    expect(await statusFor({ host: `localhost:${port}` })).toBe(200);
    expect(await statusFor({ host: `evil.example:${port}` })).toBe(403);
    expect(await statusFor({ host: '127.0.0.1' })).toBe(403);
    expect(await statusFor({ host: `127.0.0.1:${port}`, origin: 'http://evil.example' })).toBe(403);
  });
});
