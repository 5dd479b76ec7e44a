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
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_fence (
    id varchar(64) not null primary key,
    lock_name varchar(512) not null,
    lock_key varchar(512) not null,
    token bigint not null,
    application varchar(255)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_inbox (
    id varchar(64) not null primary key,
    receiver varchar(128) not null,
    subscriber varchar(128) not null,
    sender varchar(160) not null,
    last_number bigint not null
) character set utf8mb4 collate utf8mb4_bin;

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
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_outbox (
    id varchar(64) not null primary key,
    application varchar(255) not null,
    owner varchar(192) not null,
    written_at bigint not null,
    sender varchar(192),
    message_number bigint,
    topic varchar(128) not null,
    payload text (100000) not null
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_mailbox (
    receiver varchar(32) not null,
    sender varchar(32) not null,
    packet_number bigint not null,
    packet varchar(8000) not null,
    sent_at bigint not null,
    primary key (receiver, sender, packet_number)
) character set ascii collate ascii_bin;

create table if not exists coordination_outbox_log (
    id varchar(64) not null primary key,
    topic_id varchar(32) not null,
    log_position bigint not null,
    committed_at bigint not null,
    sender varchar(192) not null,
    message_number bigint not null,
    listener varchar(128),
    node varchar(128),
    payload text (100000) not null,
    unique (topic_id, log_position, committed_at, message_number, id)
) character set utf8mb4 collate utf8mb4_bin;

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
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_outbox_delivery (
    listener_id varchar(32) not null,
    log_position bigint not null,
    key_id varchar(32) not null,
    primary key (listener_id, log_position),
    unique (key_id, log_position)
) character set ascii collate ascii_bin;

create table if not exists coordination_outbox_key (
    id varchar(32) not null primary key,
    listener_id varchar(32) not null,
    owner varchar(192) not null,
    due_at bigint not null,
    failed_position bigint not null,
    attempts bigint not null,
    unique (listener_id, due_at, id)
) character set utf8mb4 collate utf8mb4_bin;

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
    payload text (100000) not null,
    unique (scope_id, failed_at, id)
) character set utf8mb4 collate utf8mb4_bin;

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
    locks text (100000) not null,
    arguments text (100000) not null,
    unique (scope_id, state, due_at, id)
) character set ascii collate ascii_bin;

create table if not exists coordination_operation_end (
    id varchar(38) not null primary key,
    outcome varchar(8) not null,
    excluded text (100000) not null,
    result text (100000) not null
) character set ascii collate ascii_bin;

create table if not exists coordination_operation_lock (
    id varchar(70) not null primary key,
    scope_id varchar(16) not null,
    lock_id varchar(32) not null,
    root_id varchar(38) not null,
    lock_name varchar(3072) not null,
    unique (scope_id, lock_id, id)
) character set ascii collate ascii_bin;

create table if not exists coordination_operation_owner (
    id varchar(20) not null primary key,
    expires_at bigint not null
) character set ascii collate ascii_bin;

create table if not exists coordination_job (
    id varchar(64) not null primary key,
    job_name varchar(512) not null,
    version bigint not null,
    state text not null,
    history varchar(5000) not null,
    application varchar(255)
) character set utf8mb4 collate utf8mb4_bin;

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
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185128483', 1798933185128483, 4952533185130058, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1798933185286673, 4952533185286673, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185280773', 1798933185280773, 4952533185281958, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1798933185329192', 1798933185329192, 'main', 1798933185330776, 4952533185332871, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 'Tmd5WNV4hc6zX27trbI4hJP1DXxCOcjJRwVCZEYyVDZxvNuQXwUeYDAfPnmV+fo3MheYgCCL6Ybq6KejVsYX71F+5LjU3dTiKa3HAAXJVDli3PGxAb6HtTOsIYG7+ELLhAhotDPRyjsOFBfcIWwKkaVGbN/O4gqpqFolAIlTgHJlwjojXBp7BXHjfcnKNQ0MX6gpuAUhJBgbb2K+dJDvdZhRmp71TX0fQw859idwIc5xlaoGpUQetevKeCJi0TRQiySbxn2psJBDlrop3YUg7nzFzOUyGdYXa46kbV6HZmcoIXNRXhKR7nkLWECascyYDECZGmizKmktDV+BWXQNXPRpn6pS+qVu3OOzat/wIh0b1gaj8+gnn5Du0Fw=', '', 0, '', 1798933185307804, 4952533185307804, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1798933185255900, 4952533185255900, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1798933185253938, 4952533185253938, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1798933185254952, 222133185254952, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1798933185335458, 4952533185335458, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('1cdb02d57ab229bcdd748f2442755070aa4166554059d1bc6ea962a83851c4a7', 'coordination-outbox', 'box-a/1798933187207', '', 1798933187338438, 'coordination-outbox-1', 1798933187343452, 1798933187371049, '', 0, 0, 'timers');
insert into coordination_lock values ('31fd2f5d5dfe5adfbab94cbe954c31be1cfc1a2ec7857dd81d5f857ac53d0e45', 'coordination-outbox', 'box-a/1798933188226', '', 1798933188378825, 'coordination-outbox-1', 1798933188384698, 1798933188403928, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('6650b24ed621f2cbe4834977506a0ad7471e212cf32d5b5552a422599ce5592c', 'coordination-outbox', 'box-a/1798933192231', '', 1798933192395850, 'coordination-outbox-1', 1798933192400835, 1798933192458768, '', 0, 0, 'headers');
insert into coordination_lock values ('76b8db51e7f7b4b55a0b00a5ce1316bb7130220e9692131f00afc2b0e1537769', 'coordination-outbox', 'box-a/1798933194578', '', 1798933194709705, 'coordination-outbox-1', 1798933194722077, 1798933194759175, '', 0, 0, 'crashes');
insert into coordination_lock values ('7fa2aedda4588e87d648f0f543999d631830225f969b034778e4b2e3da20fe14', 'coordination-outbox', 'box-a/1798933194074', '', 1798933194213959, 'coordination-outbox-1', 1798933194216981, 1798933194247923, '', 0, 0, 'crashes');
insert into coordination_lock values ('829057d17d6ac810e083721f0772fbdb1139f8cc5cf1d8b40f6e854c44f8d151', 'coordination-outbox', 'box-a/1798933192734', '', 1798933192840461, 'coordination-outbox-1', 1798933192841903, 1798933192869236, '', 0, 0, 'headers');
insert into coordination_lock values ('8d304cd1248cf9497bab45bdfa468289f1c3175221222d6bfe298a1532d8b264', 'coordination-outbox', 'box-a/1798933193560', '', 1798933193692085, 'coordination-outbox-1', 1798933193696309, 1798933193736248, '', 0, 0, 'crashes');
insert into coordination_lock values ('d7e349c4c7f5e05ca81735dc7b731e74eb9b9fa5f2c8344006e29987ad856dcf', 'coordination-outbox', 'box-a/1798933195685', '', 1798933195795658, 'coordination-outbox-1', 1798933195798221, 1798933195835996, '', 0, 0, 'classes');
insert into coordination_lock values ('d8ad4b8601f199969185a24bbc3432e70866e4081ba5027e615e03448b5e14e8', 'coordination-outbox', 'box-a/1798933188877', '', 1798933189022092, 'coordination-outbox-1', 1798933189031308, 1798933191049852, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('e021fb5d926914bebd684d4e0a9db119849d6859ec0a813857496aed1c8f7e42', 'coordination-outbox', 'box-a/1798933195091', '', 1798933195249151, 'coordination-outbox-1', 1798933195254331, 1798933195266206, '', 0, 0, 'classes');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1798933185154654, 1798933185154654, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1798933185297953, 1798933185297953, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1798933185295534, 1798933185295534, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', 'a9e609b6c198ef4c1373300d293cdbec1fce93727fea50c4c72d4c433611ed21', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1798933185162215, 222133185162215, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1798933185314720, 4952533185314720, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1798933185323991, 4952533185323991, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185167636', 1798933185167636, 4952533185170006, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185137467', 1798933185137467, 4952533185139370, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185146677', 1798933185146677, 4952533185148047, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1798933185291335, 4952533185291335, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185097486', 1798933185097486, 4952533185100028, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185121362', 1798933185121362, 4952533185122693, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185107018', 1798933185107018, 4952533185108639, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933185114532', 1798933185114532, 4952533185115825, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1798933185303246, 4952533185303246, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3456750788554190848, 'fenced-transactions', 1798933191951);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 227464388523695104, 'fenced-transactions', 1798933191938);
insert into coordination_fence values ('a43bd39bb8e8d8da441c401351d1cdb9c028d45dc1fc9cd57e10ba224309743a', 'billing', '', 1842107588047884288, 'paused-job', 1798889991475);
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
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 222133185344998);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 222133185344060);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, 'QzfucGbImsw7iXH7aqcb2511495fa559', '7buC7aD63moVRTk3d3RZ5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4952533185199081, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, 'k4n+b7UwKfbb5ZvUnJK12511495fa559', 'GkLVPdT0Pcen+MkWA9c35ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 222133185211632, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\\'' 🔑', 'PAID', 1, 1825792000000000000, 'Z5XAzB7/ABU9tb2zNEvG2511495fa559', 'Z5XAzB7/ABU9tb2zNEvG2511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1798933185180845, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, 'GpIk13rSMoMjY/PCrcvgbac663a3fc3e', 'GpIk13rSMoMjY/PCrcvgbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1798933185185962, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, 'gaoFhGoXY0pv3mmzo9FOb75cad162827', 'rGZa3NSdwi99IrhcvQQG', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798933187956597, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, 'caf7mpqetVoEm2UVDxNEb75cad162827', 'Qj2zujtOmFZYruosRO+F', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798933187949297, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:0006641ec57e138b8fd3ea6d76ee2ed0', 'archive', 'box-a/1783000000000', 1798933185434507, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('f2915d71-6d06-404f-89da-75173393075e', 'bar', 'box-a/1783000000000', 1798933185271044, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('6f99021c-800b-4c3c-8c46-334768e558ab', 'box-office', 'box-a/1783000000000', 1798933185267025, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('edc868be-52d2-48b3-8ccf-c379a3bcc262', 'box-office', 'box-a/1783000000000', 1798933185264124, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('c133a46f-4f17-44a6-bf39-f6d57dd15303', 'kiosk', 'box-a/1783000000000', 1798933192875855, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'ac947183ed9a38caa9d4b96d5a6290a9', 1, 'first AAE+/w==', 1798933185275800);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'ac947183ed9a38caa9d4b96d5a6290a9', 2, 'second ', 1798933185275800);
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec58641b7824eeb6f0a1fb260', '056d6e7617d43973b1fce4b681f413a1', 4, 1798933185971106, 'Kasse Süd/1798933185712', 1798933185970615, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec5864a8e813c8aa8bcf1764b', '056d6e7617d43973b1fce4b681f413a1', 5, 1798933185973276, 'Kasse Süd/1798933185712', 1798933185972878, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec58652038cd3ac00584d05d5', '056d6e7617d43973b1fce4b681f413a1', 6, 1798933185975207, 'Kasse Süd/1798933185712', 1798933185974787, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec5865a139f67dcb117687722', '056d6e7617d43973b1fce4b681f413a1', 7, 1798933185977239, 'Kasse Süd/1798933185712', 1798933185976851, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec58d6ac1b544d79ca9b88fd4', '056d6e7617d43973b1fce4b681f413a1', 8, 1798933186441631, 'box-b/1798933186313', 1798933186439873, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec58d81d9a2a39e8152be916f', '056d6e7617d43973b1fce4b681f413a1', 9, 1798933186446353, 'box-b/1798933186313', 1798933186445785, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('again:498aae30-6b56-3aac-bb8d-77e7ad8720be', '056d6e7617d43973b1fce4b681f413a1', 10, 1798933186451765, 'Kasse Süd/1798933185712', 1798933185922868, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQxJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('4efa327c6323:log:0006641ec5fc57bc8101b25a66cd02fc', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1798933193711621, 'box-a/1798933193560', 1798933193709500, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:0006641ec5ef51508e1ffa3d3968aa06', '4ae4f5b48d77b174aa591085985d993c', 2, 1798933192857033, 'box-a/1798933192734', 1798933192855888, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczosaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFJlZnVuZGVkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlZnVuZGVkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_log values ('3c5ff5860bea:log:0006641ec5ef6e419e135cf7268b7d44', '4ae4f5b48d77b174aa591085985d993c', 3, 1798933192863776, 'box-a/1798933192734', 1798933192863297, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQSY29vcmRpbmF0aW9uLW5vdGVzBXY7LmI7EWNvb3JkaW5hdGlvbi10eXBlBFNvbGQGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_outbox_log values ('f31e6b186a2c:log:0006641ec5d39b8c95d37d64fefde69d', '874d3fc798b11e4daeaf54db9af00685', 1001, 1798933191041266, 'box-a/1798933188877', 1798933191039884, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:0006641ec57e138b8fd3ea6d76ee2ed0', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798933185440877, 'box-a/1783000000000', 1798933185434507, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798933185445276, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_log values ('af381028024e:log:0006641ec61c7759aac0077afb83dc27', 'e3d5b237e75f1e61bfb1a1f113668ab3', 1, 1798933195815808, 'box-a/1798933195685', 1798933195814745, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjIifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRMb3N0FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec61c938f80335a3daa132255', 'e3d5b237e75f1e61bfb1a1f113668ab3', 2, 1798933195822355, 'box-a/1798933195685', 1798933195821967, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjEifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTZW50FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec61ca231822b67606ff92f54', 'e3d5b237e75f1e61bfb1a1f113668ab3', 3, 1798933195826576, 'box-a/1798933195685', 1798933195825713, null, null, 'eyJwYXJjZWwiOiI0In0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0YsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTaGlwcGluZyREb25lEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBERvbmU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec61cb52c94bc1241be10fcd7', 'e3d5b237e75f1e61bfb1a1f113668ab3', 4, 1798933195831096, 'box-a/1798933195685', 1798933195830572, null, null, 'eyJwYXJjZWwiOiIzIn0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0UsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRCaWxsaW5nJERvbmUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUERG9uZQ==');
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1798933185443838);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1798933185443569);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 222133194710418);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1798933185445840);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1798933185433364);
insert into coordination_outbox_cursor values ('b8cef02a22ca94a0a8cdfadfa430a450', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798933188226', 0, 1798933188399115);
insert into coordination_outbox_cursor values ('f7af2b45a028b0b352001d36f89e6caf', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798933188877', 0, 1798933189029609);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1798933192378480);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1798933192378834);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1798933192382161);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1798933192382161);
insert into coordination_outbox_cursor values ('255043b0fdaf770443a4dc51f11d6f5d', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933194578', 0, 1798933194714254);
insert into coordination_outbox_cursor values ('46a3f062c7f19c899ef5c80dd60f378d', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933194074', 0, 1798933194218342);
insert into coordination_outbox_cursor values ('a4bc416660fc75ef743dbf5d03a50e66', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933193560', 0, 1798933193710675);
insert into coordination_outbox_cursor values ('48ff6dd090415f19187e1c610aac2f2c', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'track', '', 0, 1798933195238442);
insert into coordination_outbox_cursor values ('59d0db86cde062fdf2882fe27630a8ef', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'claim', '', 0, 1798933195238442);
insert into coordination_outbox_cursor values ('6b89ccc22721390f4c3589c0349ae956', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'book', '', 0, 1798933195238442);
insert into coordination_outbox_cursor values ('9d2a9ff96bbfb936d4acdc3d768e5421', '65b7319429b3eeb40a4cf3dae6eadc24', 'START', 'parcels', '', '', 0, 1798933195235127);
insert into coordination_outbox_cursor values ('e3d5b237e75f1e61bfb1a1f113668ab3', '65b7319429b3eeb40a4cf3dae6eadc24', 'HEAD', 'parcels', '', '', 4, 1798933195234703);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1798933187329107);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1798933192380471);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1798933192380765);
insert into coordination_outbox_cursor values ('494fe9e350d487495784a03d1c0c4f80', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1798933187737', 0, 1798933187946954);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1798933188369181);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1798933189014439);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1798933188368736);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1798933193682825);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 222133194710418);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1798933194702667);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 222133194710418);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1798933193683206);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1798933194702667);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1798933187330083);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1798933187327857);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1798933187328090);
insert into coordination_outbox_cursor values ('35781d815d0e181d12da0267cfe74a6c', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1798933187207', 0, 1798933187354702);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('c935f2dc11e929a3ea82e5bea00bf449', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1798933186313', 0, 1798933186444168);
insert into coordination_outbox_cursor values ('fd838f5d1df45186f4d9ae75f757d82f', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1798933185712', 0, 1798933185869197);
insert into coordination_outbox_cursor values ('2db6d587a5aa1cfd7355535128aae68e', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798933192231', 0, 1798933192402653);
insert into coordination_outbox_cursor values ('eeec2989314a1d68c3acdd0fe26ed20e', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798933192734', 0, 1798933192855337);
insert into coordination_outbox_cursor values ('269ececc8ff946947f314c937e052858', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', 'Envelope', 0, 1798933195237238);
insert into coordination_outbox_cursor values ('377374509c60aeecbe11c88ecef7fd1d', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'book', 'Done', 0, 1798933195236866);
insert into coordination_outbox_cursor values ('3ccace9a4c0b9caed95e5397779ec1a6', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', '<Lost', 0, 1798933195237091);
insert into coordination_outbox_cursor values ('750c031805ce0eb170c84c263b396b62', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', '<Sent', 0, 1798933195237332);
insert into coordination_outbox_cursor values ('f98e9b426fc9f26f4740f2d25ef446c7', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', 'Envelope', 0, 1798933195237420);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1798933185855461);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1798933189037405);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1798933185841368);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1798933185841657);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('74bba88e94c1b193d93ea0a4b9886c52', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1798933195685', 0, 1798933195804381);
insert into coordination_outbox_cursor values ('d452c4c6df18e677ed2ad1917fa7a7bc', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1798933195091', 0, 1798933195260687);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1798933185839297);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1798933185839776);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1798933185842688);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 222133185855461);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 222133185855461);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1798933185842688);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1798933187920974);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1798933187922520);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1798933187920571);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1798933194578 +1', 222133194707907, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1798933194578 +2', 222133204730604, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798933185712', 222133195990488, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798933185712', 222133195997876, 4, 1);
insert into coordination_outbox_dead_letter values ('c0344de0-51fc-3277-92c3-d92b0d22f9c7', '49703f9ae1632f84a218d32cc31ea410', 1798933192440720, 'orders', 'sell', 'box-a', 'box-a/1798933192231', 1798933192418492, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BwdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5A0EtMRJjb29yZGluYXRpb24tbm90ZXMFdjsuYTsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_dead_letter values ('11ae466a-a82b-33f2-91dc-3f2377d20a8d', 'fde596953722fbf26095b636e3d9f2e1', 1798933185916343, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1798933185712', 1798933185880162, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_operation values ('4414fd5ce8feaf69bffd000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '4414fd5ce8feaf69bffd', 0, 0, '', '4414fd5ce8feaf69bffd000000000003000002', 'charge', 'charge:saga f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798933186899032, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('4414fd5ce8feaf69bffd000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '4414fd5ce8feaf69bffd', 0, 0, '', '4414fd5ce8feaf69bffd000000000004000000', 'charge', 'charge:open f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798933186904171, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\\u00FCr \\u754C","seat":"''open'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('4414fd5ce8feaf69bffd000000000003000000', '4414fd5ce8feaf69bffd000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '4414fd5ce8feaf69bffd', 0, 0, '', '4414fd5ce8feaf69bffd000000000003000000', 'sell', 'sell#1', '''saga'' \\u005c \\ud83d\\udd11', 'Kasse S\\u00fcd', 1798933186885690, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('4414fd5ce8feaf69bffd000000000003000001', '4414fd5ce8feaf69bffd000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '4414fd5ce8feaf69bffd', 0, 0, '', '4414fd5ce8feaf69bffd000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\\u00fcd', 1798933186891178, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('4219443810bbd183ff52000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3375734093281991, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', '4219443810bbd183ff52000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1798933193274634, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\\u00EB ''\\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('4414fd5ce8feaf69bffd000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3375734086873665, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\\u00fcr ''S\\u00fcd'' ist offline', '4414fd5ce8feaf69bffd000000000002000000', 'charge', 'charge:stuck f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798933186865544, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\\u00FCr \\u754C","seat":"''stuck'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('4219443810bbd183ff52000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3375819593289520, '', 0, 0, '', '4219443810bbd183ff52000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1798933193268211, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('4414fd5ce8feaf69bffd000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3375819586861399, '', 0, 0, '', '4414fd5ce8feaf69bffd000000000001000000', 'charge', 'charge:finished f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798933186852063, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('4219443810bbd183ff52000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_end values ('4414fd5ce8feaf69bffd000000000001000000', 'SUCCESS', '', '[{"order":"finished f\\u00FCr \\u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('4414fd5ce8feaf69bffd000000000003000001', 'SUCCESS', '', '[{"order":"saga f\\u00FCr \\u754C","number":9223372036854775807}]');
insert into coordination_operation_lock values ('4414fd5ce8feaf69bffd0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '4414fd5ce8feaf69bffd000000000003000000', 'seat');
insert into coordination_operation_lock values ('4414fd5ce8feaf69bffd0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '4414fd5ce8feaf69bffd000000000003000000', 'seat');
insert into coordination_operation_lock values ('4414fd5ce8feaf69bffd0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '4414fd5ce8feaf69bffd000000000003000000', 'seat');
insert into coordination_operation_owner values ('4219443810bbd183ff52', 1798933203282820);
insert into coordination_operation_owner values ('4414fd5ce8feaf69bffd', 3375736786875293);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200009, 'job 1782986400000 1782988200005 1 false 1782988200007 1782991800009
cursor ce83210a1 1782986400000
duration 2
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200007 1 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200003 2 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600004, 'job 0 0 0 false 0 0
cursor ce83210a1 1782981000000
running 1782982800000 CATCH_UP 1 box-a 1782984600004 3600000 429ddf14-d7b6-4fca-a526-b94fd63206a3 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1798933191488, 'job 0 1798933191477 0 false 1798933191448 1798933201477
cursor c68ba56e2 1798933191436
cursor m4ee8140 1798933191440
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1798933191488
paused
duration 29
', 'SUCCEEDED 1798933191439 MANUAL 1 box-a 1798933191448 29 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200011, 'job 1782986400000 1782988200004 1 true 1782988200006 1782991800008
cursor ce83210a1 1782986400000
duration 1
skipped SKIPPED 1782988200010 MANUAL 1 box-a 1782988200010 0   LOCK_BUSY 1
', 'SKIPPED 1782988200010 MANUAL 1 box-a 1782988200010 0   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200006 1 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200003 1 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600005, 'job 1782982800000 0 1 false 1782984600003 1782988200005
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600003 3600000 80bb7b73-d1a3-4072-b52c-632e1e7ec13a 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600003 1 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '0006641ec59b8b788477b392d0c80dec', 'reminders', 'Bestellung ''界'' 🔑', '', 'BBRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcg==', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 222136787364107, '0006641ec59b81b0af98d9e8d66efafe', 'reminders', 'due', '', 'BgdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcgZ0ZW5hbnQEU8O8ZA==', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('923ef776958f3c2d33714f3632b76bb8', 'fef5bc309bd53b6ff34495a1bd783942', 222136787951348, '0006641ec5a477eca6dd562dd1fb1743', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/caf7mpqetVoEm2UVDxNEb75cad162827/0', '', '', 'MCBjYWY3bXBxZXRWb0VtMlVWRHhORWI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('a406b76dc12339d72b2d17d14ed83688', 'fef5bc309bd53b6ff34495a1bd783942', 222140387953574, '0006641ec5a48262a0525e5315dd4429', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/caf7mpqetVoEm2UVDxNEb75cad162827/1', '', '', 'MCBjYWY3bXBxZXRWb0VtMlVWRHhORWI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('a585e6e5bd173c95f2558acdca04776b', 'fef5bc309bd53b6ff34495a1bd783942', 3375736787957711, '0006641ec5a492918ab4292829068ba3', 'coordination-timeouts-reservation', 'open ''界'' 🔑/gaoFhGoXY0pv3mmzo9FOb75cad162827/0', '', '', 'MCBnYW9GaEdvWFkwcHYzbW16bzlGT2I3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('faff2b9ed3e30dbddea929abcc55fd86', 'fef5bc309bd53b6ff34495a1bd783942', 3375740387959674, '0006641ec5a49a4a8a1e41f7959381ff', 'coordination-timeouts-reservation', 'open ''界'' 🔑/gaoFhGoXY0pv3mmzo9FOb75cad162827/1', '', '', 'MCBnYW9GaEdvWFkwcHYzbW16bzlGT2I3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
