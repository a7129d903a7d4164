/** The vendor's tutorial as an ordinary user on a machine without a compiler, and on one that also stands in for a system without /proc. */
import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { waitUntil } from '../conformance/io/clock.ts';
import { program } from './conformance/harness/fence/outside.ts';
import { packInto } from './packed.ts';
import { blocksOf, missingFrom, runBlocks } from './page-commands.ts';

const NOBODY = 65_534;
const user = process.getuid?.() === 0 ? NOBODY : undefined;
/** That user can reach this folder, and perhaps none of root's. So Node and npm are copied into it. */
const machine = mkdtempSync('/tmp/finality-bare-');
const [bin, noProc] = [join(machine, 'bin'), join(machine, 'no-proc.cjs')];
let packed: string;

const npmSetting = (name: string): string => execFileSync('npm', ['config', 'get', name], { encoding: 'utf8' }).trim();

beforeAll(() => {
  chmodSync(machine, 0o755);
  packed = packInto(machine);
  mkdirSync(bin);
  cpSync(process.execPath, join(bin, 'node'));
  cpSync(program('no-proc.cjs'), noProc);
  const npmScript = execFileSync('npm', ['exec', '--call', 'echo "$npm_execpath"'], { encoding: 'utf8' }).trim();
  cpSync(join(npmScript, '../..'), join(machine, 'npm'), { recursive: true });
  for (const name of ['npm', 'npx']) symlinkSync(join(machine, 'npm', 'bin', `${name}-cli.js`), join(bin, name));
  /** The page itself removes a folder by `rm`. */
  for (const name of ['sh', 'rm']) symlinkSync(`/bin/${name}`, join(bin, name));
});
afterAll(() => rmSync(machine, { recursive: true, force: true }));

function folderOfUser(name: string): string {
  const path = join(machine, name);
  mkdirSync(path, { recursive: true });
  if (user !== undefined) chownSync(path, user, user);
  return path;
}

test.each([
  ['with Node alone', 'alone', {}],
  ['without /proc', 'no-proc', { NODE_OPTIONS: `--require ${noProc}` }],
])(
  'the tutorial shows its bug %s, and its gate names the power cut',
  async (_, name, variables) => {
    const env = {
      ...{ PATH: bin, HOME: folderOfUser('home'), TMPDIR: folderOfUser(`${name}-tmp`), NO_COLOR: '1' },
      ...{ FINALITY_PACKAGE: packed, NODE_EXTRA_CA_CERTS: process.env.CERTIFICATES_FOR_NPM },
      ...{ npm_config_registry: npmSetting('registry'), npm_config_update_notifier: 'false' },
      ...variables,
    };
    const { ran } = runBlocks(blocksOf('docs/guides/vendor.md'), undefined, { path: folderOfUser(name), env, user });
    for (const { commands, code, output, shown: onPage } of ran.slice(0, -1)) {
      /** Without a compiler, larger gaps may take the place of those that the page shows for its first pass. */
      const shown = commands === 'npx vitest run' ? onPage.replace(/^Not tested: .*\n/gm, '') : onPage;
      expect([code, missingFrom({ output, shown })], `${commands}\n${output}`).toEqual([0, []]);
    }
    const gate = ran.at(-1)?.output.replace(/\s+/g, ' ');
    expect(gate).toMatch(/Tests \d+ passed.*the warning power-not-cut/);
    const leftovers = () => readdirSync(env.TMPDIR).filter((each) => each.startsWith('finality'));
    await waitUntil(async () => leftovers().length === 0, 30_000);
    expect(leftovers()).toEqual([]);
  },
  900_000,
);
