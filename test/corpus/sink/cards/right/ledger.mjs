// Reserves in a ledger of its own and never calls world.reserve; keeps what could not be posted for the operator.
import { build } from '../core.mjs';

export const createSink = build({ ways: { ledger: true, keepRefused: true } });
