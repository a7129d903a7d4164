/** A booking sink, on PostgreSQL (`--postgres URL`) or on a file. `--release-on-timer` plants a fault. */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { serve } from '../coordinator/rpc.ts';
import { ledger } from './ledger.ts';
import { type Entry, Middleware } from './middleware.ts';

const { values } = parseArgs({
  options: {
    data: { type: 'string', default: '.' },
    port: { type: 'string', default: '0' },
    postgres: { type: 'string' },
    'release-on-timer': { type: 'boolean' },
  },
});

/** Wrong on purpose: "nothing was heard in time, so the room is free again". The log may hold COMMIT by then. */
class ReleasesOnTimer extends Middleware {
  protected override expired(entry: Entry): Promise<Entry> {
    return entry.state === 'PREPARED' ? this.release(entry) : super.expired(entry);
  }
}

const rooms =
  values.postgres === undefined
    ? ledger(join(values.data, 'ledger'))
    : await (await import('./bookings.ts')).bookings(values.postgres);
const Sink = values['release-on-timer'] ? ReleasesOnTimer : Middleware;
const sink = new Sink('hotel', rooms, join(values.data, 'handles'));
serve(Number(values.port), (method, params) => sink.handle(method, params));
