/** `test party`, `doctor party`, `init party` and `check --system` as commands, against real processes. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { folder } from '../../../../../test/bin/folder.ts';
import { fullRows, fullTest } from '../../../../../test/level.ts';
import { causeOf } from '../../../../../test/sentences.ts';

const { path, finality, written, remove } = folder();
afterAll(remove);
cpSync(new URL('../../../../../examples/parties', import.meta.url), path, { recursive: true });

const BANK = ['--system', 'payment.ts', '--as', 'bank'];
const LOCK = ['--system', 'lease.ts', '--as', 'lock'];
const CHECKOUT = ['--system', 'order.ts', '--as', 'checkout'];

const read = (name: string): string => readFileSync(join(path, name), 'utf8');
const build = (name: string): unknown => execFileSync('go', ['build', '-o', name, `${name}.go`], { cwd: path });
const testBank = (file: string, ...more: readonly string[]) =>
  finality(['test', 'party', `stdio:python3 ${file}`, ...BANK, '--runs', '0', ...more]);
const failureIn = (out: string): string => /party-[0-9a-f]{10}/.exec(out)?.[0] ?? '';

/** Writes the right bank with one piece of its text replaced. */
function changedBank(name: string, from: string, to: string): string {
  expect(read('bank.py')).toContain(from);
  written(name, read('bank.py').replace(from, to));
  return name;
}

describe('the examples', () => {
  test('bank.py passes, and its record is stale once the model changes', () => {
    const { code, out } = testBank('bank.py');
    expect([code, out]).toEqual([0, expect.stringContaining('2 of 2 states, 5 of 5 transitions, 11 of 11 pairs')]);
    finality(['gate', 'latest', '--write-policy', 'policy.json']);
    const model = read('payment.ts');
    const gate = () => finality(['gate', 'latest', '--policy', 'policy.json']);
    expect(gate().code).toBe(0);
    written('payment.ts', model.replace('amount: 5', 'amount: 4'));
    const afterChange = gate();
    written('payment.ts', model);
    expect(afterChange.code).not.toBe(0);
    expect(afterChange.out).toContain('payment.ts');
  });

  test('bank-forgets.py fails after four events, in every format, and is FIXED by the repair', () => {
    written('mine.py', read('bank-forgets.py'));
    const { code, out } = testBank('mine.py', '--junit', 'junit.xml', '--html', 'page.html');
    expect(code).toBe(1);
    expect(out).toMatch(/^ {2}3 {2}bank is KILLED.*^> 4 .*Model +taken = 5\n +Program taken = 10$/ms);
    for (const report of ['junit.xml', 'page.html']) expect(read(report)).toContain('taken = 10');
    expect(finality(['replay', failureIn(out)]).out).toContain('STILL FAILS');
    written('mine.py', read('bank.py'));
    expect(finality(['replay', failureIn(out)]).out).toContain('FIXED');
  });

  test.each([
    ['bank.py', 0],
    ['bank-forgets.py', 1],
  ])('the log that %s writes is judged as the program is', (file, code) => {
    const lines = read('bank-forgets.ndjson').trim().split('\n');
    const requests = lines.map((line, id) => JSON.stringify({ ...JSON.parse(line), id }));
    const { path: data, remove: removeData } = folder();
    for (const life of [requests.slice(0, 2), requests.slice(2)])
      execFileSync('python3', [file, `${file}.log`], {
        cwd: path,
        input: life.join('\n'),
        env: { ...process.env, FINALITY_DATA_DIR: data },
      });
    removeData();
    expect(finality(['check', `${file}.log`, '--system', 'payment.ts']).code).toBe(code);
    expect(read(`${file}.log`) === read('bank-forgets.ndjson')).toBe(code === 1);
  });

  fullTest('lock.go passes, also under power cuts', () => {
    build('lock');
    const { code, out } = finality(['test', 'party', 'stdio:./lock', ...LOCK, '--power-loss']);
    expect(code, out).toBe(0);
  });

  fullTest('checkout.ts passes as a module, whose power cannot be cut', () => {
    const line = ['test', 'party', 'module:./checkout.ts', ...CHECKOUT];
    expect(finality(line).code).toBe(0);
    const { code, out } = finality([...line, '--power-loss']);
    expect([code, out]).toEqual([2, expect.stringContaining('give it as a command')]);
  });
});

describe("a party's log", () => {
  const [start = '', pay = '', ...rest] = read('bank-forgets.ndjson').trim().split('\n');
  const lines = [start, pay, ...rest];
  const checked = (text: string) => finality(['check', written('saved.log', text), '--system', 'payment.ts']);

  test.each([
    [
      'as one array',
      JSON.stringify(
        lines.map((line) => JSON.parse(line)),
        null,
        2,
      ),
    ],
    ['with a mark, trailing commas and CRLF', `\ufeff${lines.map((line) => `${line.slice(0, -1)},},`).join('\r\n')}`],
  ])('shows its violation if it is saved %s', (_, text) => {
    expect(checked(text).code).toBe(1);
  });

  test('is not judged at a value that is nested thousands deep', () => {
    const deep = pay.replace(/"taken": ?1250/, `"taken":${'['.repeat(3_000)}${']'.repeat(3_000)}`);
    expect(checked(`${start}\n${deep}\n`)).toMatchObject({ code: 2, out: expect.stringMatching(/line 2: .*nested/s) });
  });
});

describe('under --power-loss', () => {
  test('a bank without fsync fails, the report names the file, and a replay cuts the power too', () => {
    const file = changedBank('unsynced.py', 'os.fsync(file.fileno())', 'pass');
    const { code, out } = testBank(file, '--power-loss');
    expect([code, out]).toEqual([1, expect.stringMatching(causeOf('power/file-not-synced', { file: 'bank.json' }))]);
    expect(finality(['replay', failureIn(out)]).out).toContain('STILL FAILS');
  });

  fullTest('a bank that syncs just after its response fails every time', () => {
    const syncs = 'for name in (FILE, FOLDER) * (method == "party.message"): os.fsync(os.open(name, os.O_RDONLY))';
    const unsynced = read('bank.py').replaceAll(/os\.fsync\(.*\)/g, 'pass');
    written('late.py', unsynced.replace('flush=True)\n', `flush=True)\n        ${syncs}\n`));
    expect([1, 2, 3, 4, 5].map(() => testBank('late.py', '--power-loss').code)).toEqual([1, 1, 1, 1, 1]);
  });

  fullTest('a bank that syncs passes, and so does one that does not if the power stays on', () => {
    expect(testBank('bank.py', '--power-loss').code).toBe(0);
    expect(testBank(changedBank('unsynced.py', 'os.fsync(file.fileno())', 'pass')).code).toBe(0);
  });

  fullTest('a failure that a plain kill shows too is not laid to the power', () => {
    const { code, out } = testBank('bank-forgets.py', '--power-loss');
    expect([code, out]).toEqual([1, expect.stringMatching(/Cause +likely: the crash has left it/)]);
  });
});

describe('a program that breaks the wire', () => {
  const AT_A_PAYMENT = 'if payer not in self.payers:';
  const doing = (statement: string): readonly [string, string] => [
    AT_A_PAYMENT,
    `${statement}\n        ${AT_A_PAYMENT}`,
  ];
  test.each<readonly [string, readonly [string, string], number, RegExp]>([
    ['exits', doing('sys.exit(7)'), 1, /exited with code 7/],
    ...fullRows([
      ['responds with a list of texts', doing('return ["RECEIPT"]'), 3, /PAY .* "sends\.0"/s],
      [
        'responds with a deep value',
        doing(`return json.loads('[' * 300 + ']' * 300)`),
        3,
        /nested\s+more\s+than\s+256/,
      ],
      ['hangs', doing('sys.stdin.read()'), 1, /no answer to party\.message in 5000 ms/],
      ['does not start', ['import json', 'import no_such_module'], 3, /no_such_module/],
    ] as const),
  ])('and %s gets a clear message', (_, [from, to], expected, message) => {
    const { code, out } = testBank(changedBank('broken.py', from, to), '--call-timeout', '5000');
    expect([code, out]).toEqual([expected, expect.stringMatching(message)]);
  });
});

describe('a skeleton', () => {
  const skeletons = fullRows([
    ['python', 'skeleton.py', 'python3 skeleton.py'],
    ['go', 'skeleton.go', './skeleton'],
    ['typescript', 'skeleton.mts', `${process.execPath} skeleton.mts`],
  ] as const);
  test.each(skeletons)(
    'in %s passes the doctor, and fails at its first missing reaction',
    (language, file, command) => {
      expect(finality(['init', 'party', language, file, ...LOCK]).code).toBe(0);
      expect(read(file)).toMatch(/"ACQUIRE".*"RELEASE".*1001 ms/s);
      if (language === 'go') build('skeleton');
      const checkup = finality(['doctor', 'party', `stdio:${command}`, ...LOCK]);
      expect(checkup.code, checkup.out).toBe(0);
      const { code, out } = finality(['test', 'party', `stdio:${command}`, ...LOCK]);
      expect([code, out]).toEqual([1, expect.stringMatching(/^> 2 {2}client \d sends ACQUIRE to lock/m)]);
    },
  );

  fullTest('in Python sends a message whose data has a field "to"', () => {
    expect(finality(['init', 'party', 'python', 'transfers.py', ...BANK]).code).toBe(0);
    const script = [
      'import json, transfers',
      'party = transfers.Party({}, {})',
      'party.response = {"sends": []}',
      'party.send("bank", "PAY", to="alice")',
      'print(json.dumps(party.response["sends"]))',
    ].join('\n');
    const env = { ...process.env, FINALITY_DATA_DIR: path };
    const sends = execFileSync('python3', ['-B', '-c', script], { cwd: path, env, encoding: 'utf8' });
    expect(JSON.parse(sends)).toEqual([{ to: 'bank', event: { type: 'PAY', to: 'alice' } }]);
  });

  test('overwrites no file', () => {
    const before = read('bank.py');
    expect([finality(['init', 'party', 'python', ...BANK]).code, read('bank.py')]).toEqual([65, before]);
  });
});

test('a saved failure from elsewhere cannot name a model to be loaded', () => {
  written('other.ts', read('payment.ts'));
  appendFileSync(join(path, 'other.ts'), "import { writeFileSync } from 'node:fs';\nwriteFileSync('loaded', '');\n");
  const about = { target: 'builtin:reference', system: 'other.ts', as: 'bank', party: 'bank' };
  const failure = { format: 'composite-finality/party-failure', version: 1, ...about, events: [{ kind: 'start' }] };
  const { code, err } = finality(['replay', written('failure.json', JSON.stringify(failure))]);
  expect([code, err]).toEqual([64, expect.stringContaining('give --system FILE')]);
  expect(existsSync(join(path, 'loaded'))).toBe(false);
});
