/** Packages that are too heavy for a dependency: they are installed when a test asks for them, and they are kept with node_modules. */
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const cache = fileURLToPath(new URL('../node_modules/.cache/installed', import.meta.url));

/** Extra certificates double the time that Node needs to start. Tests stay on loopback, so only npm gets them. */
export function keepCertificatesForNpm(): void {
  const { env } = process;
  if (env.NODE_EXTRA_CA_CERTS !== undefined) env.CERTIFICATES_FOR_NPM = env.NODE_EXTRA_CA_CERTS;
  delete env.NODE_EXTRA_CA_CERTS;
}

export function npm(words: readonly string[], cwd: string): void {
  const env = { NODE_EXTRA_CA_CERTS: process.env.CERTIFICATES_FOR_NPM, ...process.env };
  execFileSync('npm', [...words, '--no-audit', '--no-fund'], { cwd, env, stdio: ['ignore', 'ignore', 'inherit'] });
}

/** Whether the process whose id is the target of this link has ended. */
function isAbandoned(lock: string): boolean {
  try {
    process.kill(Number(readlinkSync(lock)), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

/** Test files run in several processes, and two installations into one folder would spoil each other. */
export function exclusively(name: string, install: () => void): void {
  const lock = join(cache, `${name}.lock`);
  mkdirSync(cache, { recursive: true });
  for (;;) {
    try {
      symlinkSync(String(process.pid), lock);
      break;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      if (isAbandoned(lock)) rmSync(lock, { force: true });
      else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
    }
  }
  try {
    install();
  } finally {
    rmSync(lock, { force: true });
  }
}

/** Installs the packages of a folder from its lock file, unless they are there. */
export function installIn(folder: string): void {
  const [lock, installed] = [join(folder, 'package-lock.json'), join(folder, 'node_modules', '.installed-from.json')];
  exclusively(`example-${basename(folder)}`, () => {
    if (existsSync(installed) && readFileSync(installed).equals(readFileSync(lock))) return;
    npm(['ci', '--prefer-offline'], folder);
    copyFileSync(lock, installed);
  });
}

/** The folder that has them. Its name must change with `packages` and `more`, which goes into its package.json. */
export function installed(name: string, packages: readonly string[], more: object = {}): string {
  const folder = join(cache, name);
  exclusively(name, () => {
    /** Written last by npm. */
    if (existsSync(join(folder, 'package-lock.json'))) return;
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ private: true, type: 'module', ...more }));
    npm(['install', '--ignore-scripts', '--prefer-offline', ...packages], folder);
  });
  return folder;
}

/** The folder with the programs of a package of conda-forge, such as `valkey-server=9.1.0`. */
export function fromCondaForge(pinned: string): string {
  const folder = join(cache, pinned.replace('=', '-'));
  const done = join(folder, 'installed');
  exclusively(pinned, () => {
    if (existsSync(done)) return;
    const options = ['--quiet', '--yes', '--prefix', folder, '--override-channels', '--channel', 'conda-forge'];
    execFileSync('micromamba', ['create', ...options, pinned], { stdio: ['ignore', 'ignore', 'inherit'] });
    writeFileSync(done, '');
  });
  return join(folder, 'bin');
}
