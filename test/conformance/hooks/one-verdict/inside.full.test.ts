import { testColumn } from './column.ts';

testColumn('inside');
