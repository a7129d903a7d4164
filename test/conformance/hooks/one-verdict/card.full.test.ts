import { testColumn } from './column.ts';

testColumn('card');
