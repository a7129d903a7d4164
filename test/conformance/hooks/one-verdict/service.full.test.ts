import { testColumn } from './column.ts';

testColumn('service');
