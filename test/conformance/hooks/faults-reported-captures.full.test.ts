import { testKnownFaults } from './known-faults.ts';

testKnownFaults('reported-captures');
