import { testKnownFaults } from './known-faults.ts';

testKnownFaults('blind');
