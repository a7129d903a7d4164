/** All property tests share one seed, so that a test that has failed fails again. Only `.ci/search` varies it. */
import * as fc from 'fast-check';
import { beforeEach } from 'vitest';
import { functionsWithFuture } from '../conformance/harness/fence/lasting.ts';
import { keepCertificatesForNpm } from './installed.ts';
import { seedOr } from './search.ts';

fc.configureGlobal({ seed: seedOr(20_261_201) });

keepCertificatesForNpm();

/** Each test stands for a process of a user. Otherwise one long skip would fence the functions of all later tests in its worker. */
beforeEach(() => functionsWithFuture.clear());

/** Programs of several modules are started thousands of times, and compiling them takes half of each start. */
delete process.env.PYTHONDONTWRITEBYTECODE;

/** Tests have repositories of their own, and must not leave their failures to each other's gates. */
delete process.env.GITHUB_WORKSPACE;
delete process.env.CI_PROJECT_DIR;

/** `finality compare` would wrap its report for a mail, and the tests look for whole lines. */
process.env.COLUMNS = '10000';
