import { testColumn } from './column.ts';

testColumn('mongodb');
