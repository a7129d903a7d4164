create table orders (id text primary key);
create table jobs (id text primary key, step int default 1);
create table workers as select now() as seen;
create table receipts (id text);
