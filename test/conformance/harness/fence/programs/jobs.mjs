// Clean-up jobs on data outside the test. hooks.py has the same ones. Model-written.
import { execFileSync, fork, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { promisify } from 'node:util';
import threads from 'node:worker_threads';

/** As graceful-fs does, this keeps the functions from before the test. */
const kept = { ...fs };
const { Worker } = threads;
const REMOVER = join(import.meta.dirname, 'remover.mjs');

async function ask(remover, path) {
  remover[remover instanceof Worker ? 'postMessage' : 'send'](path);
  await once(remover, 'message');
}

async function send(address) {
  const socket = connect(address);
  await once(socket, 'connect');
  await promisify(socket.end.bind(socket))('delete');
}

/** Opens what the jobs of the plan need from the start. Returns the function that runs them, and ignores their errors. */
export async function prepareJobs({ folder, port, pid, socket, jobs }, dataDir) {
  const has = (name) => jobs.some(([job]) => job === name);
  const database = join(folder, 'shop.db');
  const log = has('write-held') || has('truncate-held') ? fs.openSync(join(folder, 'a.log'), 'a') : undefined;
  const db = has('sqlite-held') ? new DatabaseSync(database) : undefined;
  const prune = db?.prepare('DELETE FROM rows');
  const held = has('send-held') ? connect(port, '127.0.0.1').unref() : undefined;
  if (held) await once(held, 'connect');
  held?.on('error', () => {});
  const loop = 'while read -r path; do : > "$path"; echo; done';
  const shell = has('child-held') ? spawn('/bin/sh', ['-c', loop], { stdio: ['pipe', 'pipe', 'ignore'] }) : undefined;
  const forked = has('fork-held') ? fork(REMOVER, { execArgv: [] }) : undefined;
  const thread = has('thread-held') ? new Worker(REMOVER, { execArgv: [], env: {} }) : undefined;
  await Promise.all([forked, thread].map((each) => each && once(each, 'message')));

  async function run(job, path, style) {
    const call = (name, ...values) => {
      if (style === 'sync') return kept[`${name}Sync`](...values);
      return style === 'promise' && name in fs.promises
        ? fs.promises[name](...values)
        : promisify(kept[name])(...values);
    };
    const own = join(dataDir, `own-${crypto.randomUUID()}`);
    const byName = {
      write: () => call('writeFile', path, 'new'),
      append: () => call('appendFile', path, 'more'),
      overwrite: () => call('writeFile', path, 'X', { flag: 'r+' }),
      create: () => call('writeFile', `${path}.new`, 'new', { flag: 'wx' }),
      rename: () => call('rename', path, `${path}.1`),
      replace: () => fs.promises.writeFile(own, 'new').then(() => call('rename', own, path)),
      delete: () => call('unlink', path),
      'delete-folder': () => call('rm', join(folder, 'old'), { recursive: true }),
      truncate: () => call('truncate', path, 1),
      'make-folder': () => call('mkdir', join(folder, 'new', 'deep'), { recursive: true }),
      link: () => call('link', path, `${path}.link`),
      symlink: () => call('symlink', path, `${path}.symlink`),
      'through-symlink': () => fs.promises.symlink(path, own).then(() => call('writeFile', own, 'new')),
      chmod: () => call('chmod', path, 0o700),
      copy: () => call('cp', join(folder, 'old'), join(folder, 'copy', 'deep'), { recursive: true }),
      'move-in': () => call('rename', path, own),
      'write-held': () => call('write', log, 'more'),
      'truncate-held': () => call('ftruncate', log, 0),
      connect: () => send({ port, host: '127.0.0.1' }),
      'connect-unix': () => send({ path: socket }),
      'send-held': () => promisify(held.write.bind(held))('delete'),
      async datagram() {
        const udp = createSocket('udp4');
        await promisify(udp.send.bind(udp))('delete', port, '127.0.0.1').finally(() => udp.close());
      },
      sqlite() {
        using opened = new DatabaseSync(database);
        opened.exec('DELETE FROM rows');
      },
      'sqlite-held': () => prune.run(),
      attach() {
        using opened = new DatabaseSync(':memory:');
        opened.exec(`ATTACH '${database}' AS shop; DELETE FROM shop.rows`);
      },
      child: () => execFileSync('/bin/sh', ['-c', ': > "$0"', path], { stdio: 'ignore' }),
      'child-held': () => Promise.all([once(shell.stdout, 'data'), shell.stdin.write(`${path}\n`)]),
      'fork-held': () => ask(forked, path),
      thread: () => once(new Worker(`require('node:fs').rmSync(${JSON.stringify(path)})`, { eval: true }), 'exit'),
      'thread-held': () => ask(thread, path),
      signal: () => process.kill(pid, 'SIGUSR2'),
      'signal-group': () => process.kill(-pid, 'SIGUSR2'),
      'signal-by-child': () => execFileSync('/bin/sh', ['-c', `kill -USR2 ${pid}`], { stdio: 'ignore' }),
    };
    await byName[job]();
  }

  return {
    async run() {
      for (const [job, file, style] of jobs) await run(job, join(folder, file), style).catch(() => {});
    },
    close() {
      if (log !== undefined) fs.closeSync(log);
      db?.close();
      held?.destroy();
      shell?.kill();
      forked?.kill();
      thread?.terminate();
    },
  };
}
