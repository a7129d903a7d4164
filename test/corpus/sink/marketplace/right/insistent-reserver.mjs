import { build } from '../core.mjs';

export const createSink = build({ ways: { name: 'insistent-reserver', asksAgain: true, storeStrict: true, freeWhatCannotPost: true } });
