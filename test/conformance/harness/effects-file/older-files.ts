import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { fromVersion2 } from '../../../../conformance/harness/effects-file/migration/version-2.ts';
import { specOf } from '../../../../conformance/harness/effects-file/reader/defaults.ts';
import type { Spec } from '../../../../conformance/harness/effects-file/spec.ts';

/** The file is migrated, and is not checked. */
export const specOfOlder = (file: OlderFile): Spec => specOf(fromVersion2(file).file);
