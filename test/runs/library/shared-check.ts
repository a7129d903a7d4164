/** A helper as the test files of several services may share it. */
import { runConformance } from '../../../index.ts';
import { cards } from '../../conformance/hooks/gift-cards.ts';

export const checkCards = () => runConformance('hooks', cards(), { cases: ['hooks-plain'] });
