/** Holds the fields of `part.ts` that a worker and the reader of drafts need. */

import type { Part } from '../../bin/part.ts';
import * as form from './library/protocol-form.ts';
import type { SentProtocol } from './protocol/system.ts';
import * as system from './protocol/system.ts';

export const OWN_MODELS: Part = {
  name: 'own-models',
  definitions: () => [form.PROTOCOL_FORM],
  engines: () => [{ kind: system.PROTOCOL, received: (sent) => new system.ProtocolSystem(sent as SentProtocol) }],
};
