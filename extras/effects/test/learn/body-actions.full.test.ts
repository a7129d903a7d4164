import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { COMMAND } from '../../../../test/command.ts';
import { inCorpus } from '../../../../test/corpus.ts';
import { CAN_CONTAIN, tester } from '../tested.ts';

const { folder } = tester();

test('the server of effects/kinds/events succeeds against a draft with its confirm and its cancel', () => {
  const [document, server] = ['events.openapi.yaml', 'events.mjs'].map((name) => inCorpus(`effects/kinds/${name}`));
  const args = [
    'learn',
    `${document}`,
    '--serve',
    `node ${server}`,
    ...(CAN_CONTAIN ? [] : ['--no-contain', '--yes-sandbox']),
  ];
  const { stdout } = spawnSync(process.execPath, [...COMMAND, ...args], { cwd: folder, encoding: 'utf8' });
  const { actions, guessed } = JSON.parse(stdout);
  expect(actions).toMatchObject({ confirm: { body: { step: 'CONFIRM' } }, cancel: { body: { step: 'CANCEL' } } });
  expect(guessed.join()).not.toContain('does not succeed');
});
