-- Creates all tables of Coordination, unless they exist.

create table if not exists coordination_lock (
    id varchar(64) not null primary key,
    lock_name varchar(512) not null,
    lock_key varchar(512) not null,
    owner varchar(192) not null,
    ticket bigint not null,
    thread varchar(128) not null,
    token_base bigint not null,
    lease_until bigint not null,
    next_owner varchar(192) not null,
    next_ticket bigint not null,
    others_wait integer not null,
    application varchar(255)
);

create table if not exists coordination_fence (
    id varchar(64) not null primary key,
    lock_name varchar(512) not null,
    lock_key varchar(512) not null,
    token bigint not null,
    application varchar(255)
);

create table if not exists coordination_inbox (
    id varchar(64) not null primary key,
    receiver varchar(128) not null,
    subscriber varchar(128) not null,
    sender varchar(160) not null,
    last_number bigint not null
);

create table if not exists coordination_state (
    id varchar(64) not null primary key,
    machine varchar(255) not null,
    state_key varchar(512) not null,
    state varchar(255) not null,
    version bigint not null,
    token bigint not null,
    transition_id varchar(36) not null,
    stamp varchar(36) not null,
    definition varchar(36) not null,
    pending_to varchar(255),
    pending_until bigint not null,
    application varchar(255)
);

create table if not exists coordination_outbox (
    id varchar(64) not null primary key,
    application varchar(255) not null,
    owner varchar(192) not null,
    written_at bigint not null,
    sender varchar(192),
    message_number bigint,
    topic varchar(128) not null,
    payload text not null
);

create table if not exists coordination_mailbox (
    receiver varchar(32) not null,
    sender varchar(32) not null,
    packet_number bigint not null,
    packet varchar(8000) not null,
    sent_at bigint not null,
    primary key (receiver, sender, packet_number)
);

create table if not exists coordination_outbox_log (
    id varchar(64) not null primary key,
    topic_id varchar(32) not null,
    log_position bigint not null,
    committed_at bigint not null,
    sender varchar(192) not null,
    message_number bigint not null,
    listener varchar(128),
    node varchar(128),
    payload text not null,
    unique (topic_id, log_position, committed_at, message_number, id)
);

create table if not exists coordination_outbox_cursor (
    id varchar(32) not null primary key,
    scope_id varchar(32) not null,
    kind varchar(8) not null,
    topic varchar(128) not null,
    listener varchar(128) not null,
    node varchar(192) not null,
    log_position bigint not null,
    seen_at bigint not null,
    unique (scope_id, id)
);

create table if not exists coordination_outbox_delivery (
    listener_id varchar(32) not null,
    log_position bigint not null,
    key_id varchar(32) not null,
    primary key (listener_id, log_position),
    unique (key_id, log_position)
);

create table if not exists coordination_outbox_key (
    id varchar(32) not null primary key,
    listener_id varchar(32) not null,
    owner varchar(192) not null,
    due_at bigint not null,
    failed_position bigint not null,
    attempts bigint not null,
    unique (listener_id, due_at, id)
);

create table if not exists coordination_outbox_dead_letter (
    id varchar(36) not null primary key,
    scope_id varchar(32) not null,
    failed_at bigint not null,
    topic varchar(128) not null,
    listener varchar(128) not null,
    node varchar(128) not null,
    sender varchar(192) not null,
    message_number bigint not null,
    attempts bigint not null,
    error varchar(2000) not null,
    payload text not null,
    unique (scope_id, failed_at, id)
);

create table if not exists coordination_operation (
    id varchar(38) not null primary key,
    call_id varchar(38) not null unique,
    scope_id varchar(16) not null,
    state varchar(8) not null,
    due_at bigint not null,
    owner varchar(20) not null,
    tries bigint not null,
    crashes bigint not null,
    problem varchar(2000) not null,
    attempt_id varchar(38) not null,
    name varchar(1536) not null,
    operation_id varchar(1600) not null,
    operation_key varchar(1536) not null,
    node varchar(768) not null,
    started_at bigint not null,
    has_rollback bigint not null,
    rollback_timeout bigint not null,
    fingerprint varchar(64) not null,
    locks text not null,
    arguments text not null,
    unique (scope_id, state, due_at, id)
);

create table if not exists coordination_operation_end (
    id varchar(38) not null primary key,
    outcome varchar(8) not null,
    excluded text not null,
    result text not null
);

create table if not exists coordination_operation_lock (
    id varchar(70) not null primary key,
    scope_id varchar(16) not null,
    lock_id varchar(32) not null,
    root_id varchar(38) not null,
    lock_name varchar(3072) not null,
    unique (scope_id, lock_id, id)
);

create table if not exists coordination_operation_owner (
    id varchar(20) not null primary key,
    expires_at bigint not null
);

create table if not exists coordination_job (
    id varchar(64) not null primary key,
    job_name varchar(512) not null,
    version bigint not null,
    state text not null,
    history varchar(5000) not null,
    application varchar(255)
);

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

create table if not exists coordination_fence_marker (
    id bigint not null primary key,
    stamp bigint not null,
    used_at bigint not null
);
