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
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235559549', 1798787235559549, 4952387235562856, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1798787236457366, 4952387236457366, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787236439871', 1798787236439871, 4952387236445204, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1798787236633782', 1798787236633782, 'main', 1798787236639758, 4952387236658713, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 'w8tlWeliEaihMANCS7jR86t87BmYuucT7tZYs/vct8E/ydtHUyYYlK/PO4Qa6eT4ZHRGaED8FifQ79/b9c6PM0a8xdYzO2j0SE7KtG+qDrF6kxwlH5TJotLR0p0yw2OPzmegZlG+uJqHiy39EdbGE6QbOfbuM76J3prIvleehEdbc9YZTxGyPJYswPtTETDiwjYSwoavTAqt1r+uUOdTHsasEpfNnaTh20FjCZ+aueuabJFg+OQ/V83FCL4mt4uG6oyX46YsoZNzxZMwwm8jabNwJk4yMK7ztVhy5DmFbGhXCMwmSMcD/Mmy2dRiDynXNiqlDqOy+eH9cp1Iyxuooxh0AsV5ylk3XiDGPrRPhZrT0mLrSFyuGEJmhBw=', '', 0, '', 1798787236573665, 4952387236573665, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1798787236278911, 4952387236278911, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1798787236276325, 4952387236276325, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1798787236277693, 221987236277693, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1798787236673807, 4952387236673807, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('0829237897613b3ab4d61fd043e421a03575d2ed3a63eb56fef08ecd56033995', 'coordination-outbox', 'box-a/1798787245672', '', 1798787246025930, 'coordination-outbox-1', 1798787246033116, 1798787246052297, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('4c087f7127329cf13d6c3fa8841dd17f0e66860b19e81d198ec9209823d99020', 'coordination-outbox', 'box-a/1798787253759', '', 1798787253921967, 'coordination-outbox-1', 1798787253928834, 1798787253971712, '', 0, 0, 'crashes');
insert into coordination_lock values ('695389a194b01d084d2963431937d63b125bd10b8c85cdb656b08a5865d81e0c', 'coordination-outbox', 'box-a/1798787251751', '', 1798787251989939, 'coordination-outbox-1', 1798787251996192, 1798787252063459, '', 0, 0, 'headers');
insert into coordination_lock values ('81087257161e24d8b38d647e1ffbb00543af3687f868a93c06ca50d3434efc14', 'coordination-outbox', 'box-a/1798787244157', '', 1798787244431903, 'coordination-outbox-1', 1798787244444849, 1798787244497219, '', 0, 0, 'timers');
insert into coordination_lock values ('ca839a28d306c8964b59d4524d8c2daca7c2bfdef478b44fe9315dded47aeca7', 'coordination-outbox', 'box-a/1798787246349', '', 1798787246587068, 'coordination-outbox-1', 1798787246602237, 1798787248646232, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('d0ed0f75e7f379a92c7ccac6c5ceba23aa02bbf3d382163a7c07de8801189034', 'coordination-outbox', 'box-a/1798787254282', '', 1798787254452304, 'coordination-outbox-1', 1798787254462264, 1798787254502469, '', 0, 0, 'crashes');
insert into coordination_lock values ('f56e5fb20de5714f611c2b545ad928efd3b416e626dcb6234e77a6d0232899cc', 'coordination-outbox', 'box-a/1798787250984', '', 1798787251258045, 'coordination-outbox-1', 1798787251276803, 1798787251388525, '', 0, 0, 'headers');
insert into coordination_lock values ('f9ce5940213a284b7f0c509450d18c55384cbb8d5a4206dfa25ac1934c244dcd', 'coordination-outbox', 'box-a/1798787253148', '', 1798787253325867, 'coordination-outbox-1', 1798787253339705, 1798787253388299, '', 0, 0, 'crashes');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1798787235611831, 1798787235611831, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1798787236476766, 1798787236476766, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1798787236473407, 1798787236473407, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', '49298430e0f4641bd1644e9144d894e8415d37765f9c862cbe763e203e65487e', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1798787235620545, 221987235620545, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1798787236604436, 4952387236604436, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1798787236619759, 4952387236619759, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235628785', 1798787235628785, 4952387235632567, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235574526', 1798787235574526, 4952387235578203, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235587318', 1798787235587318, 4952387235590293, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1798787236467624, 4952387236467624, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235384143', 1798787235384143, 4952387235506324, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235545923', 1798787235545923, 4952387235549603, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235517944', 1798787235517944, 4952387235521587, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787235531992', 1798787235531992, 4952387235535556, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1798787236488795, 4952387236488795, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3456601344501843968, 'fenced-transactions', 1798787250491);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 227314944462241792, 'fenced-transactions', 1798787250468);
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
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 221987236702014);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 221987236699878);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, 'nH5REmSJmHcvmyp0nu9K2511495fa559', 'i6+1YS4HT6A9fdVIAP1B5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4952387236119198, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, 'KnJybdGqhcwpQavmr+c62511495fa559', 'fdZD5NHu45jCsA4KKFl05ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 221987236131411, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\'' 🔑', 'PAID', 1, 1825792000000000000, 'tBzvKkFeiQOeCAKmlH8j2511495fa559', 'tBzvKkFeiQOeCAKmlH8j2511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1798787236076551, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, 'Tb3+WFYAEXeI4bxtVjdnbac663a3fc3e', 'Tb3+WFYAEXeI4bxtVjdnbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1798787236103650, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, 'ZbvErjyBY/wBiW0FBJaSb75cad162827', 'ugn/AZ+819mIMZ7LvgQ3', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798787245109018, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, 'I1Cnxc5i8jhRj3BGXSVIb75cad162827', 'x/5LygmDK5X9l+m4UNTs', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798787245101973, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:000663fcca4b01018b93df769846d00c', 'archive', 'box-a/1783000000000', 1798787237085441, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('ccdf2695-7047-4960-b015-98a56cb05e2d', 'bar', 'box-a/1783000000000', 1798787236405155, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('3690239b-7c43-4f07-b38b-9a87e867af41', 'box-office', 'box-a/1783000000000', 1798787236387432, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('9508b8b8-884d-46ac-8efa-eb0364f73c95', 'box-office', 'box-a/1783000000000', 1798787236399911, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('5fe14e68-6305-4d5b-a748-124d479fddda', 'kiosk', 'box-a/1783000000000', 1798787252073878, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '469540595e7aa6507624e660251bef10', 1, 'first AAE+/w==', 1798787236418095);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '469540595e7aa6507624e660251bef10', 2, 'second ', 1798787236418095);
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcca9044db8c2a0b145e4f8cd8', '056d6e7617d43973b1fce4b681f413a1', 4, 1798787241626257, 'Kasse Süd/1798787240354', 1798787241624795, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcca905ca8839ce47265fc8190', '056d6e7617d43973b1fce4b681f413a1', 5, 1798787241631720, 'Kasse Süd/1798787240354', 1798787241630888, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcca9078a58f7de6085f2fe622', '056d6e7617d43973b1fce4b681f413a1', 6, 1798787241638717, 'Kasse Süd/1798787240354', 1798787241638053, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcca908e33a97e55e1196a7eac', '056d6e7617d43973b1fce4b681f413a1', 7, 1798787241644413, 'Kasse Süd/1798787240354', 1798787241643571, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcca9cf19181b6791e80c5d5b9', '056d6e7617d43973b1fce4b681f413a1', 8, 1798787242456633, 'box-b/1798787242190', 1798787242455441, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcca9d010fb5889f2ae0d33f00', '056d6e7617d43973b1fce4b681f413a1', 9, 1798787242460040, 'box-b/1798787242190', 1798787242459407, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('again:6b164e52-5e31-3a86-aad8-d093998292a3', '056d6e7617d43973b1fce4b681f413a1', 10, 1798787242476491, 'Kasse Süd/1798787240354', 1798787241556679, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BBVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkSUmVpaGUgJ+eVjCcg8J+UkSBDEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('4efa327c6323:log:000663fccb4332d2ade09d50ab24dc69', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1798787253352444, 'box-a/1798787253148', 1798787253351122, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000663fccb2ed45e9a48f11fdb142739', '4ae4f5b48d77b174aa591085985d993c', 2, 1798787252017099, 'box-a/1798787251751', 1798787252016222, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BAdjaGFubmVsA3dlYhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZWZ1bmRlZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000663fccb2f4912a0cd69a043b63f30', '4ae4f5b48d77b174aa591085985d993c', 3, 1798787252048444, 'box-a/1798787251751', 1798787252046098, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BAdjaGFubmVsA3dlYhJjb29yZGluYXRpb24tbm90ZXMFdjsuYjsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_log values ('f31e6b186a2c:log:000663fccafac45b8822896da57e424f', '874d3fc798b11e4daeaf54db9af00685', 1001, 1798787248605310, 'box-a/1798787246349', 1798787248604251, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:000663fcca4b01018b93df769846d00c', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798787237103281, 'box-a/1783000000000', 1798787237085441, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798787237129327, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1798787237124085);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1798787237124085);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 221987254462040);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1798787237131007);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1798787237082471);
insert into coordination_outbox_cursor values ('025eed93e988689590c9e551617e6a0d', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798787246349', 0, 1798787246587859);
insert into coordination_outbox_cursor values ('d92eb124851920b654555427983241de', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798787245672', 0, 1798787246035011);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1798787251237489);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1798787251237489);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1798787251240126);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1798787251240126);
insert into coordination_outbox_cursor values ('8976da9a5c14825f631ced2552f0733a', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787253148', 0, 1798787253324438);
insert into coordination_outbox_cursor values ('9f6123d7f6cc35eeeb604f558c465543', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787253759', 0, 1798787253922710);
insert into coordination_outbox_cursor values ('e8d5d8fa8afd2f336f7cbb3197d7ef98', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787254282', 0, 1798787254464016);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1798787244422906);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1798787251238445);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1798787251238445);
insert into coordination_outbox_cursor values ('4e5a1582a7b7adb089631cab470b7f50', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1798787244842', 0, 1798787245089343);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1798787246010505);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1798787246579521);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1798787246010505);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1798787253310148);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 221987254462040);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1798787254438345);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 221987254462040);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1798787253310148);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1798787254438345);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1798787244424447);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1798787244421419);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1798787244421419);
insert into coordination_outbox_cursor values ('a1a3e006dfe84d9752c71aac6d4f7362', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1798787244157', 0, 1798787244436386);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('e87f2daf78fbba3aee95e6372f889e39', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1798787242190', 0, 1798787242441078);
insert into coordination_outbox_cursor values ('f49fe701dd445f5d1e6eff05e9609359', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1798787240354', 0, 1798787241370797);
insert into coordination_outbox_cursor values ('5d0e613b2ee796c50505814ed587d2c5', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798787250984', 0, 1798787251274874);
insert into coordination_outbox_cursor values ('ad273ef3c8f046187a800665555e2598', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798787251751', 0, 1798787251977602);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1798787241333747);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1798787246601903);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1798787241290660);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1798787241290660);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1798787241286557);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1798787241286557);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1798787241298296);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 221987241333747);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 221987241333747);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1798787241298296);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1798787245064849);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1798787245066444);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1798787245064849);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1798787254282 +1', 221987254445357, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1798787254282 +2', 221987264479460, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798787240354', 221987251650564, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798787240354', 221987251668830, 4, 1);
insert into coordination_outbox_dead_letter values ('572a5484-2e42-3058-8025-54bce5600167', '49703f9ae1632f84a218d32cc31ea410', 1798787251355718, 'orders', 'sell', 'box-a', 'box-a/1798787250984', 1798787251323748, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BgdjaGFubmVsA3dlYhVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkDQS0xEmNvb3JkaW5hdGlvbi1ub3RlcwV2Oy5hOxFjb29yZGluYXRpb24tdHlwZQRTb2xkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_dead_letter values ('112da0fa-1d48-345f-b45a-d539e1010e0d', 'fde596953722fbf26095b636e3d9f2e1', 1798787241549492, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1798787240354', 1798787241441258, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BBVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkSUmVpaGUgJ+eVjCcg8J+UkSBCEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_operation values ('6b4b09018a06c9d3266c000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '6b4b09018a06c9d3266c', 0, 0, '', '6b4b09018a06c9d3266c000000000003000002', 'charge', 'charge:saga f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787243728796, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('6b4b09018a06c9d3266c000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '6b4b09018a06c9d3266c', 0, 0, '', '6b4b09018a06c9d3266c000000000004000000', 'charge', 'charge:open f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787243740302, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\u00FCr \u754C","seat":"''open'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('6b4b09018a06c9d3266c000000000003000000', '6b4b09018a06c9d3266c000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '6b4b09018a06c9d3266c', 0, 0, '', '6b4b09018a06c9d3266c000000000003000000', 'sell', 'sell#1', '''saga'' \u005c \ud83d\udd11', 'Kasse S\u00fcd', 1798787243703431, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('6b4b09018a06c9d3266c000000000003000001', '6b4b09018a06c9d3266c000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '6b4b09018a06c9d3266c', 0, 0, '', '6b4b09018a06c9d3266c000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\u00fcd', 1798787243713118, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('6c6f581ea4e7d735b5ff000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3375588152757824, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', '6c6f581ea4e7d735b5ff000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1798787252750819, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\u00EB ''\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('6b4b09018a06c9d3266c000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3375588143668329, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\u00fcr ''S\u00fcd'' ist offline', '6b4b09018a06c9d3266c000000000002000000', 'charge', 'charge:stuck f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787243640316, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\u00FCr \u754C","seat":"''stuck'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('6c6f581ea4e7d735b5ff000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3375673652769432, '', 0, 0, '', '6c6f581ea4e7d735b5ff000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1798787252736077, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('6b4b09018a06c9d3266c000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3375673643631893, '', 0, 0, '', '6b4b09018a06c9d3266c000000000001000000', 'charge', 'charge:finished f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787243592497, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('6b4b09018a06c9d3266c000000000001000000', 'SUCCESS', '', '[{"order":"finished f\u00FCr \u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('6b4b09018a06c9d3266c000000000003000001', 'SUCCESS', '', '[{"order":"saga f\u00FCr \u754C","number":9223372036854775807}]');
insert into coordination_operation_end values ('6c6f581ea4e7d735b5ff000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_lock values ('6b4b09018a06c9d3266c0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '6b4b09018a06c9d3266c000000000003000000', 'seat');
insert into coordination_operation_lock values ('6b4b09018a06c9d3266c0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '6b4b09018a06c9d3266c000000000003000000', 'seat');
insert into coordination_operation_lock values ('6b4b09018a06c9d3266c0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '6b4b09018a06c9d3266c000000000003000000', 'seat');
insert into coordination_operation_owner values ('6c6f581ea4e7d735b5ff', 1798787262759238);
insert into coordination_operation_owner values ('6b4b09018a06c9d3266c', 3375590843673373);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200106, 'job 1782986400000 1782988200088 1 false 1782988200103 1782991800106
cursor ce83210a1 1782986400000
duration 11
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200103 2 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200077 11 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600004, 'job 0 0 0 false 0 0
cursor ce83210a1 1782981000000
running 1782982800000 CATCH_UP 1 box-a 1782984600004 3600000 1050402d-68ca-4ceb-8ec1-0e0e57e13988 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1798787249512, 'job 0 1798787249469 0 false 1798787249441 1798787259470
cursor c68ba56e2 1798787249365
cursor m4ee8140 1798787249371
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1798787249512
paused
duration 28
', 'SUCCEEDED 1798787249392 MANUAL 1 box-a 1798787249441 28 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200031, 'job 1782986400000 1782988200011 1 true 1782988200020 1782991800024
cursor ce83210a1 1782986400000
duration 4
skipped SKIPPED 1782988200028 MANUAL 1 box-a 1782988200029 1   LOCK_BUSY 1
', 'SKIPPED 1782988200028 MANUAL 1 box-a 1782988200029 1   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200020 4 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200007 4 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600006, 'job 1782982800000 0 1 false 1782984600003 1782988200006
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600003 3600000 efd4c226-9ddc-49ef-a975-b52bab89dac7 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600003 2 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '000663fccabbda52933ebf36a6174955', 'reminders', 'Bestellung ''界'' 🔑', '', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlbWluZGVy', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 221990844476144, '000663fccabbc3cd95f0c0661ec00edd', 'reminders', 'due', '', 'BQdjaGFubmVsA3dlYhVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlbWluZGVyBnRlbmFudARTw7xk', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('4475d9580793c8de488f774b6709bd13', 'fef5bc309bd53b6ff34495a1bd783942', 3375594445111052, '000663fccac575e9a4bbeb3ceab62969', 'coordination-timeouts-reservation', 'open ''界'' 🔑/ZbvErjyBY/wBiW0FBJaSb75cad162827/1', '', '', 'MCBaYnZFcmp5Qlkvd0JpVzBGQkphU2I3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('4d43ea4b085d546719b8d7e2fbc13d30', 'fef5bc309bd53b6ff34495a1bd783942', 221994445107223, '000663fccac566a3b766cfd125f508b2', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/I1Cnxc5i8jhRj3BGXSVIb75cad162827/1', '', '', 'MCBJMUNueGM1aThqaFJqM0JHWFNWSWI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('856c674c61dd309c0c8c9abf88d6de9c', 'fef5bc309bd53b6ff34495a1bd783942', 3375590845109950, '000663fccac57143aa32c93d19f49e82', 'coordination-timeouts-reservation', 'open ''界'' 🔑/ZbvErjyBY/wBiW0FBJaSb75cad162827/0', '', '', 'MCBaYnZFcmp5Qlkvd0JpVzBGQkphU2I3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('dafe610bfe89bfbd41f8f700ab273adf', 'fef5bc309bd53b6ff34495a1bd783942', 221990845104420, '000663fccac55afdbcb604af855ca71e', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/I1Cnxc5i8jhRj3BGXSVIb75cad162827/0', '', '', 'MCBJMUNueGM1aThqaFJqM0JHWFNWSWI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
