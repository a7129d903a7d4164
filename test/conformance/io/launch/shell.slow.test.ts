import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { withExecIfPossible } from '../../../../conformance/io/launch/shell.ts';

const said = (command: string) =>
  spawnSync('/bin/sh', ['-c', withExecIfPossible(command)], { encoding: 'utf8' }).stdout;

test.each([
  ['a program', 'sh -c "echo $PPID"'],
  ['one with settings before it', `DB=postgres NAME='a b; c' sh -c 'echo $PPID $DB $NAME'`, ' postgres a b; c'],
  ['one with settings by env', `env DB=postgres sh -c 'echo $PPID $DB'`, ' postgres'],
  ['one whose errors go elsewhere', `sh -c 'echo $PPID' 2>&1`],
  ['one with a command in an argument', `sh -c 'echo $PPID $0' \\\n  "$(echo "a b")" \\\n  c`, ' a b'],
  ['one with a variable before a quoted script', `sh "\${NONE:--c}" 'true; echo $PPID'`],
  ['one with a comment', `sh -c 'true; echo $PPID "#"' # it's all`, ' #'],
])('%s takes the place of the shell', (_, command, after = '') => {
  expect(said(command)).toBe(`${process.pid}${after}\n`);
});

test('several commands are all done', () => {
  expect(said(`cd / && sh -c 'pwd'; echo "a & b"`)).toBe('/\na & b\n');
});

test.each([
  'A=1 exec printenv A',
  'A=1 B=2 command printenv A B',
  'A=~/app.db printenv A',
  'A=$SPACED printenv A',
  'A=1 B="$A 2" printenv B',
  'A=1 B="$(echo "a b")" printenv A B',
  'A=a\\ b printenv A',
  'export A=1',
  'umask',
  "printf a # it's first\nprintf 'b'",
  `printf %s "$(echo "it's")"; printf 'b'`,
])('"%s" prints what it prints in the shell', (command) => {
  const env = { ...process.env, SPACED: 'a b' };
  const [ours, plain] = [withExecIfPossible(command), command].map((text) =>
    spawnSync('/bin/sh', ['-c', text], { env }),
  );
  expect([ours?.status, `${ours?.stdout}`]).toEqual([0, `${plain?.stdout}`]);
});

test.each([
  `printf %s "\${NONE:-"it's"}"; printf 'b'`,
  `printf %s $'it\\'s'; printf 'b'`,
  `printf %s $(#it's\necho a); printf 'b'`,
  `printf %s "$(echo a)" # and so on \\\nprintf 'b'`,
])('no quoting hides the second command of %j', (command) => {
  const { stdout } = spawnSync('bash', ['-c', withExecIfPossible(command)], { stdio: ['ignore', 'pipe', 'pipe'] });
  expect(`${stdout}`).toMatch(/.b$/);
});

test('a command may begin with exec itself', () => {
  expect(said('exec echo started')).toBe('started\n');
});

test.each([': > /dev/null', '. /dev/null', '(exit 3)', '! true', 'eval exit 4', 'command true', 'exit 5', 'cd /'])(
  '"%s", which only a shell can run, ends as it does there',
  (command) => {
    const statusOf = (text: string) => spawnSync('/bin/sh', ['-c', text]).status;
    expect(statusOf(withExecIfPossible(command))).toBe(statusOf(command));
  },
);
