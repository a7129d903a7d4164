/** Runs a file in this process. That is needed if its machines and properties cannot be closed to tables beforehand. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import type { createJiti, TransformOptions } from 'jiti';
import { realProcess } from '../../../conformance/io/real-process.ts';
import { actDigest } from '../../../model/composite/digest.ts';
import { xstate } from '../../../model/composite/draft-imports.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import { installStandIns } from '../../../model/machine/ambient.ts';
import * as authoring from '../../authoring.ts';
import { thrownBy } from './closing.ts';

export interface Loaded {
  readonly definition: unknown;
  /** Of the file and the files that it imports. */
  readonly digest: string;
}

const OUR_REALM = 'composite-finality/realm';
const PARAMETERS = 'exports, require, module, __filename, __dirname, jitiImport, jitiESMResolve';

/** jiti runs code outside the sandbox of Jest, where `Set`, `Date` and `Math` are not ours. This code hands itself back in. */
function inOurRealm(code: string, filename: string): string {
  if (realProcess === process) return code;
  const wrapped = `(function (${PARAMETERS}) { ${code}\n})\n//# sourceURL=${filename}`;
  return `require('${OUR_REALM}').globals.eval(${JSON.stringify(wrapped)})(${PARAMETERS});`;
}

export function definitionIn(file: string, text: string): Parsed<Loaded> {
  const path = resolve(file);
  /** Loaded here, because most commands read no such file. */
  const create = createRequire(import.meta.url)('jiti').createJiti as typeof createJiti;
  const virtualModules = { 'composite-finality': authoring, xstate, [OUR_REALM]: { globals: globalThis } };
  const options = { fsCache: false, moduleCache: false, virtualModules };
  const plain = create(path, options);
  const sources = new Set([text]);
  const transform = (file: TransformOptions): { code: string } => {
    sources.add(file.source);
    return { code: inOurRealm(plain.transform(file), file.filename ?? path) };
  };
  const { cache } = createRequire(path);
  const known = new Set(Object.keys(cache));
  const restore = installStandIns();
  try {
    const exported = create(path, { ...options, transform }).evalModule(text, { filename: path, async: false });
    return parsed({ definition: Object(exported).default, digest: actDigest([...sources]) });
  } catch (error) {
    return { ok: false, problems: [thrownBy(error, path, text)] };
  } finally {
    restore();
    /** Node.js loads JSON and CommonJS itself, and would give a later run the file as it was. */
    for (const name of Object.keys(cache)) if (!known.has(name) && !name.includes('node_modules')) delete cache[name];
  }
}

/** For a definition that the caller made in this process. */
export const loadedValue = (definition: object): Loaded => ({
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
