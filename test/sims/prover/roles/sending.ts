/** The actions with which a role sends, without the types of a protocol's messages. */
import { messages } from '../../../../index.ts';
import type { AnyStates } from '../../../drafts/edited.ts';

type Fields = (given: { readonly context: AnyStates; readonly event: AnyStates }) => object;

export const { send, reply } = messages() as {
  send(to: string, type: string, fields?: Fields): AnyStates;
  reply(type: string, fields?: Fields): AnyStates;
};
