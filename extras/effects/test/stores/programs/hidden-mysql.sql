create table seen (id varchar(99) primary key);
create table entry (id varchar(99));
create table guarded (id varchar(99));
delimiter //
create procedure mark(o varchar(99)) begin start transaction; insert into seen values (o); commit; end //
create procedure enter(o varchar(99)) begin start transaction; insert into entry values (o); commit; end //
create trigger once after insert on guarded for each row
  if not exists (select 1 from entry where id = new.id) then insert into entry values (new.id); end if //
