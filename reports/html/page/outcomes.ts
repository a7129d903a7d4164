/**
 * Gives each outcome of a check its CSS class (`kind`) and its symbol (`mark`), so that a page can be read without colour. It also formats
 * durations.
 */
import { formatNumber } from '../../characters.ts';
import type { CheckOutcome } from '../../explanation/index.ts';

export const OUTCOME_STYLES: Readonly<Record<CheckOutcome, { readonly kind: string; readonly mark: string }>> = {
  failed: { kind: 'violated', mark: '✗' },
  passed: { kind: 'held', mark: '✓' },
  skipped: { kind: 'optional', mark: '–' },
  'not judged': { kind: 'open', mark: '?' },
  error: { kind: 'open', mark: '!' },
};

export const durationText = (ms: number): string =>
  ms < 1_000 ? `${ms} ms` : ms < 60_000 ? `${(ms / 1_000).toFixed(1)} s` : `${formatNumber(Math.round(ms / 1_000))} s`;
