// For runs with and without --injectGlobals.
const { describe, it } = require('@jest/globals');
const { describeConformance } = require('composite-finality');

describeConformance('sink', 'builtin:reference', { describe, it, cases: ['commit-posts-once'], events: 'run.ndjson' });
