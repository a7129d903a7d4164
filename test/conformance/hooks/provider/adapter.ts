/** The example's adapter and service, with edits. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { Program } from '../../../../conformance/kit/hooks/program.ts';
import type { Conformance } from '../../../../index.ts';

export const EXAMPLE = fileURLToPath(new URL('../../../../examples/adapter', import.meta.url));
export const SERVICE = `node '${EXAMPLE}/service.mjs'`;
export const { createHooks } = await import(`${EXAMPLE}/hooks.mjs`);
export const { ledger } = await import(`${EXAMPLE}/ledger.mjs`);

export function editedAdapter(from: string, to: string): string {
  const text = readFileSync(`${EXAMPLE}/hooks.mjs`, 'utf8');
  expect(text).toContain(from);
  return text.replace(from, to);
}

export const serviceProgram = () =>
  new Program((port) => ({ kind: 'program', command: SERVICE, env: { ...process.env, PORT: String(port) } }));

export const flat = ({ text }: Conformance): string => text.replace(/\s+/g, ' ');
