/**
 * Two-phase commit as four processes that talk over TCP. Each writes its own log, for `finality check --system`.
 *
 *     node two-phase.mjs FOLDER [--refuse] [--majority]
 *
 * With `--refuse`, the third manager refuses. `--majority` plants a bug: the coordinator is configured to wait for two votes only.
 */
import { fork } from 'node:child_process';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';

const PARTIES = { coordinator: ['coordinator'], manager: ['manager 1', 'manager 2', 'manager 3'] };
const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    refuse: { type: 'boolean' },
    majority: { type: 'boolean' },
    index: { type: 'string' },
    port: { type: 'string' },
  },
});
const [folder = 'logs'] = positionals;

/** Returns the function that logs one event, with the state after it and the messages that it sends. */
function openLog(id) {
  const file = join(folder, `${id.replace(' ', '-')}.ndjson`);
  let seq = 0;
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, '');
  return (method, params, value, sends = []) =>
    appendFileSync(file, `${JSON.stringify({ seq: ++seq, method, params, result: { state: { value }, sends } })}\n`);
}

const lineOf = (type, from) => `${JSON.stringify({ type, from })}\n`;
const onMessage = (socket, handle) => createInterface({ input: socket }).on('line', (line) => handle(JSON.parse(line)));

function runCoordinator() {
  const log = openLog('coordinator');
  const votes = flags.majority ? 2 : PARTIES.manager.length;
  const prepared = new Set();
  /** A manager closes its side of the connection once it has voted or refused. */
  const heard = [];
  const decide = () => {
    const [event, state, type] =
      prepared.size >= votes ? ['DECIDE', 'committed', 'COMMIT'] : ['GIVE_UP', 'aborted', 'ABORT'];
    log('party.event', { event: { type: event } }, state, [{ to: 'manager', event: { type } }]);
    for (const socket of heard) socket.end(lineOf(type, 'coordinator'));
    server.close();
  };
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    onMessage(socket, (event) => {
      prepared.add(event.from);
      log('party.message', { event }, 'collecting');
    }).on('close', () => {
      if (heard.push(socket) === PARTIES.manager.length) decide();
    });
  });
  log(
    'party.start',
    { id: 'coordinator', role: 'coordinator', index: 0, input: { votes }, parties: PARTIES },
    'collecting',
  );
  server.listen(0, '127.0.0.1', () => {
    const [, program, ...given] = process.argv;
    for (const index of PARTIES.manager.keys())
      fork(program, [...given, `--index=${index}`, `--port=${server.address().port}`]);
  });
}

function runManager(index, port) {
  const id = PARTIES.manager[index];
  const log = openLog(id);
  const socket = connect(port, '127.0.0.1');
  log('party.start', { id, role: 'manager', index, parties: PARTIES }, 'working');
  if (flags.refuse && index === 2) {
    log('party.event', { event: { type: 'REFUSE' } }, 'aborted');
    socket.end();
  } else {
    log('party.event', { event: { type: 'PREPARE' } }, 'prepared', [
      { to: 'coordinator', event: { type: 'PREPARED' } },
    ]);
    socket.end(lineOf('PREPARED', id));
  }
  onMessage(socket, (event) => log('party.message', { event }, event.type === 'COMMIT' ? 'committed' : 'aborted'));
}

if (flags.index === undefined) runCoordinator();
else runManager(Number(flags.index), Number(flags.port));
