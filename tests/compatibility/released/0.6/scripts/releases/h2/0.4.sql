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
    payload text not null,
    unique (scope_id, due_at, stamp)
);

-- Changes coordination_fence, unless that has been done.
-- The constraint refuses inserts and updates meanwhile, because H2 would lose them.
-- The query then waits for the statements that began before the constraint existed.
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_fence') and upper(COLUMN_NAME) = upper('used_at')) = 0, 'alter table coordination_fence add constraint if not exists coordination_fence_is_being_changed check (false) nocheck', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_fence') and upper(COLUMN_NAME) = upper('used_at')) = 0, 'set @waited = (select attempt from system_range(1, 9000000000000000000) attempts(attempt) where not exists (select attempt from INFORMATION_SCHEMA.SESSIONS other, INFORMATION_SCHEMA.SESSIONS own where own.SESSION_ID = session_id() and other.SESSION_ID <> own.SESSION_ID and other.EXECUTING_STATEMENT_START <= own.EXECUTING_STATEMENT_START and locate(upper(''coordination_fence''), upper(other.EXECUTING_STATEMENT)) > 0) fetch first row only)', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_fence') and upper(COLUMN_NAME) = upper('used_at')) = 0, 'alter table coordination_fence add column used_at bigint', 'set @unchanged = 1');
alter table coordination_fence drop constraint if exists coordination_fence_is_being_changed;

-- Changes coordination_outbox, unless that has been done.
-- The constraint refuses inserts and updates meanwhile, because H2 would lose them.
-- The query then waits for the statements that began before the constraint existed.
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox') and upper(COLUMN_NAME) = upper('headers')) = 0, 'alter table coordination_outbox add constraint if not exists coordination_outbox_is_being_changed check (false) nocheck', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox') and upper(COLUMN_NAME) = upper('headers')) = 0, 'set @waited = (select attempt from system_range(1, 9000000000000000000) attempts(attempt) where not exists (select attempt from INFORMATION_SCHEMA.SESSIONS other, INFORMATION_SCHEMA.SESSIONS own where own.SESSION_ID = session_id() and other.SESSION_ID <> own.SESSION_ID and other.EXECUTING_STATEMENT_START <= own.EXECUTING_STATEMENT_START and locate(upper(''coordination_outbox''), upper(other.EXECUTING_STATEMENT)) > 0) fetch first row only)', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox') and upper(COLUMN_NAME) = upper('headers')) = 0, 'alter table coordination_outbox add column headers text', 'set @unchanged = 1');
alter table coordination_outbox drop constraint if exists coordination_outbox_is_being_changed;

-- Changes coordination_outbox_log, unless that has been done.
-- The constraint refuses inserts and updates meanwhile, because H2 would lose them.
-- The query then waits for the statements that began before the constraint existed.
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox_log') and upper(COLUMN_NAME) = upper('headers')) = 0, 'alter table coordination_outbox_log add constraint if not exists coordination_outbox_log_is_being_changed check (false) nocheck', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox_log') and upper(COLUMN_NAME) = upper('headers')) = 0, 'set @waited = (select attempt from system_range(1, 9000000000000000000) attempts(attempt) where not exists (select attempt from INFORMATION_SCHEMA.SESSIONS other, INFORMATION_SCHEMA.SESSIONS own where own.SESSION_ID = session_id() and other.SESSION_ID <> own.SESSION_ID and other.EXECUTING_STATEMENT_START <= own.EXECUTING_STATEMENT_START and locate(upper(''coordination_outbox_log''), upper(other.EXECUTING_STATEMENT)) > 0) fetch first row only)', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox_log') and upper(COLUMN_NAME) = upper('headers')) = 0, 'alter table coordination_outbox_log add column headers text', 'set @unchanged = 1');
alter table coordination_outbox_log drop constraint if exists coordination_outbox_log_is_being_changed;

-- Changes coordination_outbox_dead_letter, unless that has been done.
-- The constraint refuses inserts and updates meanwhile, because H2 would lose them.
-- The query then waits for the statements that began before the constraint existed.
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox_dead_letter') and upper(COLUMN_NAME) = upper('headers')) = 0, 'alter table coordination_outbox_dead_letter add constraint if not exists coordination_outbox_dead_letter_is_being_changed check (false) nocheck', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox_dead_letter') and upper(COLUMN_NAME) = upper('headers')) = 0, 'set @waited = (select attempt from system_range(1, 9000000000000000000) attempts(attempt) where not exists (select attempt from INFORMATION_SCHEMA.SESSIONS other, INFORMATION_SCHEMA.SESSIONS own where own.SESSION_ID = session_id() and other.SESSION_ID <> own.SESSION_ID and other.EXECUTING_STATEMENT_START <= own.EXECUTING_STATEMENT_START and locate(upper(''coordination_outbox_dead_letter''), upper(other.EXECUTING_STATEMENT)) > 0) fetch first row only)', 'set @unchanged = 1');
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_outbox_dead_letter') and upper(COLUMN_NAME) = upper('headers')) = 0, 'alter table coordination_outbox_dead_letter add column headers text', 'set @unchanged = 1');
alter table coordination_outbox_dead_letter drop constraint if exists coordination_outbox_dead_letter_is_being_changed;
