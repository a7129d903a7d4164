import { build } from '../core.mjs';

export const createSink = build({ ways: { name: 'answers-first-webhooks', answersFirst: true, capabilities: { webhooks: true } } });
