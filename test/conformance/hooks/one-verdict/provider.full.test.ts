import { testColumn } from './column.ts';

testColumn('provider');
