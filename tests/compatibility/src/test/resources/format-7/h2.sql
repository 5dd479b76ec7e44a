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
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194872747', 1799491194872747, 4953091194873498, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1799491195106374, 4953091195106374, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491195102094', 1799491195102094, 4953091195102868, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1799491195161187', 1799491195161187, 'main', 1799491195164780, 4953091195171770, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', '9kSqjR/6/Q+RQdJvJr7YwY4udXIe9x8aBi9MYGuay6kGS4LS5iIpLR7Ilw7wZkdJDuckBKDim1rT9qDZpHW0PMSwU37YiGq3cNx1cCJJYSBW5p81ziXF/kDEcPkp0jTTNl84F8LalaQ1uexsaYPGODk6Nb5JCJmmLHx7N/3QbbFMeGlNuO+1D3ltvTfXpuK0zf3UiJwEdThCvwtaP+N0Jp0YopNdhTo3veROFpf63j0dYORQl3YUrUVN9jpIRMG0vf9nAb1Si3+5m+LCOx0edbZdkjRlAhl9KQzyLHqnd8/lKvTUFDNI6X3WDEHnwpDYTBRvnKZQvyL1EBX1I36Bi1ao0Xb5Rfv6Es9pYPigqcBOtvN2dg4gVRkzs8A=', '', 0, '', 1799491195140604, 4953091195140604, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1799491195018227, 4953091195018227, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1799491195017584, 4953091195017584, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1799491195017968, 222691195017968, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1799491195177050, 4953091195177050, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('25d6423de5952a0c4fe7cf20142b875f62e6457a1610ed50441aad88eb9514ed', 'coordination-outbox', 'box-a/1799491201274', '', 1799491201311668, 'coordination-outbox-1', 1799491201316326, 1799491201323659, '', 0, 0, 'crashes');
insert into coordination_lock values ('30b78405f3cab972d5ae45c99f7f1e6a7eb867bc2d3517c8d283b0b677cb1959', 'coordination-outbox', 'box-a/1799491200815', '', 1799491200855308, 'coordination-outbox-1', 1799491200856397, 1799491200874448, '', 0, 0, 'headers');
insert into coordination_lock values ('4624ce4ac0e7412e52f955682399d8fe2da90aa70a32c2ee48a5f90e8a3d0d72', 'coordination-outbox', 'box-a/1799491201123', '', 1799491201170127, 'coordination-outbox-1', 1799491201171368, 1799491201198092, '', 0, 0, 'crashes');
insert into coordination_lock values ('5296e4dd63b9a8b06a2e166ad52d721a992b427228c60d84865d24d9c1e0037b', 'coordination-outbox', 'box-a/1799491201405', '', 1799491201442757, 'coordination-outbox-1', 1799491201443719, 1799491201463389, '', 0, 0, 'crashes');
insert into coordination_lock values ('6b2f5868db91889bb9ccd2c365b3d1196630f99fb8259b14a62fc818408e9b9c', 'coordination-outbox', 'box-a/1799491197594', '', 1799491197661689, 'coordination-outbox-1', 1799491197667001, 1799491197685059, '', 0, 0, 'timers');
insert into coordination_lock values ('7bfb08ddba9583f19549417d14288f2ac9facecc18534455a2d2d9427a97b78b', 'coordination-outbox', 'box-a/1799491198175', '', 1799491198209826, 'coordination-outbox-1', 1799491198211504, 1799491200221445, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('7e4c5094c79ce3484d42e904706e2db352ef704e7b21a4394d6c6ec818a5a162', 'coordination-outbox', 'box-a/1799491197967', '', 1799491198000531, 'coordination-outbox-1', 1799491198004853, 1799491198007314, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('81a0e8b8152c24e381e5713cc9dfda27b150e5713e303c8af9b922046c7951d3', 'coordination-outbox', 'box-a/1799491201710', '', 1799491201742649, 'coordination-outbox-1', 1799491201743668, 1799491201757555, '', 0, 0, 'classes');
insert into coordination_lock values ('873f43d9653dc337640f5a5d40f523627ca34e6e3419afc06f1ce158fb254bbd', 'coordination-outbox', 'box-a/1799491201586', '', 1799491201634536, 'coordination-outbox-1', 1799491201636373, 1799491201641182, '', 0, 0, 'classes');
insert into coordination_lock values ('c9efbc79c18d40eab64113879276d8d1c13e9bb1bd31f2204b1f6803c18cd4aa', 'coordination-outbox', 'box-a/1799491200652', '', 1799491200696415, 'coordination-outbox-1', 1799491200697322, 1799491200732085, '', 0, 0, 'headers');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1799491194884096, 1799491194884096, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1799491195111769, 1799491195111769, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1799491195110845, 1799491195110845, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', '04b9ca0f3c7c9c93cb9cb19cf6fac7ff7c8dbf657261b3209f2aa64c3c526206', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1799491194885806, 222691194885806, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1799491195150139, 4953091195150139, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1799491195156598, 4953091195156598, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194887610', 1799491194887610, 4953091194888142, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194877455', 1799491194877455, 4953091194878204, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194879799', 1799491194879799, 4953091194880345, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1799491195109021, 4953091195109021, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194820661', 1799491194820661, 4953091194859242, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194870194', 1799491194870194, 4953091194870740, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194863629', 1799491194863629, 4953091194864814, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491194867414', 1799491194867414, 4953091194868304, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1799491195115861, 4953091195115861, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3457322189376408576, 'fenced-transactions', 1799491200565);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 228035789359480832, 'fenced-transactions', 1799491200555);
insert into coordination_fence values ('a43bd39bb8e8d8da441c401351d1cdb9c028d45dc1fc9cd57e10ba224309743a', 'billing', '', 1842678989187409920, 'paused-job', 1799448000388);
insert into coordination_fence values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 9223372036854774783, 'box-office', null);
insert into coordination_inbox values ('16825dbdd937846db1a3665e257419a17cd5eaf8a971e4582b0774961f88ab6b', 'box-a', 'shipments', 'box-a/4611687801427387904', 7);
insert into coordination_inbox values ('4e42c65e5cfd3e767d92a471470f37ac4813861d57aac2c306a46d376bd06e9c', 'box-a', 'sums für ''Kasse''', 'Kasse Süd/1783000100000', 4);
insert into coordination_inbox values ('78c1e94a6b0646b17705eeca0b50c9726187a13c0c548f256cfe596d215fe7a7', 'box-a', 'sums für ''Kasse''', 'box-a/1783000000000', 9223372036854775806);
insert into coordination_inbox values ('e799aeb50bca5ba0d218ced932987c557a933811f18dd885a4789219ecfc28e2', 'box-a', 'mails', 'Kasse Süd/1783000100000', 4);
insert into coordination_inbox values ('f72194bea632538c32feb6cf3e4343ebbe55bd5b8458c4e6be426bffb517df3e', 'box-a', 'mails', 'box-a/1783000000000', 9223372036854775806);
insert into coordination_inbox values ('bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'box-c', 'mails', 'box-c/4611686018427387905', 6);
insert into coordination_inbox values ('e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'box-c', 'mails', 'box-c/1', 5);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 222691195189526);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 222691195188517);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, '.1Bj3aLtWp7kVfqph+I92511495fa559', '.1Bj3aLtW+74iy5npBKn5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4953091194959576, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, '.B+z/6/FbmmK7YSA40HP2511495fa559', '.B+z/6/FtDCtwcqRMwYF5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 222691194963251, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\'' 🔑', 'PAID', 1, 1825792000000000000, '.tpJ6X99i6/uXWuEGZFw2511495fa559', '.tpJ6X99i6/uXWuEGZFw2511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1799491194941858, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, '.IvI6ip+N78Ay2+FAhXFbac663a3fc3e', '.IvI6ip+N78Ay2+FAhXFbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1799491194953445, 'box-office');
insert into coordination_state values ('80304f9284b8e25a9e160b55d6fede1811a7d905a398d6ef7ad8a727128e8b5a', 'parcel', '22', 'in Arbeit', 1, 0, '.Q0lEK38RlTXq2mYebiYbac663a3fc3e', '.Q0lEK38RlTXq2mYebiYbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1799491201944947, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, '.Q6wQKFDuOd2eY7svPjkb75cad162827', '.MknyoNkagiPfGKYM5zf', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1799491197891811, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, '.UkOM2KJQ1a8sbZYb/geb75cad162827', '.xsfg1UJqCvYUE9BIKTq', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1799491197888650, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:000664a0b179d3529e8ebdb9d4cfe8df', 'archive', 'box-a/1783000000000', 1799491195360082, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('3bdad1a3-cbc9-4aa4-93bd-0a29317d94c5', 'bar', 'box-a/1783000000000', 1799491195088853, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('2ab1100f-84e4-40f4-985c-9a3966fae8bc', 'box-office', 'box-a/1783000000000', 1799491195077674, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('5c7312de-d830-46ba-ada0-50d5a89ff416', 'box-office', 'box-a/1783000000000', 1799491195071364, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('687cdd0f-5a0c-4205-b727-8cef4c20b67e', 'kiosk', 'box-a/1783000000000', 1799491200880643, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'd340f39fc47d498bd53d84a1629d111d', 1, 'first AAE+/w==', 1799491195096632);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'd340f39fc47d498bd53d84a1629d111d', 2, 'second ', 1799491195096632);
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b18fd9ae9f8591eddf4d62a7', '056d6e7617d43973b1fce4b681f413a1', 4, 1799491196804059, 'Kasse Süd/1799491196218', 1799491196803502, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b18fdfcc9ab92fa969c033c3', '056d6e7617d43973b1fce4b681f413a1', 5, 1799491196805287, 'Kasse Süd/1799491196218', 1799491196805068, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b18fe9ca9ae8f8e206ab22f2', '056d6e7617d43973b1fce4b681f413a1', 6, 1799491196807873, 'Kasse Süd/1799491196218', 1799491196807626, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b18ff16da321d60f6902e17e', '056d6e7617d43973b1fce4b681f413a1', 7, 1799491196809763, 'Kasse Süd/1799491196218', 1799491196809581, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b193fd6d81af8fe26d43ac4e', '056d6e7617d43973b1fce4b681f413a1', 8, 1799491197075272, 'box-b/1799491197014', 1799491197074797, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b1940526ade62a37e1a5e5da', '056d6e7617d43973b1fce4b681f413a1', 9, 1799491197077032, 'box-b/1799491197014', 1799491197076774, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('again:40c64d4d-ed53-3648-be1d-ba2b8f4b02aa', '056d6e7617d43973b1fce4b681f413a1', 10, 1799491197082925, 'Kasse Süd/1799491196218', 1799491196768376, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQxJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('4efa327c6323:log:000664a0b1d2906f9ba776946d14361e', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1799491201176183, 'box-a/1799491201123', 1799491201175663, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000664a0b1cdc705a473edebd40b75bc', '4ae4f5b48d77b174aa591085985d993c', 2, 1799491200862421, 'box-a/1799491200815', 1799491200861957, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczosaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFJlZnVuZGVkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlZnVuZGVkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000664a0b1cdeabcb8df03a8cbfb72b6', '4ae4f5b48d77b174aa591085985d993c', 3, 1799491200871528, 'box-a/1799491200815', 1799491200871100, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQSY29vcmRpbmF0aW9uLW5vdGVzBXY7LmI7EWNvb3JkaW5hdGlvbi10eXBlBFNvbGQGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_outbox_log values ('f31e6b186a2c:log:000664a0b1c3eb75a79d499d1bd432fd', '874d3fc798b11e4daeaf54db9af00685', 1001, 1799491200216355, 'box-a/1799491198175', 1799491200215925, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:000664a0b179d3529e8ebdb9d4cfe8df', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1799491195370279, 'box-a/1783000000000', 1799491195360082, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1799491195377675, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_log values ('af381028024e:log:000664a0b1db4dc2b4d51fa3c34dbcdf', 'e3d5b237e75f1e61bfb1a1f113668ab3', 1, 1799491201748824, 'box-a/1799491201710', 1799491201748418, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjIifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRMb3N0FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a0b1db5941826603d693b6870d', 'e3d5b237e75f1e61bfb1a1f113668ab3', 2, 1799491201751580, 'box-a/1799491201710', 1799491201751361, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjEifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTZW50FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a0b1db617b9c84af9ddb4071bb', 'e3d5b237e75f1e61bfb1a1f113668ab3', 3, 1799491201753667, 'box-a/1799491201710', 1799491201753467, null, null, 'eyJwYXJjZWwiOiI0In0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0YsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTaGlwcGluZyREb25lEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBERvbmU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a0b1db684db520ba0e588652ac', 'e3d5b237e75f1e61bfb1a1f113668ab3', 4, 1799491201755377, 'box-a/1799491201710', 1799491201755213, null, null, 'eyJwYXJjZWwiOiIzIn0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0UsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRCaWxsaW5nJERvbmUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUERG9uZQ==');
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1799491195376116);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1799491195376116);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 222691201442170);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1799491195378290);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1799491195358915);
insert into coordination_outbox_cursor values ('8094a4c2fb48b88a52075c1cd0cbe532', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1799491198175', 0, 1799491198211673);
insert into coordination_outbox_cursor values ('dd37f2a72b66dd4c89d5a8c4149f16ce', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1799491197967', 0, 1799491198002119);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1799491200693638);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1799491200693638);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1799491200694593);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1799491200694593);
insert into coordination_outbox_cursor values ('286367b56894677f23fdd44bc9cdb179', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799491201274', 0, 1799491201311338);
insert into coordination_outbox_cursor values ('da571d33d16db497b83a7878fac064b3', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799491201405', 0, 1799491201444417);
insert into coordination_outbox_cursor values ('e1b3b80ec0d22c47ef94c3b7816f5b79', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799491201123', 0, 1799491201169467);
insert into coordination_outbox_cursor values ('48ff6dd090415f19187e1c610aac2f2c', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'track', '', 0, 1799491201631560);
insert into coordination_outbox_cursor values ('59d0db86cde062fdf2882fe27630a8ef', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'claim', '', 0, 1799491201631560);
insert into coordination_outbox_cursor values ('6b89ccc22721390f4c3589c0349ae956', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'book', '', 0, 1799491201631560);
insert into coordination_outbox_cursor values ('9d2a9ff96bbfb936d4acdc3d768e5421', '65b7319429b3eeb40a4cf3dae6eadc24', 'START', 'parcels', '', '', 0, 1799491201630859);
insert into coordination_outbox_cursor values ('e3d5b237e75f1e61bfb1a1f113668ab3', '65b7319429b3eeb40a4cf3dae6eadc24', 'HEAD', 'parcels', '', '', 4, 1799491201630859);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1799491197656764);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1799491200694086);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1799491200694086);
insert into coordination_outbox_cursor values ('94c7646cc071bf19936492755a131499', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1799491197779', 0, 1799491197884081);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1799491197998400);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1799491198208348);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1799491197998400);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1799491201162760);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 222691201442170);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1799491201439157);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 222691201442170);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1799491201162760);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1799491201439157);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1799491197657741);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1799491197653798);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1799491197653798);
insert into coordination_outbox_cursor values ('bddfa37d89704e2ac0d00a4007d2f94c', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1799491197594', 0, 1799491197660573);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('2068065212e773eed6e57477c5ef5c56', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1799491196218', 0, 1799491196676408);
insert into coordination_outbox_cursor values ('26ea805f9c5528b815de6320f2955bdd', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1799491197014', 0, 1799491197071699);
insert into coordination_outbox_cursor values ('54f4060a58fab07ef62cf5d5f9ae8c44', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1799491200815', 0, 1799491200853165);
insert into coordination_outbox_cursor values ('ebae86a2b5de62c05c15759656636b87', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1799491200652', 0, 1799491200699448);
insert into coordination_outbox_cursor values ('269ececc8ff946947f314c937e052858', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', 'Envelope', 0, 1799491201631166);
insert into coordination_outbox_cursor values ('377374509c60aeecbe11c88ecef7fd1d', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'book', 'Done', 0, 1799491201631166);
insert into coordination_outbox_cursor values ('3ccace9a4c0b9caed95e5397779ec1a6', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', '<Lost', 0, 1799491201631166);
insert into coordination_outbox_cursor values ('750c031805ce0eb170c84c263b396b62', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', '<Sent', 0, 1799491201631166);
insert into coordination_outbox_cursor values ('f98e9b426fc9f26f4740f2d25ef446c7', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', 'Envelope', 0, 1799491201631166);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1799491196669695);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1799491198214982);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1799491196648339);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1799491196648339);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('5d87def467a9de9459cff75918447c71', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1799491201710', 0, 1799491201740903);
insert into coordination_outbox_cursor values ('efadcef49e92c631fbdc1d05cb4d8939', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1799491201586', 0, 1799491201633664);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1799491196646797);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1799491196646797);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1799491196653151);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 222691196669695);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 222691196669695);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1799491196653151);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1799491197824360);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1799491197824935);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1799491197824360);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1799491201405 +1', 222691201447666, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1799491201405 +2', 222691211444948, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1799491196218', 222691206812104, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1799491196218', 222691206817541, 4, 1);
insert into coordination_outbox_dead_letter values ('76576d44-918e-3297-8c69-1137190b17e0', '49703f9ae1632f84a218d32cc31ea410', 1799491200723625, 'orders', 'sell', 'box-a', 'box-a/1799491200652', 1799491200713058, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BwdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5A0EtMRJjb29yZGluYXRpb24tbm90ZXMFdjsuYTsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_dead_letter values ('26117b88-7298-3f52-9271-e2340bf3af7b', 'fde596953722fbf26095b636e3d9f2e1', 1799491196764580, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1799491196218', 1799491196711300, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_operation values ('ed6d7ec418ddcca07aba000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'ed6d7ec418ddcca07aba', 0, 0, '', 'ed6d7ec418ddcca07aba000000000003000002', 'charge', 'charge:saga f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1799491197475663, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('ed6d7ec418ddcca07aba000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'ed6d7ec418ddcca07aba', 0, 0, '', 'ed6d7ec418ddcca07aba000000000004000000', 'charge', 'charge:open f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1799491197483304, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\u00FCr \u754C","seat":"''open'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('07608eb4ea1131d9c274000000000001000000', '31bc480759f66419929256bea11473b4', 'e4d1938e6a2b4286', 'CLOSED', 3376377602078217, '', 0, 0, '', '07608eb4ea1131d9c274000000000001000000', 'till-pay', 'till-pay:7', '', 'box-a', 1799491202072035, 1, 30000000, '3da5e64535bbf002bfc6253cdcee84e9', '', '');
insert into coordination_operation values ('bd1161c2b125266adb70000000000003000000', '3ad920a2fb1943d6e677151cf47ed5d8', '5a61f649835ecdcf', 'CLOSED', 3376377601933565, '', 0, 0, '', 'bd1161c2b125266adb70000000000003000000', 'checkout-order', 'checkout-order:problem', '', 'box-a', 1799491201925302, 1, 30000000, '0d86bcddbb866f71109ffa64a6dd2ac2', '', '');
insert into coordination_operation values ('85c2cb2bd0dd6fa415e9000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3376292101033793, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', '85c2cb2bd0dd6fa415e9000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1799491201027461, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\u00EB ''\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('ed6d7ec418ddcca07aba000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3376292097450207, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\u00fcr ''S\u00fcd'' ist offline', 'ed6d7ec418ddcca07aba000000000002000000', 'charge', 'charge:stuck f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1799491197437382, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\u00FCr \u754C","seat":"''stuck'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('85c2cb2bd0dd6fa415e9000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3376377601039358, '', 0, 0, '', '85c2cb2bd0dd6fa415e9000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1799491201023326, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('bd1161c2b125266adb70000000000001000000', 'bfe02787029a4dea9ae7da2bf31c0954', '5a61f649835ecdcf', 'CLOSED', 3376377601933565, '', 0, 0, '', 'bd1161c2b125266adb70000000000001000000', 'checkout-pay', 'checkout-pay:typed', '', 'box-a', 1799491201899048, 1, 30000000, '7e030b86e659c2b7c8d41046b0bcd492', '', '');
insert into coordination_operation values ('bd1161c2b125266adb70000000000004000000', 'e9508a6f4a98a02a9d1cdc7b87cf4cf3', '5a61f649835ecdcf', 'CLOSED', 3376377601933565, '', 0, 0, '', 'bd1161c2b125266adb70000000000004000000', 'checkout-order', 'checkout-order:bytes', '', 'box-a', 1799491201930983, 1, 30000000, 'e014fa3e876f58919c5dfa77e02fee4a', '', '');
insert into coordination_operation values ('bd1161c2b125266adb70000000000002000000', 'eb68ca5614879e2fc7d5ebc4d567182d', '5a61f649835ecdcf', 'CLOSED', 3376377601933565, '', 0, 0, '', 'bd1161c2b125266adb70000000000002000000', 'checkout-order', 'checkout-order:object', '', 'box-a', 1799491201916281, 1, 30000000, 'b4674a9f81fb0ac483f56e1c3a9c7997', '', '');
insert into coordination_operation values ('ed6d7ec418ddcca07aba000000000003000000', 'ed6d7ec418ddcca07aba000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'ed6d7ec418ddcca07aba', 0, 0, '', 'ed6d7ec418ddcca07aba000000000003000000', 'sell', 'sell#1', '''saga'' \u005c \ud83d\udd11', 'Kasse S\u00fcd', 1799491197465834, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('ed6d7ec418ddcca07aba000000000003000001', 'ed6d7ec418ddcca07aba000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'ed6d7ec418ddcca07aba', 0, 0, '', 'ed6d7ec418ddcca07aba000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\u00fcd', 1799491197471274, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('ed6d7ec418ddcca07aba000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3376377597434020, '', 0, 0, '', 'ed6d7ec418ddcca07aba000000000001000000', 'charge', 'charge:finished f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1799491197418271, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('07608eb4ea1131d9c274000000000001000000', 'SUCCESS', '', '["first"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6OTg3M2NiMWU4OTc3MjI0N2I4ZTZiMjFjYjdkZTg5ZmY6EWNvb3JkaW5hdGlvbi11c2VyQDE2ZjBhYWFlNzBjNGI2MTI2MDc2MTA1YjdiNjllMWRhZDM1MTk3ZTk2NzI1ODE5YjkwNzQ5NGRmZmRjNzg5YWE=');
insert into coordination_operation_end values ('85c2cb2bd0dd6fa415e9000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_end values ('bd1161c2b125266adb70000000000001000000', 'SUCCESS', '', '[{"status":201,"headers":{"Location":["/receipts/7"],"Link":["</orders/7>","</tickets/7>"]},"body":{"payer":"Zo\u00EB ''\u754C''","amount":12.50}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6OGNkMWI1NDRiMDAzNmE2NzNlMTlhZGFiM2Q0MTgyYmM6');
insert into coordination_operation_end values ('bd1161c2b125266adb70000000000002000000', 'SUCCESS', '', '[{"status":202,"headers":{},"body":{"json":"{\"payer\":\"Zo\u00EB ''\u754C''\",\"amount\":12.50}","problem":null,"bytes":""}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6MTk4YjJlNTY0OWRlNThmZWMyMjU3YjNmNmQ3Mjc4NTI6');
insert into coordination_operation_end values ('bd1161c2b125266adb70000000000003000000', 'SUCCESS', '', '[{"status":409,"headers":{},"body":{"json":null,"problem":{"detail":"Sold out","status":409,"title":"Conflict"},"bytes":null}}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6Y2VkNzljOTMyZjIyNzcwNmY2MTNiZDlmMzkzYTkyOWQ6EmNvb3JkaW5hdGlvbi1ub3Rlcwo7OzhmM2E5NDk1');
insert into coordination_operation_end values ('bd1161c2b125266adb70000000000004000000', 'SUCCESS', '', '[{"status":200,"headers":{},"body":{"json":null,"problem":null,"bytes":"AP8H"}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6YTRjZjc2ZGI1NDRhZGYwNDE3MWZlNmEzNWNiYTUzMWU6');
insert into coordination_operation_end values ('ed6d7ec418ddcca07aba000000000001000000', 'SUCCESS', '', '[{"order":"finished f\u00FCr \u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('ed6d7ec418ddcca07aba000000000003000001', 'SUCCESS', '', '[{"order":"saga f\u00FCr \u754C","number":9223372036854775807}]');
insert into coordination_operation_lock values ('ed6d7ec418ddcca07aba0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'ed6d7ec418ddcca07aba000000000003000000', 'seat');
insert into coordination_operation_lock values ('ed6d7ec418ddcca07aba0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'ed6d7ec418ddcca07aba000000000003000000', 'seat');
insert into coordination_operation_lock values ('ed6d7ec418ddcca07aba0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'ed6d7ec418ddcca07aba000000000003000000', 'seat');
insert into coordination_operation_owner values ('85c2cb2bd0dd6fa415e9', 1799491211034307);
insert into coordination_operation_owner values ('bd1161c2b125266adb70', 1799491211895748);
insert into coordination_operation_owner values ('07608eb4ea1131d9c274', 1799491212060090);
insert into coordination_operation_owner values ('ed6d7ec418ddcca07aba', 3376294797451494);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200019, 'job 1782986400000 1782988200011 1 false 1782988200018 0
cursor ce83210a1 1782986400000
duration 6
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200018 1 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200005 6 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600004, 'job 0 0 0 false 0 0
cursor ce83210a1 1782980999999
running 1782982800000 CATCH_UP 1 box-a 1782984600004 3600000 f270f034-5595-4ec5-a5d5-5ccf3742dcce 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1799491200395, 'job 0 1799491200390 0 false 1799491200375 0
cursor c68ba56e2 1799491200367
cursor m4ee8140 1799491200368
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1799491200395
paused
duration 15
', 'SUCCEEDED 1799491200369 MANUAL 1 box-a 1799491200375 15 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200007, 'job 1782986400000 1782988200002 1 true 1782988200003 0
cursor ce83210a1 1782986400000
duration 1
skipped SKIPPED 1782988200006 MANUAL 1 box-a 1782988200006 0   LOCK_BUSY 1
', 'SKIPPED 1782988200006 MANUAL 1 box-a 1782988200006 0   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200003 0 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200001 1 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600007, 'job 1782982800000 0 1 false 1782984600003 0
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600003 3600000 d8345cf9-b19d-40bc-a8a9-cd85fe1cf468 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600003 3 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '000664a0b19d3381884267b32475ef37', 'reminders', 'Bestellung ''界'' 🔑', '', 'BBRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcg==', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 222694797676188, '000664a0b19d2939ac899875efc5fe38', 'reminders', 'due', '', 'BgdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcgZ0ZW5hbnQEU8O8ZA==', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('181066f634a5ad1cc200bf1f0231378a', 'fef5bc309bd53b6ff34495a1bd783942', 3376298397892407, '000664a0b1a076fa9a0a2f5c85c53710', 'coordination-timeouts-reservation', 'open ''界'' 🔑/.Q6wQKFDuOd2eY7svPjkb75cad162827/1', '', '', 'MCAuUTZ3UUtGRHVPZDJlWTdzdlBqa2I3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('25abe36a0c53c77c1f294ba3dc1bde49', 'fef5bc309bd53b6ff34495a1bd783942', 222694797889851, '000664a0b1a06c64b7375ad6e0ea0358', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/.UkOM2KJQ1a8sbZYb/geb75cad162827/0', '', '', 'MCAuVWtPTTJLSlExYThzYlpZYi9nZWI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('3bfd2e154b226687f4544fc658d85349', 'fef5bc309bd53b6ff34495a1bd783942', 222698397890634, '000664a0b1a06fe29ecf710dabc93638', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/.UkOM2KJQ1a8sbZYb/geb75cad162827/1', '', '', 'MCAuVWtPTTJLSlExYThzYlpZYi9nZWI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('b4e9186e76b69d2b13947e124cb813d2', 'fef5bc309bd53b6ff34495a1bd783942', 3376294797892218, '000664a0b1a0761095f50af514ff4edd', 'coordination-timeouts-reservation', 'open ''界'' 🔑/.Q6wQKFDuOd2eY7svPjkb75cad162827/0', '', '', 'MCAuUTZ3UUtGRHVPZDJlWTdzdlBqa2I3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
