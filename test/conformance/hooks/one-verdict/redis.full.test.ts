import { testColumn } from './column.ts';

testColumn('redis');
