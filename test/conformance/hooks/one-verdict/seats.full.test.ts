import { testColumn } from './column.ts';

testColumn('seats');
