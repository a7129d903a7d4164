import { testKnownFaults } from './known-faults.ts';

testKnownFaults('second');
