/** A value reaches a command as exactly that text. The real shells are the judges. */

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { filledCommand } from '../../../../conformance/io/launch/filled-command.ts';
import { shellWord, withExecIfPossible } from '../../../../conformance/io/launch/shell.ts';
import { PLACEHOLDER } from '../../../../conformance/io/values.ts';
import { seedOr, sizeOf } from '../../../search.ts';

const cwd = mkdtempSync(join(tmpdir(), 'filled-test-'));
writeFileSync(join(cwd, 'a'), '');
afterAll(() => rmSync(cwd, { recursive: true }));

const filled = (command: string, value: string): string =>
  withExecIfPossible(filledCommand(command, PLACEHOLDER, (name) => (name === 'v' ? value : undefined)));

const PIECES = [
  ...' \t\n\'"\\$`*?#;&|<>()~!=a1é😀',
  '$(touch marker)',
  '`touch marker`',
  '$HOME',
  '{v}',
  '$&',
  'EOF',
  '\nEOF\n',
  '\nFINALITY_END\n',
];
const values = fc.array(fc.constantFrom(...PIECES), { maxLength: 6 }).map((pieces) => pieces.join(''));
const PARTS = [
  '{v}',
  "'{v}'",
  '"{v}"',
  `"it's {v}"`,
  `'say "{v}"'`,
  "\\'",
  '\\"',
  'a#',
  "'\\{v}'",
  '"\\{v}"',
  '\\{v}',
  "'$(x'",
  `\${none:-{v}}`,
  `"\${none:-{v}}"`,
];

const { script } = fc.letrec<{ script: string; command: string; word: string }>((tie) => ({
  word: fc.oneof(
    { maxDepth: 2 },
    fc.array(fc.constantFrom(...PARTS), { minLength: 1, maxLength: 3 }).map((parts) => parts.join('')),
    fc.constant('"`printf \'[%s]\' {v} \'{v}\' \\"{v}\\"`"'),
    tie('command').map((command) => `"$( ${command}\nprintf .)"`),
  ),
  command: fc
    .tuple(tie('word'), tie('word'))
    .chain(([a, b]) =>
      fc.constantFrom(
        `printf '[%s]' ${a} ${b}`,
        `(x=${a}; printf '[%s]' "$x") # it's {v}`,
        `case a in a) printf '[%s]' ${a};; esac`,
        `printf '[%s]' $((1 << 2)) ${a}`,
        `cat <<EOF\nit's "{v}" $(printf '[%s]' '{v}' {v})\n{v}\nEOF`,
        `cat <<'EOF'; cat <<-"E F"\n$HOME \` \\{v} '\n{v}\nEOF\n\t{v}\n\tE F`,
      ),
    ),
  script: fc.array(tie('command'), { minLength: 1, maxLength: 3 }).map((commands) => commands.join('\n')),
}));

describe.each(['/bin/sh', 'bash'])('in %s', (shell) => {
  /** If its stdin is a socket, as a pipe of Node.js is, bash may take itself for a remote shell and read `~/.bashrc`. */
  const stdio = ['ignore', 'pipe', 'pipe'] as const;
  const printed = (command: string): string =>
    execFileSync(shell, ['-c', command], { cwd, encoding: 'utf8', stdio: [...stdio] });

  it('a command does with any value what it does with a plain word', async () => {
    const law = fc.property(script, values, (command, value) => {
      expect(printed(filled(command, value))).toBe(
        printed(command.replaceAll('{v}', 'WORD')).replaceAll('WORD', () => value),
      );
      expect(readdirSync(cwd)).toEqual(['a']);
    });
    await fc.assert(law, { seed: seedOr(1), numRuns: sizeOf({ sample: 60, whole: 1_000 }) });
  }, 300_000);

  it('a value stays text in the script of a second shell', async () => {
    const inner = `printf '[%s]' {v} 'a {v}' "it's {v}" "$(printf %s. {v})"`;
    const inDouble = (text: string) => `"${text.replace(/["\\$]/g, '\\$&')}"`;
    const command = [
      `sh -c ${inDouble(inner)}`,
      `env -i /bin/bash --norc -eo pipefail -c ${shellWord(inner)}`,
      `eval ${inDouble(`sh -ec ${shellWord(inner)}`)}`,
      `sh -c 'printf %s "$1"' sh {v}`,
      `bash -o errexit -c ${shellWord(inner)}`,
      `sh -c \\\n  ${shellWord(inner)}`,
      `sh -c -- ${shellWord(inner)}`,
      `sh -c -e ${shellWord(inner)}`,
      `SHELL=sh; "$SHELL" -c ${shellWord(inner)}`,
      `SHELL=/bin/sh flock a -c ${shellWord(inner)}`,
      `timeout 60 flock a sh -c ${shellWord(inner)}`,
      `inside() { shift; "$@"; }; inside mysql sh -c ${shellWord(inner)}`,
      `inside() { shift 2; "$@"; }; inside test -- bash -c ${shellWord(inner)}`,
      `(trap ${shellWord(inner)} EXIT)`,
      'eval printf %s. {v} "a{v}"',
    ].join('\n');
    const plain = printed(command.replaceAll('{v}', 'WORD'));
    const law = fc.property(values, (value) => {
      expect(printed(filled(command, value))).toBe(plain.replaceAll('WORD', () => value));
    });
    await fc.assert(law, { seed: seedOr(1), numRuns: sizeOf({ sample: 30, whole: 500 }) });
  }, 300_000);

  it('a plain word does not join the syntax beside it', () => {
    expect(printed(filled('x=a; echo $x{v} $(({v} + 1)) {v}>&1', '2'))).toBe('a2 3 2\n');
  });

  it('the program still takes the place of the shell', () => {
    const { pid, stdout } = spawnSync(shell, ['-c', filled(`A={v} sh -c 'echo $$ "$A"'`, "it's; so")], {
      stdio: [...stdio],
    });
    expect(String(stdout)).toBe(`${pid} it's; so\n`);
  });
});

const RUNS = 'Ann $(touch marker) Lee';

it.each([
  `./locked 'echo "{v}"'`,
  `sh locked.sh "cd /srv && report {v}"`,
  `heroku-like --command 'unknown-tool {v}'`,
  `tar --to-command='cat > {v}' -xf a.tar`,
  `echo 'echo {v}' | sh`,
  `echo {v} | xargs -I@ sh -c 'echo @'`,
  `echo 'echo {v}' > job.sh; sh job.sh`,
  'bash <<EOF\nreport "{v}"\nEOF',
  'bash <<< "report {v}"',
  'ssh host <<EOF\nreport {v}\nEOF',
  'name={v}; sh -c "echo $name"',
  'name={v}; eval "echo $name"',
  'sh -c "echo $(printf %s {v})"',
  `sh -c 'eval "echo $1"' sh {v}`,
  'sh -c {v}',
  'watch echo {v}',
  `sudo -u mysql -H sh -c 'report {v}'`,
  'echo {v} | docker exec -i mysql sh',
  'make pay NAME={v}',
  'NAME={v} timeout 5 make pay',
  'echo "NAME={v}" > vars; . ./vars',
  'printf "NAME=%s" {v} | tee vars; sh vars',
  'printf "report %s" {v} >> job; ./job',
  `awk 'BEGIN { system("echo {v}") }'`,
  `python3 -c 'import os; os.system("report {v}")'`,
])('stops where a second shell may run a value: %s', (command) => {
  expect(() => filled(command, RUNS)).toThrow(/the value of \{v\} .* give it apart/);
  expect(() => filled(command, 'Ann Lee')).not.toThrow();
});

it.each([
  `./notify {v} "Dear {v}," --name="{v}" '{"name": "{v}"}'`,
  'sh pay.sh "{v}" -c {v}',
  `curl -d 'note=test {v}' -H "X-Name: {v}" "$URL" | jq .id`,
  `timeout 5 psql -c "insert into names values ('{v}')"`,
  `./sql -c "update people set name = '{v}'"`,
  `grep -c "echo {v}" log`,
  `echo "test {v}" > note`,
  `python3 -c 'import sys; print(sys.argv[1])' {v}`,
  'eval "$(rbenv init -)"; ruby pay.rb {v}',
  'flock lock node pay.mjs "{v}"',
  'NAME={v} node pay.mjs',
  `docker exec cache redis-cli eval 'return ARGV[1]' 0 {v}`,
  'make build && NAME={v} node pay.mjs',
  '. venv/bin/activate; echo {v} > name; ./pay name',
  `timeout 5 psql -d dash -c "insert into names values ('{v}')"`,
  `timeout 5 curl -d 'note=test {v}' http://localhost/script`,
])('gives an ordinary program the value as it is: %s', (command) => {
  expect(filled(command, RUNS)).toContain(`_0=${shellWord(RUNS)}; `);
});

it('quotes a value for the shell behind ssh, but not for its options', () => {
  const ssh = 'ssh() { printf "[%s]" "$2"; shift 3; sh -c "$*"; }\n';
  const printed = execFileSync(
    'sh',
    ['-c', ssh + filledCommand('ssh -i {v} host printf %s {v}', PLACEHOLDER, () => RUNS)],
    { cwd },
  );
  expect(String(printed)).toBe(`[${RUNS}]${RUNS}`);
});

it('refuses what cannot be text', () => {
  expect(() => filled('echo {v}', 'a\0')).toThrow('{v} has a NUL');
  expect(() => filled("sh -c 'echo `echo {v}`'", 'a b')).toThrow('give it apart');
  expect(() => filled('echo $(({v}))', 'a[$(touch marker)]')).toThrow('no whole number');
});
