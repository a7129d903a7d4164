import { testColumn } from './column.ts';

testColumn('postgres');
