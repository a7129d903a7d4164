// A participant of three-phase commit, with one watchdog that gets a new id each time.
import { log, serve } from './wire.mjs';

let phase = 'working';
let hasAsked = false;
let watchdog = null;
let serial = 0;
let out;

const send = (to, type) => out.sends.push({ to, event: { type } });

function disarm() {
  if (watchdog !== null) out.timers.cancel.push(watchdog);
  watchdog = null;
}

function arm(ms) {
  disarm();
  watchdog = `watchdog-${++serial}`;
  out.timers.start.push({ id: watchdog, ms });
}

function decide(outcome) {
  disarm();
  phase = outcome;
  log(`decided: ${outcome}`);
}

function receive({ type, from }) {
  switch (type) {
    case 'VOTE':
      if (phase !== 'working') break;
      phase = 'uncertain';
      send('coordinator', 'YES');
      arm(2000);
      break;
    case 'REFUSE':
      if (phase !== 'working') break;
      send('coordinator', 'NO');
      decide('aborted');
      break;
    case 'PRECOMMIT':
      if (phase !== 'uncertain') break;
      phase = 'precommitted';
      send('coordinator', 'ACK');
      arm(2000);
      break;
    case 'COMMIT':
      if (phase === 'precommitted') decide('committed');
      break;
    case 'ABORT':
      if (phase === 'uncertain') decide('aborted');
      break;
    case 'ASK': {
      const answer = { precommitted: 'PRECOMMIT', committed: 'COMMIT', aborted: 'ABORT' }[phase];
      if (answer) send(from, answer);
    }
  }
}

function timeOut() {
  watchdog = null;
  if (phase === 'precommitted') return decide('committed');
  if (hasAsked) return decide('aborted');
  hasAsked = true;
  send('participant', 'ASK');
  arm(1000);
}

await serve('participant', (method, params) => {
  out = { sends: [], timers: { start: [], cancel: [] } };
  if (method === 'party.timer') timeOut();
  else if (params.event) receive(params.event);
  const value = phase === 'uncertain' ? { uncertain: hasAsked ? 'asking' : 'waiting' } : phase;
  return { ...out, state: { value } };
});
