/**
 * Finds the *maker* of an id in an OpenAPI document: the operation that a client must send first in order to get that id. For example, `POST /carts` is the
 * maker for `/carts/{id}/checkout`. The document does not say so, and so this is a guess from paths and field names. `openapi.ts` uses it to put its made-up
 * requests in order. `hasActionWord(PATTERN)` tests an operation's word, and `commitsAbortsOrUndoes` whether a word commits, aborts or undoes.
 */

import { leavesOf } from '../../../conformance/io/values.ts';
import type { ApiDocument } from './api-document.ts';
import { fieldNamed, fieldOfNewId, type IdFields, idFieldsIn, namesOneKindOfId } from './id-fields.ts';
import {
  type ApiOperation,
  actionWordOf,
  commitsAbortsOrUndoes,
  hasActionWord,
  isCommand,
  parametersInPath,
  parentOf,
  stepsBefore,
  withoutParameterNames,
} from './operations.ts';
import { HOLDS, lastWord, MAKES, nounAfterVerb, nounOf, REGISTERS, WEBHOOK } from './words.ts';

/** The `later` request names, in a field outside its path, what the `earlier` one has made. */
export interface IdLink extends IdFields {
  readonly earlier: ApiOperation;
  readonly later: ApiOperation;
}

/** An operation that makes an id, and the field of its response that has the id. */
interface IdSource {
  readonly maker: ApiOperation;
  readonly field: string;
}

export class IdMakers {
  private readonly api: ApiDocument;
  private readonly sources = new Map<string, IdSource | undefined>();
  private idNames: readonly string[] | undefined;

  constructor(api: ApiDocument) {
    this.api = api;
  }

  /** Returns the operation that makes the resource which `later` commits, aborts or deletes. */
  makerOfSubject(later: ApiOperation): ApiOperation | undefined {
    const [name, pathBefore] = parametersInPath(later.path).at(-1) ?? [];
    if (name === undefined || pathBefore === undefined)
      return this.withPrerequisites(later).find((each) => each !== later);
    return this.makerAt(pathBefore) ?? this.sourceOf(name)?.maker;
  }

  /** Returns the operation, after those that it must follow although its path does not say so. */
  withPrerequisites(operation: ApiOperation): readonly ApiOperation[] {
    const steps = stepsBefore(
      operation,
      this.api.operations.filter((each) => !this.api.isOAuthAuthorize(each)),
    );
    if (steps.length === 0) return [operation];
    const namesItsMaker = this.api.fieldsOf(operation).some(([name]) => this.makerOfField(name, operation));
    const follows = steps.some(hasActionWord(HOLDS)) || this.linkOf(operation, steps).length > 0;
    return follows && !namesItsMaker ? [...steps, operation] : [operation];
  }

  /** Returns at most one link: to the last of the steps whose response shows the id, or else to the first. */
  linkOf(later: ApiOperation, steps: readonly ApiOperation[]): readonly IdLink[] {
    const clientsOwn = steps.slice(0, 1).flatMap((first) => this.api.fieldsOf(first));
    const links = steps.flatMap((earlier) => {
      const fields = idFieldsIn(this.api.fieldsOf(later), clientsOwn, leavesOf(this.api.successOf(earlier)[1]));
      return fields === undefined ? [] : { ...fields, earlier, later };
    });
    return [links.findLast(({ given }) => given !== undefined) ?? links[0] ?? []].flat();
  }

  /** Returns the operation that makes the resources of a collection. If the path is a verb, as `/capture_intent` is, that is an operation beside it. */
  makerAt(path: string): ApiOperation | undefined {
    const beside = this.api.operations.filter(
      (each) =>
        isCommand(each) && parentOf(each.path) === parentOf(path) && !commitsAbortsOrUndoes(lastWord(each.path)),
    );
    const noun = nounAfterVerb(lastWord(path)).toLowerCase();
    const makers = beside
      .filter(hasActionWord(/^(create|new)/i))
      .filter((each) => !REGISTERS.test(nounAfterVerb(lastWord(each.path))));
    const guess =
      makers.find((each) => each.path.toLowerCase().includes(noun)) ?? beside.find(hasActionWord(MAKES)) ?? makers[0];
    return (
      this.api.operationAt('POST', path) ?? (commitsAbortsOrUndoes(lastWord(path)) ? guess : this.makerBelow(path))
    );
  }

  /** A collection without a POST of its own may have a verb for that, as `/deposits` has `/deposits/authorize`. */
  private makerBelow(path: string): ApiOperation | undefined {
    const verbs = this.api.operations
      .filter((each) => isCommand(each) && withoutParameterNames(parentOf(each.path)) === withoutParameterNames(path))
      .filter(
        (each) =>
          !each.path.endsWith('}') && !commitsAbortsOrUndoes(lastWord(each.path)) && !this.api.isOAuthAuthorize(each),
      );
    return [HOLDS, /^(create|new)/i, MAKES].flatMap((words) => verbs.filter(hasActionWord(words)))[0];
  }

  /**
   * Finds the maker of an id by the fields of the responses, for an id whose maker no path shows. An operation that is given
   * the id only repeats it.
   */
  sourceOf(name: string): IdSource | undefined {
    if (!namesOneKindOfId(name)) return undefined;
    if (this.sources.has(name)) return this.sources.get(name);
    const isGivenTheId = (each: ApiOperation): boolean =>
      each.path.includes(`{${name}}`) || fieldNamed(name, this.api.fieldsOf(each)) !== undefined;
    const sources = this.api.operations
      .filter((each) => isCommand(each) && !commitsAbortsOrUndoes(actionWordOf(each)) && !WEBHOOK.test(each.path))
      .flatMap((maker) => {
        const field = fieldOfNewId(name, actionWordOf(maker), () => this.api.responseFieldsOf(maker));
        return field === undefined || isGivenTheId(maker) || this.api.logsIn(maker) ? [] : [{ maker, field }];
      });
    const [source] = [HOLDS, MAKES, /./].flatMap((words) => sources.filter(({ maker }) => hasActionWord(words)(maker)));
    this.sources.set(name, source);
    return source;
  }

  /** Returns the fields of an operation's response from which the paths or the bodies of other operations take an id. */
  fieldsTakenFrom(maker: ApiOperation): readonly string[] {
    this.idNames ??= this.namesOfAllIds();
    return this.idNames
      .filter((name) => fieldOfNewId(name, actionWordOf(maker), () => this.api.responseFieldsOf(maker)) !== undefined)
      .flatMap((name) => this.sourceOf(name) ?? [])
      .filter((source) => source.maker === maker)
      .map(({ field }) => field);
  }

  /** Names the ids that the paths and the bodies of the document take. A field of a nested object gets no id from a response. */
  private namesOfAllIds(): readonly string[] {
    const names = this.api.operations.flatMap((each) => [
      ...parametersInPath(each.path).map(([name]) => name),
      ...(each.method === 'GET' ? [] : this.api.fieldsOf(each).map(([name]) => name)),
    ]);
    return [...new Set(names)].filter((name) => !name.includes('.') && namesOneKindOfId(name));
  }

  // Finds the maker by the name of a field: `cartId` comes from `POST /carts`.
  makerOfField(name: string, operation: ApiOperation): ApiOperation | undefined {
    const posts = this.api.operations.filter((each) => each !== operation && each.method === 'POST');
    const namesakes = posts.filter(({ path }) => !path.includes('{') && nounOf(lastWord(path)) === nounOf(name));
    /** A response without content gives no id. */
    return namesakes.find((each) => this.api.successOf(each)[0] !== '204');
  }
}
