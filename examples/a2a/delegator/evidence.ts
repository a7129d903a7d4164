/** When a statement counts: section 7 of docs/extras/a2a/a2a-compensation-extension.md, with the numbers that it has there. */
import { type AgentCard, verifyAgentCardSignature } from '@a2a-js/sdk';
import canonicalize from 'canonicalize';
import {
  COMPENSATION_URI,
  type ExtensionParams,
  extensionParamsSchema,
  STATEMENT_LIMIT,
  STATEMENT_TYPE,
  type Statement,
  statementSchema,
} from 'composite-finality/a2a';
import { compactVerify, decodeProtectedHeader, importJWK, type JWK } from 'jose';
import type { Delegation } from './records.ts';

function refuse(why: string): never {
  throw new Error(`The statement does not count: ${why}`);
}

export class Evidence {
  /** The extension's data in a card that a trusted key has signed; throws if the card proves nothing. */
  async trustedParams(card: AgentCard, organization: string, cardKeys: readonly JWK[]): Promise<ExtensionParams> {
    await this.verifyCard(card, cardKeys);
    const declared = card.capabilities?.extensions?.find(({ uri }) => uri === COMPENSATION_URI);
    const params = extensionParamsSchema.parse(declared?.params);
    if (params.organization !== organization) throw new Error(`The card is that of ${params.organization}`);
    return params;
  }

  verifyCard(card: AgentCard, cardKeys: readonly JWK[]): Promise<void> {
    return verifyAgentCardSignature(async (kid) => {
      const jwk = cardKeys.find((each) => each.kid === kid);
      if (jwk === undefined) throw new Error(`The card is signed with ${kid}, which is not trusted`);
      return jwk;
    })(card);
  }

  /** The payload of a statement that counts, and its text; throws if it does not count. */
  async counted(
    jws: string,
    params: ExtensionParams,
    delegation: Delegation,
  ): Promise<{ readonly statement: Statement; readonly text: string }> {
    if (jws.length > STATEMENT_LIMIT) refuse('it is too long (1)');
    const { alg, kid, typ, ...others } = decodeProtectedHeader(jws);
    if (alg !== 'EdDSA' || typ !== STATEMENT_TYPE || Object.keys(others).length > 0) refuse('its header is wrong (1)');
    const payload = await this.signedPayload(jws, kid, params);
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(payload);
    const statement = this.statementIn(text);
    for (const member of ['organization', 'taskId', 'key'] as const)
      if (statement[member] !== delegation[member]) refuse(`it has another ${member} (5)`);
    return { statement, text };
  }

  async signedPayload(jws: string, kid: string | undefined, params: ExtensionParams): Promise<Uint8Array> {
    const jwk = params.keys.find((each) => each.kid === kid);
    if (jwk === undefined || params.revoked?.includes(jwk.kid) === true) refuse(`the key ${kid} is not valid (3)`);
    return (await compactVerify(jws, await importJWK(jwk, 'EdDSA'))).payload;
  }

  statementIn(text: string): Statement {
    const parsed: unknown = JSON.parse(text);
    if (canonicalize(parsed) !== text) refuse('its payload is not RFC 8785 text (4)');
    return statementSchema.parse(parsed);
  }
}
