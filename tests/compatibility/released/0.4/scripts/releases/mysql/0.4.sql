-- Updates the tables of Coordination for release 0.4.

create table if not exists coordination_outbox_timer (
    id varchar(32) not null primary key,
    scope_id varchar(32) not null,
    due_at bigint not null,
    stamp varchar(32) not null,
    topic varchar(128) not null,
    timer_id varchar(255) not null,
    tenant varchar(256) not null,
    headers text not null,
    payload text (100000) not null,
    unique (scope_id, due_at, stamp)
) character set utf8mb4 collate utf8mb4_bin;

-- Changes coordination_fence, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_fence' and COLUMN_NAME = 'used_at') = 0, 'alter table coordination_fence add column used_at bigint', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;

-- Changes coordination_outbox, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_outbox' and COLUMN_NAME = 'headers') = 0, 'alter table coordination_outbox add column headers text', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;

-- Changes coordination_outbox_log, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_outbox_log' and COLUMN_NAME = 'headers') = 0, 'alter table coordination_outbox_log add column headers text', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;

-- Changes coordination_outbox_dead_letter, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_outbox_dead_letter' and COLUMN_NAME = 'headers') = 0, 'alter table coordination_outbox_dead_letter add column headers text', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;
