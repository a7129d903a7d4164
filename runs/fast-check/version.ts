/** The subpath imports this first, so that a fast-check of another major version is refused before it is used. */
import * as fc from 'fast-check';
import { checkVersion } from '../../conformance/io/libraries/optional.ts';

checkVersion('fast-check', fc.__version);
