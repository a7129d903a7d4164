import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { filesOfService } from '../../../runs/fingerprints/service-files.ts';

const here = mkdtempSync(join(tmpdir(), 'finality-service-files-'));
afterAll(() => rmSync(here, { recursive: true }));

const FILES = {
  'app.py': '',
  'svc/app.py': '',
  'svc/migrate.py': '',
  'svc/conf.json': '{}',
  'svc/server.log': '',
  'svc/web/main.py': 'from core.keys import key',
  'svc/core/keys.py': '',
  'svc/entry.sh': '#!/bin/sh\n# It ends in the command.\npython3 migrate.py; exec "$@"\n',
  'svc/gunicorn.sh': '#!/bin/sh\npython3 migrate.py\nexec gunicorn web:wsgi\n',
  'svc/again.sh': '#!/bin/sh\nexec ./again.sh\n',
};
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(here, name)), { recursive: true });
  writeFileSync(join(here, name), text);
}

function found(run: string) {
  const { files, isKnown } = filesOfService(run, here, 'svc');
  return { files: files.map((file) => relative(here, file)).sort(), isKnown };
}

test.each([
  ['python3 app.py', ['svc/app.py']],
  ['python3 {here}/app.py', ['app.py']],
  ['cd .. && python3 app.py', ['app.py']],
  ['MODE=test ./app.py', ['svc/app.py']],
  ['poetry run python3 -u app.py', ['svc/app.py']],
  ['python3 -m app', ['svc/app.py']],
  ['python3 app.py --config=conf.json', ['svc/app.py', 'svc/conf.json']],
  ['python3 app.py >> server.log 2>&1', ['svc/app.py']],
  ['python3 app.py --greeting "a && b; c > d"', ['svc/app.py']],
  ['python3 web/main.py', ['svc/core/keys.py', 'svc/web/main.py']],
  ['python3 migrate.py && python3 -m app', ['svc/app.py', 'svc/migrate.py']],
  ['./entry.sh python3 -m app', ['svc/app.py', 'svc/entry.sh', 'svc/migrate.py']],
])('%s is known by its files', (run, files) => {
  expect(found(run)).toEqual({ files, isKnown: true });
});

test.each([
  '',
  'npm start',
  'gunicorn --config migrate.py web:wsgi',
  'python3 absent.py',
  'python3 migrate.py && gunicorn web:wsgi',
  'python3 migrate.py; npm start',
  './entry.sh gunicorn web:wsgi',
  './gunicorn.sh',
  './again.sh',
])('"%s" does not say which build runs', (run) => {
  expect(found(run).isKnown).toBe(false);
});
