/**
 * Runs a user's model file in this process, with the loader jiti. That is needed if the engine must call the file's functions, as for a system or a draft with
 * added roles. Other drafts run in a separate process (`reading.ts`).
 */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import type { createJiti, TransformOptions } from 'jiti';
import { realProcess } from '../../../conformance/io/real-process.ts';
import { actDigest } from '../../../model/composite/digest.ts';
import { xstate } from '../../../model/composite/draft-imports.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import { wrapClockAndRandom } from '../../../model/machine/ambient.ts';
import { exportsForAuthors } from '../../kinds/definitions.ts';
import { problemOfThrownError } from './closing.ts';

export interface LoadedDefinition {
  readonly definition: unknown;
  /** The digest of the file and of the files that it imports. */
  readonly digest: string;
}

const OUR_REALM = 'composite-finality/realm';
const PARAMETERS = 'exports, require, module, __filename, __dirname, jitiImport, jitiESMResolve';

/**
 * Under Jest, jiti runs code outside the sandbox, where `Set`, `Date` and `Math` are other objects than ours. The returned code evaluates itself in our realm.
 * `realProcess` differs from `process` only in that sandbox.
 */
function inOurRealm(code: string, filename: string): string {
  if (realProcess === process) return code;
  const wrapped = `(function (${PARAMETERS}) { ${code}\n})\n//# sourceURL=${filename}`;
  return `require('${OUR_REALM}').globals.eval(${JSON.stringify(wrapped)})(${PARAMETERS});`;
}

export function evaluateModelFile(file: string, text: string): Parsed<LoadedDefinition> {
  const path = resolve(file);
  /** Loaded here, because most commands read no such file. */
  const create = createRequire(import.meta.url)('jiti').createJiti as typeof createJiti;
  const virtualModules = { 'composite-finality': exportsForAuthors(), xstate, [OUR_REALM]: { globals: globalThis } };
  const options = { fsCache: false, moduleCache: false, virtualModules };
  const plain = create(path, options);
  const sources = new Set([text]);
  const transform = (file: TransformOptions): { code: string } => {
    sources.add(file.source);
    return { code: inOurRealm(plain.transform(file), file.filename ?? path) };
  };
  const { cache } = createRequire(path);
  const known = new Set(Object.keys(cache));
  // The user's code runs with substitutes for the clocks and `Math.random`.
  const restore = wrapClockAndRandom();
  try {
    const exported = create(path, { ...options, transform }).evalModule(text, { filename: path, async: false });
    return parsed({ definition: Object(exported).default, digest: actDigest([...sources]) });
  } catch (error) {
    return { ok: false, problems: [problemOfThrownError(error, path, text)] };
  } finally {
    restore();
    /** Node.js loads JSON and CommonJS itself, and would give a later run the file as it was. */
    for (const name of Object.keys(cache)) if (!known.has(name) && !name.includes('node_modules')) delete cache[name];
  }
}

/** Wraps a definition that the caller has made in this process. Its digest covers the text of its functions and the configs of its machines. */
export const definitionWithDigest = (definition: object): LoadedDefinition => ({
  definition,
  digest: actDigest(
    JSON.stringify(definition, function written(this: Record<string, unknown>, key, value) {
      const { config, implementations } = Object(this[key]);
      if (config !== undefined && implementations !== undefined) return { config, implementations };
      return typeof value === 'function'
        ? [String(value), { ...value }]
        : typeof value === 'bigint'
          ? `${value}`
          : value;
    }),
  ),
});
