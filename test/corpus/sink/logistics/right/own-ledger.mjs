// Reservations are kept in a ledger of its own; world.* is about effects only.
import { build } from '../core.mjs';
export const createSink = build({ ways: { ownLedger: true } });
