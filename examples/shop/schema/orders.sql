\ir messaging.sql
create table orders (id text primary key, quantity integer not null, total integer not null, state text not null);
