/**
 * Reads an OpenAPI 3 or Swagger 2 document for `openapi.ts` and `id-makers.ts`: its operations, and the fields of their requests and responses. A
 * `OpenApiNode` is any object of the document. Fields come as pairs of a dotted name and an example (`leavesOf`), and `hasActionWord(PATTERN)(operation)`
 * tests the word that says what an operation does.
 */

import { isObject, leavesOf, textWithPlaceholdersFilled, valueAtJsonPointer } from '../../../conformance/io/values.ts';
import { oneForEachAction } from './body-actions.ts';
import { AMOUNT } from './leaves.ts';
import { type ApiOperation, hasActionWord, type OpenApiNode, withoutParameterNames } from './operations.ts';
import { listOf, type Schemas } from './schemas.ts';
import { HOLDS, LOGS_IN } from './words.ts';

/** Returns the path of the operation's server, such as `/api/v1`. The servers of an operation replace those of its path, and those the document's. */
function baseOf(document: OpenApiNode, ...inner: readonly OpenApiNode[]): string {
  const [server] = [...inner, document].flatMap(({ servers }) => listOf(servers));
  const url = String(document.basePath ?? valueAtJsonPointer(server, '/url') ?? '');
  const whole = textWithPlaceholdersFilled(url, (name) => valueAtJsonPointer(server, `/variables/${name}/default`));
  return /^(?:[^/]*\/\/[^/]*)?(\/[^{?]*?)\/?$/.exec(whole)?.[1]?.replace(/^\/$|^\/\/.*/, '') ?? '';
}

export class ApiDocument {
  readonly operations: readonly ApiOperation[];
  private readonly schemas: Schemas;
  private readonly responseFields = new Map<ApiOperation, ReturnType<typeof leavesOf>>();

  constructor(document: OpenApiNode, schemas: Schemas) {
    this.schemas = schemas;
    this.operations = Object.entries(this.schemas.dereferenced(document.paths)).flatMap(([path, written]) => {
      const item = path.startsWith('/') ? this.schemas.dereferenced(written) : {};
      return ['post', 'put', 'patch', 'delete', 'get']
        .filter((method) => isObject(item[method]))
        .flatMap((method) => {
          const node = this.schemas.dereferenced(item[method]);
          const all = [item, node]
            .flatMap((each) => listOf(each.parameters))
            .map((each) => this.schemas.dereferenced(each));
          const parameters = [...new Map(all.map((each) => [`${each.in} ${each.name}`, each])).values()];
          const operation = {
            method: method.toUpperCase(),
            path,
            base: baseOf(document, node, item),
            node,
            parameters,
          };
          return oneForEachAction(operation, this.bodyOf(operation)[1], this.schemas);
        });
    });
  }

  /** Whether the operation is a login. Its name is not enough: `/auth` may also authorize a card, and `/sessions` begin a checkout. */
  logsIn(operation: ApiOperation): boolean {
    if (!hasActionWord(LOGS_IN)(operation)) return false;
    const fields = this.fieldsOf(operation)
      .map(([name]) => name)
      .join();
    return /passw|secret/i.test(fields) || !(AMOUNT.test(fields) || /card|iban|\bpan\b/i.test(fields));
  }

  /** Whether the operation is the `/authorize` of OAuth, which is named like a hold, and holds nothing. */
  isOAuthAuthorize(operation: ApiOperation): boolean {
    if (!hasActionWord(HOLDS)(operation)) return false;
    const names = [operation.path, ...this.fieldsOf(operation).map(([name]) => name)].join();
    return /oauth|oidc|openid|(response|grant).?type|redirect.?uri|\bscope\b/i.test(names);
  }

  /** Returns the fields of the operation's body, form and query, with their examples. */
  fieldsOf(operation: ApiOperation): ReturnType<typeof leavesOf> {
    const named = operation.parameters.filter((each) => each.in === 'query' || each.in === 'formData');
    const examples = named.map(
      (each) => [String(each.name), this.schemas.sample(each, String(each.name), true)] as const,
    );
    return [...leavesOf(this.schemas.sample(this.bodyOf(operation)[1], '', true)), ...examples];
  }

  // Finds an operation. The names of the parameters in the path do not matter.
  operationAt(method: string, path: string): ApiOperation | undefined {
    return this.operations.find(
      (each) => each.method === method && withoutParameterNames(each.path) === withoutParameterNames(path),
    );
  }

  responseFieldsOf(operation: ApiOperation): ReturnType<typeof leavesOf> {
    const fields = this.responseFields.get(operation) ?? leavesOf(this.successOf(operation)[1]);
    this.responseFields.set(operation, fields);
    return fields;
  }

  bodyOf({ node, parameters }: ApiOperation): readonly [type: string, media: OpenApiNode | undefined] {
    return this.schemas.mediaOf(node.requestBody ?? parameters.find((each) => each.in === 'body'));
  }

  // Returns the status code and an example of the operation's successful response.
  successOf(operation: ApiOperation): readonly [code: string, sample: unknown] {
    const responses = this.schemas.dereferenced(operation.node.responses);
    const code = Object.keys(responses).find((each) => each.startsWith('2')) ?? 'default';
    const [, media] = this.schemas.mediaOf(responses[code]);
    return [code, this.schemas.sample(media?.schema, '', false) ?? this.schemas.sample(media, '', false)];
  }
}
