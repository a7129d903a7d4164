\ir messaging.sql
create table stock (item text primary key, available integer not null);
insert into stock values ('book', 100);
