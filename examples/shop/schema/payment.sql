\ir messaging.sql
create table accounts (customer text primary key, balance integer not null);
insert into accounts values ('ada', 100);
