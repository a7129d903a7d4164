import { testColumn } from './column.ts';

testColumn('sqlite');
