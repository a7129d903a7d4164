/** The tutorial's starter with winston's daily rotation, which deletes the logs that are older than two weeks. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { hasPendingNativeIo, letArrivedIoBeRead, waitUntil } from '../../../../conformance/io/clock.ts';
import { runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { installed } from '../../../installed.ts';
import { warningsIn } from '../../hooks/run.ts';

const { path, written, remove } = folder();
afterAll(remove);

const packages = installed('winston-3.19.0', ['winston@3.19.0', 'winston-daily-rotate-file@5.0.0']);
const STARTER = readFileSync(new URL('../../../../starters/hooks/module/hooks.ts', import.meta.url), 'utf8');
const TIMER_BUG = 'setTimeout(() => db.isOpen && giveBack(key), 5 * 60_000).unref();';
const logs = join(path, 'logs');

const withLogger = (starter: string): string =>
  starter
    .replace(
      /^ {2}const db = .*$/m,
      `$&
    const require = process.getBuiltinModule('node:module').createRequire(${JSON.stringify(`${packages}/`)});
    const rotation = new (require('winston-daily-rotate-file'))({ dirname: ${JSON.stringify(logs)}, filename: '%DATE%.log', maxFiles: '14d', utc: true });
    const logger = require('winston').createLogger({ transports: [rotation] });`,
    )
    .replace("db.exec('BEGIN IMMEDIATE');", "logger.info('call'); $&");

const dayIn = (days: number): string => Temporal.Now.plainDateISO('UTC').add({ days }).toString();

describe.each(['function', 'module'])('as a %s', (form) => {
  /** The bug is a failure if it shows before the logger has written its next line. */
  test.each([
    ['the starter passes', STARTER, ['0']],
    [
      'its timer bug does not pass',
      STARTER.replace(/^.*'held', \?, \?.*$/m, `$& ${TIMER_BUG}`),
      ['1', '2 violated-behind-fence'],
    ],
  ])('%s, and the logs stay', async (_, starter, outcomes) => {
    rmSync(logs, { recursive: true, force: true });
    mkdirSync(logs);
    const today = join(logs, `${dayIn(0)}.log`);
    writeFileSync(today, 'of the developer\n');
    const file = written(`${form}-${outcomes[0]}.mts`, withLogger(starter));
    const target = form === 'module' ? `hooks:module:${file}` : (await import(file)).createHooks;
    const run = await runConformance('hooks', target, { cases: ['hooks-time'], acceptWarnings: ['books-not-seen'] });
    await letArrivedIoBeRead();
    await waitUntil(async () => !hasPendingNativeIo(), 30_000);
    const raised = warningsIn(run.result).filter((id) => id !== 'books-not-seen');
    expect(outcomes, run.text).toContain([run.exitCode, ...raised].join(' '));
    expect(readFileSync(today, 'utf8')).toMatch(/^of the developer\n/);
    /** The real day may end during the test. */
    expect(readdirSync(logs).filter((name) => name.endsWith('.log') && name > `${dayIn(1)}.log`)).toEqual([]);
  });
});
