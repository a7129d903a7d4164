// One default run. In this folder: VARIANT=http/right npx vitest run. The stack `table` needs DATABASE_URL.
import { describeConformance } from 'composite-finality';
import { beforeAll, describe, it } from 'vitest';
import { migrate, setUp } from './stacks.mjs';

const { VARIANT, DATABASE_URL } = process.env;
const { hooks, ...options } = setUp(VARIANT, DATABASE_URL);
if (VARIANT.startsWith('table/')) beforeAll(() => migrate({ databaseUrl: DATABASE_URL }));

describeConformance('hooks', hooks, { describe, it, ...options });
