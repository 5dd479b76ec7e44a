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
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156750594', 1798933156750594, 4952533156753555, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1798933157229003, 4952533157229003, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933157208944', 1798933157208944, 4952533157210323, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1798933157378739', 1798933157378739, 'main', 1798933157386151, 4952533157395924, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 'YVRsN1te/u7EqS7YR44EQWTF98GHaKrUCxH1uSoBxgNnTJHfHNrug3UtEkF2xJJnPK1HVy8YvXxs+3ivxtKRI7+87qpMO+Q5PkHiLeEqTfgpJRpK5wpHtBBXMch7+7apAzTsiLIUwoa/eVmVbT4EjLRVf06n4W+LMV0oqYN/ROjS3g/7xk8tBrkFbt0fFLAkfutcOQ0AmPg7C4cBznf5F0hONXpAtIMVrrfFVNpjKsmZABP1smxw+ZRI+uTKbw1sQO1dwuWl9dbjja096HDxwb/AY6VL8w1ktJ0+W84DLSAwk+wCtcmkUUQ2zKm72coQXtr9TX9xk+Y1C8C4RDRy1RqD+4AX4yy8231AMHVoLKYUdeViR+yG3N8t+pE=', '', 0, '', 1798933157335100, 4952533157335100, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1798933157046176, 4952533157046176, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1798933157041531, 4952533157041531, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1798933157043139, 222133157043139, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1798933157403904, 4952533157403904, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('15f19172518385f54397afcf1ff0ddbd3ce41f27b85ef86efaaad7caf3818a47', 'coordination-outbox', 'box-a/1798933168522', '', 1798933168664864, 'coordination-outbox-1', 1798933168671517, 1798933168721643, '', 0, 0, 'headers');
insert into coordination_lock values ('1c3e552cb5b94955dc4e0435f5306afbdfb7778b4c277da259643a9ca037ac0f', 'coordination-outbox', 'box-a/1798933171915', '', 1798933172003664, 'coordination-outbox-1', 1798933172006454, 1798933172038806, '', 0, 0, 'classes');
insert into coordination_lock values ('59c854f7aa955535b82141eb1807d033c3e85e2f4ed7c3ac666034ee28e06db2', 'coordination-outbox', 'box-a/1798933163044', '', 1798933163284698, 'coordination-outbox-1', 1798933163299803, 1798933163344666, '', 0, 0, 'timers');
insert into coordination_lock values ('8457be9a1746b50edc115d7428edf1392c0df06a5cfafab3e14f5d38d6a77f38', 'coordination-outbox', 'box-a/1798933170378', '', 1798933170511035, 'coordination-outbox-1', 1798933170520355, 1798933170542177, '', 0, 0, 'crashes');
insert into coordination_lock values ('8826f280d745dc4533f70e5ec9aaf62d85769f468166db8d07903dfc05947db7', 'coordination-outbox', 'box-a/1798933164306', '', 1798933164441411, 'coordination-outbox-1', 1798933164447874, 1798933164457127, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('a0a1f7db7647f61e085feec040397db60635bb98c1eed45bc7ccccbc63b72ce9', 'coordination-outbox', 'box-a/1798933171275', '', 1798933171463744, 'coordination-outbox-1', 1798933171466561, 1798933171485757, '', 0, 0, 'classes');
insert into coordination_lock values ('bcd04f23afa8f6a8844b55924977c91a45bd42e42eb712a66d9577d1181533be', 'coordination-outbox', 'box-a/1798933170811', '', 1798933170910525, 'coordination-outbox-1', 1798933170920174, 1798933170936631, '', 0, 0, 'crashes');
insert into coordination_lock values ('c515d14a55ecfb605b71da38317d2d6e9743f6d9e62744095cb35b20234f6c94', 'coordination-outbox', 'box-a/1798933169911', '', 1798933170017404, 'coordination-outbox-1', 1798933170023655, 1798933170056515, '', 0, 0, 'crashes');
insert into coordination_lock values ('ded31500be82aae64bd78036637a3b18bb1d3a58dc214f1350b58b1a6dc4e11c', 'coordination-outbox', 'box-a/1798933164718', '', 1798933164838989, 'coordination-outbox-1', 1798933164850183, 1798933166867634, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('f93210f8c7c9adab7557a59833f7b9e53058a53f75e7c6b39a3c12fefd2db6c0', 'coordination-outbox', 'box-a/1798933169001', '', 1798933169110188, 'coordination-outbox-1', 1798933169114281, 1798933169159469, '', 0, 0, 'headers');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1798933156787068, 1798933156787068, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1798933157244161, 1798933157244161, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1798933157237611, 1798933157237611, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', '35b9b2ce241fb52711008c334d4928933198baf5c27813632b0876f95483dedb', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1798933156792013, 222133156792013, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1798933157358645, 4952533157358645, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1798933157367809, 4952533157367809, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156796279', 1798933156796279, 4952533156797702, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156761074', 1798933156761074, 4952533156763170, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156768425', 1798933156768425, 4952533156770020, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1798933157234415, 4952533157234415, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156651899', 1798933156651899, 4952533156724201, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156744120', 1798933156744120, 4952533156745764, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156730460', 1798933156730460, 4952533156732306, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933156737538', 1798933156737538, 4952533156739237, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1798933157255052, 4952533157255052, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3456750764274276352, 'fenced-transactions', 1798933168243);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 227464364234509312, 'fenced-transactions', 1798933168230);
insert into coordination_fence values ('a43bd39bb8e8d8da441c401351d1cdb9c028d45dc1fc9cd57e10ba224309743a', 'billing', '', 1842107563402993664, 'paused-job', 1798889967419);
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
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 222133157426977);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 222133157425807);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, 'fKFypPq+qjeg/AFhhGYo2511495fa559', 'Mpcr0IVRM1My/oKimCHs5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4952533156915839, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, 'KoTX7v+RQVmMr0FJuftd2511495fa559', 'KxKXm6itgyaV0doWow7r5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 222133156922714, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\'' 🔑', 'PAID', 1, 1825792000000000000, 'AQwlWkpCVgq2g6iFK2h82511495fa559', 'AQwlWkpCVgq2g6iFK2h82511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1798933156886982, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, 'Fwkus5lik2aeUHnvZaoLbac663a3fc3e', 'Fwkus5lik2aeUHnvZaoLbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1798933156906991, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, 'VjYEApLyN0dIqPAONnQbb75cad162827', 'lhN4iISS8TmXSIgIdh4u', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798933163849360, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, '78anhM8HLemU6Gw+qtFab75cad162827', 'UJHtRCMhJhKVCSKUge19', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798933163843280, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:0006641ec3d7a4a0b7c6ad0e4b44ac14', 'archive', 'box-a/1783000000000', 1798933157749920, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('748d3537-b138-41bc-b48e-8b93b9fda551', 'bar', 'box-a/1783000000000', 1798933157186213, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('004b25fc-153a-4491-8a45-ac17647fbd70', 'box-office', 'box-a/1783000000000', 1798933157161731, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('ad872bcd-16a8-409a-91ff-0ed91a260dd8', 'box-office', 'box-a/1783000000000', 1798933157172559, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('05904d2e-adb7-4b5f-9bc9-1d855929f7cf', 'kiosk', 'box-a/1783000000000', 1798933169167732, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'ab2da1bb1d4c453ca6349834409f4408', 1, 'first AAE+/w==', 1798933157199558);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'ab2da1bb1d4c453ca6349834409f4408', 2, 'second ', 1798933157199558);
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec40955ae8626d2cbe6658c87', '056d6e7617d43973b1fce4b681f413a1', 4, 1798933161007108, 'Kasse Süd/1798933159678', 1798933161006510, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec409671f82a328ffc325c4c0', '056d6e7617d43973b1fce4b681f413a1', 5, 1798933161014727, 'Kasse Süd/1798933159678', 1798933161010975, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec4097d24b0fe40086d8adfc4', '056d6e7617d43973b1fce4b681f413a1', 6, 1798933161017191, 'Kasse Süd/1798933159678', 1798933161016612, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec40985b8b980d1fd89d665f9', '056d6e7617d43973b1fce4b681f413a1', 7, 1798933161019300, 'Kasse Süd/1798933159678', 1798933161018808, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec413d441a4d774f02bfccfda', '056d6e7617d43973b1fce4b681f413a1', 8, 1798933161694951, 'box-b/1798933161530', 1798933161694273, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec413e6e085dac73fdd39f93d', '056d6e7617d43973b1fce4b681f413a1', 9, 1798933161699535, 'box-b/1798933161530', 1798933161699040, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('again:7893b5bc-497a-3931-8625-b2890c186737', '056d6e7617d43973b1fce4b681f413a1', 10, 1798933161709949, 'Kasse Süd/1798933159678', 1798933160949844, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQxJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('4efa327c6323:log:0006641ec4930da2a30db0b8c7af1be7', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1798933170032632, 'box-a/1798933169911', 1798933170032034, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:0006641ec485339da13b56e4b504cc48', '4ae4f5b48d77b174aa591085985d993c', 2, 1798933169125021, 'box-a/1798933169001', 1798933169124253, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczosaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFJlZnVuZGVkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlZnVuZGVkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_log values ('3c5ff5860bea:log:0006641ec4859ea092a918d8007853af', '4ae4f5b48d77b174aa591085985d993c', 3, 1798933169152541, 'box-a/1798933169001', 1798933169151648, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQSY29vcmRpbmF0aW9uLW5vdGVzBXY7LmI7EWNvb3JkaW5hdGlvbi10eXBlBFNvbGQGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_outbox_log values ('f31e6b186a2c:log:0006641ec4628e8c8c864e9778d69698', '874d3fc798b11e4daeaf54db9af00685', 1001, 1798933166854476, 'box-a/1798933164718', 1798933166853772, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:0006641ec3d7a4a0b7c6ad0e4b44ac14', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798933157779571, 'box-a/1783000000000', 1798933157749920, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798933157797808, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_log values ('af381028024e:log:0006641ec4b16613b7a333e19897e44e', 'e3d5b237e75f1e61bfb1a1f113668ab3', 1, 1798933172021909, 'box-a/1798933171915', 1798933172020755, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjIifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRMb3N0FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec4b17f80859b0479028197dc', 'e3d5b237e75f1e61bfb1a1f113668ab3', 2, 1798933172027878, 'box-a/1798933171915', 1798933172027264, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjEifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTZW50FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec4b18ee383fa38aafd755041', 'e3d5b237e75f1e61bfb1a1f113668ab3', 3, 1798933172031518, 'box-a/1798933171915', 1798933172031203, null, null, 'eyJwYXJjZWwiOiI0In0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0YsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTaGlwcGluZyREb25lEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBERvbmU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec4b19b02803226ed99476d5d', 'e3d5b237e75f1e61bfb1a1f113668ab3', 4, 1798933172034563, 'box-a/1798933171915', 1798933172034306, null, null, 'eyJwYXJjZWwiOiIzIn0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0UsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRCaWxsaW5nJERvbmUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUERG9uZQ==');
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1798933157794960);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1798933157794960);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 222133170912417);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1798933157798937);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1798933157748118);
insert into coordination_outbox_cursor values ('2445e9b39ad99c7bf3307b3f48133a5e', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798933164306', 0, 1798933164438645);
insert into coordination_outbox_cursor values ('a2282c8130e1bf67f7303f1908beab8f', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798933164718', 0, 1798933164841950);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1798933168650876);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1798933168650876);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1798933168654093);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1798933168654093);
insert into coordination_outbox_cursor values ('3320b5820273caac2960c6e87db0a7c4', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933169911', 0, 1798933170019949);
insert into coordination_outbox_cursor values ('5f962c8cc76204cd9f8d0a971a40c414', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933170811', 0, 1798933170914340);
insert into coordination_outbox_cursor values ('acfcf4e243fb15f3c37276199bc42015', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933170378', 0, 1798933170525083);
insert into coordination_outbox_cursor values ('48ff6dd090415f19187e1c610aac2f2c', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'track', '', 0, 1798933171450309);
insert into coordination_outbox_cursor values ('59d0db86cde062fdf2882fe27630a8ef', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'claim', '', 0, 1798933171450309);
insert into coordination_outbox_cursor values ('6b89ccc22721390f4c3589c0349ae956', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'book', '', 0, 1798933171450309);
insert into coordination_outbox_cursor values ('9d2a9ff96bbfb936d4acdc3d768e5421', '65b7319429b3eeb40a4cf3dae6eadc24', 'START', 'parcels', '', '', 0, 1798933171448173);
insert into coordination_outbox_cursor values ('e3d5b237e75f1e61bfb1a1f113668ab3', '65b7319429b3eeb40a4cf3dae6eadc24', 'HEAD', 'parcels', '', '', 4, 1798933171448173);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1798933163250158);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1798933168652241);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1798933168652241);
insert into coordination_outbox_cursor values ('6b7e6b6a6da62df0e0fc1b7d519b048a', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1798933163685', 0, 1798933163833445);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1798933164425054);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1798933164831514);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1798933164425054);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1798933170008397);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 222133170912417);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1798933170900948);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 222133170912417);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1798933170008397);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1798933170900948);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1798933163251449);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1798933163249131);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1798933163249131);
insert into coordination_outbox_cursor values ('5458698c39e9784ea9e9e8464f179093', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1798933163044', 0, 1798933163292463);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('70c4dfbbb1b382743eac271133a01b79', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1798933161530', 0, 1798933161692008);
insert into coordination_outbox_cursor values ('71b0a56b8539bfdd2b2e1f291848f7e5', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1798933159678', 0, 1798933160774393);
insert into coordination_outbox_cursor values ('46b2b1d273f1d2dce2eb91f7467797f5', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798933168522', 0, 1798933168668666);
insert into coordination_outbox_cursor values ('8e82cc8d02a0efb7db96014a7e636de3', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798933169001', 0, 1798933169107691);
insert into coordination_outbox_cursor values ('269ececc8ff946947f314c937e052858', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', 'Envelope', 0, 1798933171449046);
insert into coordination_outbox_cursor values ('377374509c60aeecbe11c88ecef7fd1d', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'book', 'Done', 0, 1798933171449046);
insert into coordination_outbox_cursor values ('3ccace9a4c0b9caed95e5397779ec1a6', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', '<Lost', 0, 1798933171449046);
insert into coordination_outbox_cursor values ('750c031805ce0eb170c84c263b396b62', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', '<Sent', 0, 1798933171449046);
insert into coordination_outbox_cursor values ('f98e9b426fc9f26f4740f2d25ef446c7', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', 'Envelope', 0, 1798933171449046);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1798933160750141);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1798933164852120);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1798933160696993);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1798933160696993);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('0ace0a10a0634337518bb6e6c11e6d1e', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1798933171275', 0, 1798933171458644);
insert into coordination_outbox_cursor values ('9fc4d6eca229851231878bbc4be73736', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1798933171915', 0, 1798933172002462);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1798933160693048);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1798933160693048);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1798933160707299);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 222133160750141);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 222133160750141);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1798933160707299);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1798933163814426);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1798933163815787);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1798933163814426);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1798933170811 +1', 222133170906142, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1798933170811 +2', 222133180909005, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798933159678', 222133171029843, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798933159678', 222133171045582, 4, 1);
insert into coordination_outbox_dead_letter values ('024a91a2-263b-38fa-bb87-a1ac214696b1', '49703f9ae1632f84a218d32cc31ea410', 1798933168711204, 'orders', 'sell', 'box-a', 'box-a/1798933168522', 1798933168698049, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BwdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5A0EtMRJjb29yZGluYXRpb24tbm90ZXMFdjsuYTsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_dead_letter values ('de26b427-db59-37ab-9b3a-4f0e8cd8dab5', 'fde596953722fbf26095b636e3d9f2e1', 1798933160944083, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1798933159678', 1798933160841291, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_operation values ('e8384daf7fd7eab747cc000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'e8384daf7fd7eab747cc', 0, 0, '', 'e8384daf7fd7eab747cc000000000003000002', 'charge', 'charge:saga f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933162614794, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('e8384daf7fd7eab747cc000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'e8384daf7fd7eab747cc', 0, 0, '', 'e8384daf7fd7eab747cc000000000004000000', 'charge', 'charge:open f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933162624975, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\u00FCr \u754C","seat":"''open'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('6c7071dbec2e37351af9000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3375734069632451, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', '6c7071dbec2e37351af9000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1798933169624399, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\u00EB ''\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('e8384daf7fd7eab747cc000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3375734062544430, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\u00fcr ''S\u00fcd'' ist offline', 'e8384daf7fd7eab747cc000000000002000000', 'charge', 'charge:stuck f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933162510539, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\u00FCr \u754C","seat":"''stuck'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('6c7071dbec2e37351af9000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3375819569641263, '', 0, 0, '', '6c7071dbec2e37351af9000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1798933169610580, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('e8384daf7fd7eab747cc000000000003000000', 'e8384daf7fd7eab747cc000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'e8384daf7fd7eab747cc', 0, 0, '', 'e8384daf7fd7eab747cc000000000003000000', 'sell', 'sell#1', '''saga'' \u005c \ud83d\udd11', 'Kasse S\u00fcd', 1798933162594931, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('e8384daf7fd7eab747cc000000000003000001', 'e8384daf7fd7eab747cc000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'e8384daf7fd7eab747cc', 0, 0, '', 'e8384daf7fd7eab747cc000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\u00fcd', 1798933162604923, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('e8384daf7fd7eab747cc000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3375819562499141, '', 0, 0, '', 'e8384daf7fd7eab747cc000000000001000000', 'charge', 'charge:finished f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933162442947, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('6c7071dbec2e37351af9000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_end values ('e8384daf7fd7eab747cc000000000001000000', 'SUCCESS', '', '[{"order":"finished f\u00FCr \u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('e8384daf7fd7eab747cc000000000003000001', 'SUCCESS', '', '[{"order":"saga f\u00FCr \u754C","number":9223372036854775807}]');
insert into coordination_operation_lock values ('e8384daf7fd7eab747cc0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'e8384daf7fd7eab747cc000000000003000000', 'seat');
insert into coordination_operation_lock values ('e8384daf7fd7eab747cc0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'e8384daf7fd7eab747cc000000000003000000', 'seat');
insert into coordination_operation_lock values ('e8384daf7fd7eab747cc0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'e8384daf7fd7eab747cc000000000003000000', 'seat');
insert into coordination_operation_owner values ('6c7071dbec2e37351af9', 1798933179634480);
insert into coordination_operation_owner values ('e8384daf7fd7eab747cc', 3375736762546589);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200044, 'job 1782986400000 1782988200028 1 false 1782988200041 1782991800044
cursor ce83210a1 1782986400000
duration 15
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200041 2 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200013 15 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600006, 'job 0 0 0 false 0 0
cursor ce83210a1 1782981000000
running 1782982800000 CATCH_UP 1 box-a 1782984600006 3600000 4267c560-ccfb-4c54-9cb5-e77f80540734 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1798933167456, 'job 0 1798933167427 0 false 1798933167379 1798933177428
cursor c68ba56e2 1798933167351
cursor m4ee8140 1798933167353
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1798933167456
paused
duration 48
', 'SUCCEEDED 1798933167361 MANUAL 1 box-a 1798933167379 48 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200017, 'job 1782986400000 1782988200006 1 true 1782988200010 1782991800011
cursor ce83210a1 1782986400000
duration 3
skipped SKIPPED 1782988200015 MANUAL 1 box-a 1782988200015 1   LOCK_BUSY 1
', 'SKIPPED 1782988200015 MANUAL 1 box-a 1782988200015 1   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200010 1 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200003 3 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600023, 'job 1782982800000 0 1 false 1782984600008 1782988200023
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600008 3600000 c6c708cf-65af-44f9-b4e5-4b170dda4ea8 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600008 14 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '0006641ec42cd1b0853b8752cafb96ff', 'reminders', 'Bestellung ''界'' 🔑', '', 'BBRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcg==', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 222136763320552, '0006641ec42ca2419b6c522309d9d486', 'reminders', 'due', '', 'BgdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcgZ0ZW5hbnQEU8O8ZA==', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('11c81e34b91380cf82f3eb227888eb5c', 'fef5bc309bd53b6ff34495a1bd783942', 222136763845416, '0006641ec434a5598e640f7c0d7ac1a1', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/78anhM8HLemU6Gw+qtFab75cad162827/0', '', '', 'MCA3OGFuaE04SExlbVU2R3crcXRGYWI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('1a0dd2910fb59a1ca649e3576c87f15c', 'fef5bc309bd53b6ff34495a1bd783942', 3375736763850270, '0006641ec434b8dbb9f07a0944e017a7', 'coordination-timeouts-reservation', 'open ''界'' 🔑/VjYEApLyN0dIqPAONnQbb75cad162827/0', '', '', 'MCBWallFQXBMeU4wZElxUEFPTm5RYmI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('64cea69b79330311309dd80565de2634', 'fef5bc309bd53b6ff34495a1bd783942', 3375740363851148, '0006641ec434bca6b45bd9aaa5da85aa', 'coordination-timeouts-reservation', 'open ''界'' 🔑/VjYEApLyN0dIqPAONnQbb75cad162827/1', '', '', 'MCBWallFQXBMeU4wZElxUEFPTm5RYmI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('75068b6f26c3797bcdfd547132b71959', 'fef5bc309bd53b6ff34495a1bd783942', 222140363847786, '0006641ec434af329190a107f9d000c7', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/78anhM8HLemU6Gw+qtFab75cad162827/1', '', '', 'MCA3OGFuaE04SExlbVU2R3crcXRGYWI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
