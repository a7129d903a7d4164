/** Drafts from Compose files. */
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { runsOf } from '../../../../test/level.ts';
import { seedOr } from '../../../../test/search.ts';
import { attempted, draftOf, objectionsTo, type Surroundings, textOfDraft } from './composed.ts';

/** A reference to a variable, as Compose writes it. */
const ref = (inner: string) => `\${${inner}}`;

afterEach(() => void vi.unstubAllEnvs());

const SHOP = `
x-app: &app
  restart: always
  env_file: [common.env]
services:
  orders:
    <<: *app
    build: { context: ., dockerfile: orders/Dockerfile }
    deploy: { replicas: 3 }
    environment:
      DATABASE_URL: postgres://app:\${DB_PASSWORD}@pg:5433/orders
      WALLET_URL: http://wallet.api:\${WALLET_PORT:-7000}
    depends_on:
      migrate: { condition: service_completed_successfully }
  wallet.api:
    <<: *app
    image: node:22-alpine
    working_dir: /srv
    volumes: [./wallet:/srv, /srv/node_modules]
    command: node /srv/main.js
    environment: [REDIS_HOST=cache, REDIS_PASSWORD]
  migrate:
    build: { context: ., dockerfile: orders/Dockerfile }
    command: [python, migrate.py]
    environment:
      DATABASE_URL: postgres://app:\${DB_PASSWORD}@db:5433/orders
  gateway:
    image: nginx:1.27
    ports: [{ target: 80, published: 8080 }]
    volumes: [./gateway.conf:/etc/nginx/conf.d/default.conf:ro]
  db:
    image: postgis/postgis:16-3.4
    container_name: pg
    command: -p 5433
    environment:
      POSTGRES_PASSWORD: \${DB_PASSWORD}
    volumes: [./sql:/docker-entrypoint-initdb.d, data:/var/lib/postgresql/data]
  cache:
    image: redis:7
    command: [redis-server, --requirepass, "\${REDIS_PASSWORD}"]
  bus: { image: "rabbitmq:3-management" }
  admin: { image: dpage/pgadmin4 }
`;

const FILES = {
  '.env': 'DB_PASSWORD=hunter2\nREDIS_PASSWORD="open sesame" # for the cache\n',
  'common.env': 'BUS_URL=amqp://app:hunter3@bus\nSTRIPE_KEY=hunter4\nROUTING_KEY=order.created\n',
  'orders/Dockerfile': `
FROM python:3.12 AS base
WORKDIR /app
ENV MODE=live \\
    # The image finds its modules here.
    PYTHONPATH=/app/lib
CMD ["false"]
FROM base
COPY lib lib
COPY orders/ .
EXPOSE 8000
CMD ["python", "/app/main.py"]`,
  'orders/main.py': '',
  'orders/migrate.py': '',
  'lib/money.py': '',
  'wallet/main.js': '',
  'gateway.conf': 'server { listen 80; location / { proxy_pass http://orders:8000; } }',
  'sql/2-rows.sql': '',
  'sql/1-tables.sql': '',
  'sql/3-more.sh': '',
};

it('drafts a shop, which the reader accepts once it has an action', async () => {
  const draft = textOfDraft(SHOP, { files: FILES });
  await expect(draft).toMatchFileSnapshot('shop-draft.yaml');
  expect(objectionsTo(draft)).toBe('');
});

it('gives paths from the folder of the draft', () => {
  const draft = textOfDraft(SHOP, { files: FILES, here: '/shop/test' });
  for (const path of ['cwd: ../orders', '< ../sql/1-tables.sql', 'cat ../gateway.conf', '(cd ../orders '])
    expect(draft).toContain(path);
});

it.each([
  [{ image: 'registry.test:5000/library/postgres:16@sha256:ab12' }, { kind: 'postgres' }],
  [
    { image: 'bitnami/postgresql', environment: { POSTGRESQL_PORT_NUMBER: 6000 } },
    { kind: 'postgres', port: 6000 },
  ],
  [
    { image: 'mariadb:11', command: '--port=3307', ports: ['1:3307'] },
    { kind: 'mysql', port: 3307 },
  ],
  [
    { image: 'bitnami/valkey', environment: ['VALKEY_PASSWORD=p'] },
    { kind: 'redis', password: 'p' },
  ],
  [{ image: 'redis', environment: ['REDIS_PASSWORD=p'] }, { kind: 'redis' }],
  [
    { image: 'redis', environment: ['P=p'], command: 'sh -c "redis-server --requirepass $$P"' },
    { kind: 'redis', password: 'p' },
  ],
  [
    { image: 'nats:2', command: '-js -p 4333' },
    { kind: 'nats', port: 4333 },
  ],
])('the server %j is %j', (server, expected) => {
  expect(draftOf({ server }).services.server).toEqual(expected);
});

it('runs the scripts that are copied into the image of a database', () => {
  const files = { 'db/Dockerfile': 'FROM mysql:8\nCOPY *.sql /docker-entrypoint-initdb.d/', 'db/a b.sql': '' };
  expect(draftOf({ db: { build: 'db' } }, { files }).services.db?.setup).toMatch(
    /^mariadb --no-defaults --skip-ssl -h\{db.host\} .* < 'db\/a b.sql'$/,
  );
});

it.each([
  [{ ports: [3000] }, 3000],
  [{ ports: ['127.0.0.1:8001:81/tcp'] }, 81],
  [{ ports: ['[::1]:9000-9001:90-91'] }, 90],
  [{ ports: ['53:53/udp', '9229:9229', { target: '82' }] }, 82],
  [{ expose: ['83'] }, 83],
  [{ command: 'gunicorn -b :84 app:app' }, 84],
  [{ command: 'uvicorn app:app --workers 2' }, 8000],
  [{ command: 'celery worker', environment: { PORT: 85 } }, undefined],
])('%j has the port %s', (fields, port) => {
  expect(draftOf({ app: { build: '.', command: 'serve', ...fields } }).services.app?.port).toBe(port);
});

it.each([
  ['FROM a\nCOPY src/app.js /opt/\nENTRYPOINT ["tini", "--", "node"]\nCMD ["/opt/app.js"]', {}, 'node ./src/app.js'],
  ['FROM a\nWORKDIR /w\nCOPY src/app.js .\nCMD node app.js --port $PORT', {}, 'node ./src/app.js --port $PORT'],
  ['FROM a AS b\nCOPY . /b\nFROM c\nCOPY --from=b /b/out/app /app\nCMD ["/app"]', {}, './out/app'],
  ['FROM a AS dev\nCMD ["dev"]\nFROM a\nCMD ["live"]', { build: { target: 'dev' } }, 'dev'],
  ['FROM a\nENTRYPOINT ["one"]\nCMD ["two"]', { entrypoint: 'three' }, 'three'],
  ['FROM a\nENTRYPOINT ["one"]\nCMD ["two"]', { command: 'a\n  "b c"' }, "one a 'b c'"],
])('the command of %j with %j is %s', (Dockerfile, fields, run) => {
  const files = { Dockerfile, 'src/app.js': '' };
  expect(draftOf({ app: { build: '.', ...fields } }, { files }).services.app?.run).toBe(run);
});

it('interpolates as Compose does', () => {
  const files = {
    '.env': `A=file\nB=file\nEMPTY=\nexport QUOTED='$A'\nJOINED="$A-$B"`,
    'shell|d||file|e|$A|$A|shell-file|': 'FOUND=yes',
  };
  const written = [
    '$A',
    ref('EMPTY:-d'),
    ref('EMPTY-d'),
    ref(`NO:-${ref('B')}`),
    ref('A:+e'),
    '$$A',
    '$QUOTED',
    '$JOINED',
    '$NO',
  ];
  const app = { build: '.', env_file: written.join('|'), environment: { ALL: '$A|$B' } };
  const { services, guessed, passEnv } = draftOf({ app }, { files, environment: { A: 'shell' } });
  expect(passEnv).toContain('FOUND');
  expect(services.app?.env).toEqual({ ALL: '{env.A}|{env.B}' });
  expect(guessed.join()).toContain('NO is not set');
});

it('gives a service all its names and ports, and changes no variable', () => {
  const environment = { ORDER_HOST: 'order', INNER_URL: 'http://old.order:90' };
  const { services } = draftOf({
    order: { build: '.', ports: ['81:80'], expose: [91], container_name: 'orders' },
    client: { build: '.', ports: ['80:80'], links: ['order:old.order'], environment },
  });
  expect(Object.keys(services)).toEqual(['client-service', 'order']);
  expect(services).toMatchObject({
    order: { port: 80, ports: [90, 91], aliases: ['orders', 'old.order'] },
    'client-service': { aliases: ['client'], env: environment },
  });
});

it.each([
  [['CMD', 'curl', '-f', 'http://localhost:81/health'], 'GET /health'],
  ['wget -qO- 127.0.0.1:81 || exit 1', 'GET /'],
  ['curl -f http://localhost:82/health', undefined],
  ['curl -f -H "Key: k" http://localhost:81/health', undefined],
  [['CMD', './probe'], undefined],
])('the healthcheck %j becomes %s, or gets a line', (test, ready) => {
  const { services, guessed } = draftOf({ app: { build: '.', expose: [81], healthcheck: { test } } });
  expect([services.app?.ready, guessed.join().includes('"ready"')]).toEqual([ready, ready === undefined]);
});

it('says what to do about a shared volume, a call to the machine, and an empty variable', () => {
  const environment = { DB_HOST: 'host.docker.internal', DB_PORT: 6000, BUS_URL: '$BUS_URL' };
  const app = { build: '.', volumes: ['spool:/spool'] };
  const { guessed } = draftOf(
    { a: { ...app, environment }, b: app, db: { image: 'postgres', ports: ['6000:5432'] } },
    { files: { '.env.example': 'BUS_URL=\nMODE=1' } },
  );
  for (const line of [/b: the volume spool .*\{a.dir\}/, /DB_HOST .* host db and the port 5432/, /empty: BUS_URL\./])
    expect(guessed).toContainEqual(expect.stringMatching(line));
});

it('copies no value of an env_file or of .env, whatever its name and form', () => {
  const files = { 'a.env': 'PEPPER=planted\nSEED=planted words\nHOOK=https://x.test/planted', '.env': 'SALT=planted' };
  const draft = textOfDraft(
    { services: { app: { build: '.', env_file: 'a.env', command: 'serve $SALT' } } },
    { files },
  );
  expect([draft.includes('planted'), parse(draft).passEnv.toSorted()]).toEqual([
    false,
    ['HOOK', 'PEPPER', 'SALT', 'SEED'],
  ]);
});

describe('ports, folders and addresses in variables', () => {
  const VALUES = {
    SOURCE: './planted/shop',
    PREFIX: 'planted-prefix',
    PORT: '7101',
    DB_PORT: '7102',
    WALLET_URL: 'http://planted@wallet:7103/planted',
    DB_NAME: 'planted_db',
    SUPPORT_PIN: '7104',
  };
  const lines = (...names: (keyof typeof VALUES)[]) => names.map((name) => `${name}=${VALUES[name]}`).join('\n');
  const files = {
    '.env': lines('SOURCE', 'PREFIX', 'DB_PORT', 'DB_NAME'),
    'shop.env': `${lines('PORT', 'WALLET_URL', 'SUPPORT_PIN')}\nCACHE_URL=redis://:planted@cache\nCACHE_HOST=cache`,
    'planted/shop/Dockerfile': 'FROM node\nCMD ["serve"]',
  };
  const DB_URL = `postgres://app@db:${ref('DB_PORT')}/${ref('DB_NAME')}`;
  const services = {
    shop: { build: '$SOURCE', env_file: 'shop.env', environment: { DB_URL } },
    wallet: { build: '.', command: 'serve', container_name: `${ref('PREFIX')}.wallet` },
    db: { image: 'postgres', command: '-p $DB_PORT' },
    cache: { image: 'redis' },
  };

  it('are referred to, and not copied', () => {
    expect(textOfDraft({ services }, { files })).not.toMatch(/planted|710\d/);
    expect(draftOf(services, { files }).services).toMatchObject({
      shop: {
        cwd: '{env.SOURCE}',
        port: '{env.PORT}',
        env: {
          DB_URL: 'postgres://app@db:{env.DB_PORT}/{env.DB_NAME}',
          CACHE_URL: 'redis://:made-up-password@cache',
          CACHE_HOST: 'cache',
        },
      },
      wallet: { port: '{env.WALLET_URL}', aliases: ['{env.PREFIX}.wallet'], env: { PORT: '{port}' } },
      db: { port: '{env.DB_PORT}' },
    });
  });

  it('are asked for by the reader, which accepts the draft once they are set', () => {
    const draft = textOfDraft({ services }, { files });
    for (const [name, value] of Object.entries({ ...VALUES, DB_PORT: '', WALLET_URL: 'http://planted' }))
      vi.stubEnv(name, value);
    expect(objectionsTo(draft)).toMatch(/wallet\/port: .*\{env.WALLET_URL\} has no port.*db\/port: .*Set DB_PORT/s);
    expect(objectionsTo(draft)).not.toContain('planted');
    for (const [name, value] of Object.entries(VALUES)) vi.stubEnv(name, value);
    expect(objectionsTo(draft)).toBe('');
  });

  it('stay if the Compose file spells them out', () => {
    const { shop } = draftOf({ ...services, shop: { ...services.shop, ports: ['80:7101'] } }, { files }).services;
    expect([shop?.port, shop?.env?.PORT]).toEqual([7101, '7101']);
  });
});

it('reads raw and optional files, escaped quotes and long numbers', () => {
  const compose = `services:
  app:
    build: .
    env_file: [a.env, { path: raw.env, format: raw }, { path: none.env, required: false }]
    environment: { LONG: 12345678901234567891, DEEP: "${'${A:-'.repeat(5_000)}${'}'.repeat(5_000)}" }`;
  const draft = textOfDraft(compose, { files: { 'a.env': "A='it\\'s'\nPORT='80' # c", 'raw.env': 'RAW_PORT="80"' } });
  expect(parse(draft).services.app.env).toMatchObject({ LONG: '12345678901234567891' });
  expect([parse(draft).services.app.port, parse(draft).passEnv]).toEqual(['{env.PORT}', ['PORT', 'A', 'RAW_PORT']]);
  expect(draft).not.toContain('none.env');
});

it.each(['mongo:7', 'confluentinc/cp-kafka', 'traefik:v3', 'nginx', 'shop/ledger'])(
  'asks for the command of %s',
  (image) => {
    const draft = textOfDraft({ services: { app: { build: '.', command: 'serve', expose: [80] }, other: { image } } });
    expect(draft).toMatch(/other: .*delete the service/);
    expect(objectionsTo(draft)).toMatch(/^\/services\/other: .*Nothing says how this service is started/);
  },
);

it('names every field that it leaves out', () => {
  const { guessed } = draftOf({ app: { build: '.', enviroment: {}, extends: 'base', restart: 'always' } });
  for (const part of ['If "environment" is meant', 'not followed: "extends" of app', 'restart'])
    expect(guessed.join()).toContain(part);
});

it.each([
  ['services:\n  a:\n    image: [x\n', /line \d/],
  ['services:\n  a:\n    image: x\n    ports: 80\n', /services\/a\/ports: line 4/],
  ['services:\n  a:\n    image: x\n    environment: A=1\n', /environment: line 4: .*NAME=VALUE/],
  ['services:\n  a:\n    <<: *missing\n', /line 3: no anchor/],
  ['include: [a.yml]\n', /not followed: "include"/],
  ['services: {}\n', /line 1: The file has no service/],
])('refuses %j with its line', (compose, message) => {
  expect(() => textOfDraft(compose)).toThrow(message);
});

describe('secrets', () => {
  it("keeps Redis's password if the Compose file spells it out", () => {
    const { services } = draftOf(
      { app: { build: '.', env_file: 'app.env' }, db: { image: 'redis', command: 'redis-server --requirepass plain' } },
      { files: { 'app.env': 'REDIS_PASSWORD=plain' } },
    );
    expect([services.app?.env?.REDIS_PASSWORD, services.db?.password]).toEqual(['plain', 'plain']);
  });

  it('gives two variables to two secrets of one name', () => {
    const { services, passEnv } = draftOf(
      { a: { build: '.', env_file: 'a.env' }, b: { build: '.', env_file: 'b.env' } },
      { files: { 'a.env': 'API_TOKEN=one', 'b.env': 'API_TOKEN=two' } },
    );
    expect(passEnv).toEqual(['API_TOKEN', 'API_TOKEN_2']);
    expect([services.a?.env, services.b?.env]).toEqual([undefined, { API_TOKEN: '{env.API_TOKEN_2}' }]);
  });

  it('leaves out a key in the path of a URL', () => {
    const files = { 'a.env': 'RPC_URL=https://node.test/v3/qqq1a2b3c4d5e6f7a8b9c0d1e2f3' };
    expect(textOfDraft({ services: { a: { build: '.', env_file: 'a.env' } } }, { files })).not.toContain('qqq');
  });

  it('lets none reach a draft, wherever it comes from and however it is used', async () => {
    const secrets = fc
      .string({ unit: fc.constantFrom(...'aZ9!#%&*+-./:=?@^_ '), maxLength: 6 })
      .map((middle) => `qqq${middle}zzz`);
    const places = [
      (value: string) => ['DB_PASSWORD', value],
      (value: string) => ['stripeApiKey', value],
      (value: string) => ['SMTPPASS', value],
      (value: string) => ['WALLET_MNEMONIC', value],
      (value: string) => ['DATABASE_URL', `postgres://app:${value}@db/shop`],
      (value: string) => ['PARTNER', `https://app:${value}@partner.test/v1`],
      (value: string) => ['CONNECTION', `Host=db;Password=${value};Database=shop`],
    ];
    const sources = ['env_file', '.env', 'environment', 'part in .env', 'part in env_file', 'option'] as const;
    const property = fc.property(
      secrets,
      fc.constantFrom(...places),
      fc.constantFrom(...sources),
      (secret, place, source) => {
        const [name = '', value = ''] = place(secret);
        const [, template] = place(ref('PLAIN'));
        const plain = { '.env': `PLAIN='${secret}'` };
        const uses: Record<typeof source, [object, Surroundings]> = {
          env_file: [{ env_file: 'a.env' }, { files: { 'a.env': `${name}='${value}'` } }],
          '.env': [{ command: ['serve', ref(name)] }, { files: { '.env': `${name}='${value}'` } }],
          environment: [{ environment: [name] }, { environment: { [name]: value } }],
          'part in .env': [{ environment: { COPY: ref('PLAIN'), [name]: template } }, { files: plain }],
          'part in env_file': [
            { env_file: 'a.env', command: 'serve $PLAIN' },
            { files: { ...plain, 'a.env': `${name}=${template}` } },
          ],
          option: [{ command: ['serve', '$PLAIN', '--password', '$PLAIN'] }, { files: plain }],
        };
        const [fields, surroundings] = uses[source];
        const services = { app: { build: '.', command: 'serve', expose: [80], ...fields }, db: { image: 'postgres' } };
        const draft = textOfDraft({ services }, surroundings);
        expect(draft).not.toMatch(/qqq|zzz|FINALITYSECRET/i);
        expect(objectionsTo(draft)).toBe('');
      },
    );
    await fc.assert(property, { seed: seedOr(1), numRuns: runsOf(300) });
  });
});

it('makes of any services a draft that lacks at most commands and ports, or an error', async () => {
  const text = fc.oneof(
    fc.string(),
    fc.constantFrom('.', 'db', '80:80', '/app', './sql:/docker-entrypoint-initdb.d', '${A', '$A'),
  );
  const value = fc.oneof(
    text,
    fc.array(text, { maxLength: 3 }),
    fc.dictionary(text, text, { maxKeys: 2 }),
    fc.nat(70_000),
  );
  const field = fc.constantFrom(
    ...'build command entrypoint ports expose environment env_file volumes scale links hostname working_dir'.split(' '),
  );
  const image = fc.constantFrom('postgres', 'redis', 'nginx', 'node', 'mongo');
  const service = fc
    .tuple(image, fc.dictionary(field, value, { maxKeys: 2 }))
    .map(([image, rest]) => ({ image, ...rest }));
  const name = fc.oneof(fc.string(), fc.constantFrom('order', 'DB', 'db', 'migrate', '1.a'));
  const property = fc.property(fc.dictionary(name, service, { minKeys: 1, maxKeys: 3 }), (services) => {
    const draft = attempted({ services }, { files: FILES });
    const objections = draft.ok ? objectionsTo(draft.value).split('\n') : [];
    const isExpected = (line: string) => /^ |^$|Nothing says how this service is started|names no program/.test(line);
    expect(objections.filter((line) => !isExpected(line))).toEqual([]);
  });
  await fc.assert(property, { seed: seedOr(1), numRuns: runsOf(500) });
});

it('says if the image has a folder elsewhere than the project', () => {
  const files = {
    Dockerfile: 'FROM python\nWORKDIR /app\nCOPY . .\nCOPY common shop/common\nCMD ["flask"]',
    'common/a.py': '',
  };
  expect(textOfDraft({ services: { a: { build: '.' } } }, { files })).toContain(
    'its container has ./common at shop/common',
  );
});

it.each(['rabbitmq', 'nats'])('says that several brokers of %s share no messages', (image) => {
  const brokers = (...names: string[]) => names.map((name) => `  ${name}: { image: ${image} }\n`).join('');
  const guessedWith = (...names: string[]) => textOfDraft(`services:\n${brokers(...names)}`).replace(/[\s#]+/g, ' ');
  expect(guessedWith('one', 'two')).toContain('one, two: these brokers run separately');
  expect(guessedWith('one')).not.toContain('cluster');
});
