create table seen (id text primary key);
create table jobs (id text);
create table beats (id text);
create table entry (id text);
create function take() returns text language sql as $$ delete from jobs returning id $$;
create function enter(o text) returns void language sql as $$ insert into entry values (o) $$;
create function skip_known() returns trigger language plpgsql as $$
  begin return case when exists (select from entry where id = new.id) then null else new end; end $$;
create trigger once before insert on entry for each row execute function skip_known();
