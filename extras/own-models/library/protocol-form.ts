/** Lets a user's file import `defineProtocol` and its helpers, and compiles what the file defines with them. */

import type { DefinitionForm } from '../../../runs/kinds/definitions.ts';
import { protocolAnswer } from '../protocol/model/closing.ts';
import * as definition from '../protocol/model/definition.ts';

export const PROTOCOL_FORM: DefinitionForm = { exports: definition, compileProtocol: protocolAnswer };
