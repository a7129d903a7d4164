create table stock (free integer not null);
insert into stock values (10000);
create table branches (xid text primary key, amount integer not null, state text not null);
create table sales (xid text not null, amount integer not null);
