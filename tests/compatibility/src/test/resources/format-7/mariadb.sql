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

create table if not exists coordination_fence_marker (
    id bigint not null primary key,
    stamp bigint not null,
    used_at bigint not null
);
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211507272', 1799491211507272, 4953091211507683, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1799491211597089, 4953091211597089, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211594804', 1799491211594804, 4953091211595397, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1799491211609328', 1799491211609328, 'main', 1799491211609908, 4953091211610662, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 'D5Lra7mTgrBtwsELYycFKRYS+rFExMT1F+MRZmc00wBZNiszjvrRKtI8aJlTLmVIX3tCp9pRKxwmY5NPpFSQezI4Y/+C9PRgUoFATfvE28DpT8QcwmFFKuE0AfUTWxU/ajXq6+H6qklXnBhw6bQWYltryuE9QQy/38g3C53g4hL4sqYQSo6y4Mo1jdmDiNvXN0cvcONha2xeZbZWkp0EMmKU4VDyYcx3q3+sHaTuGjooKLGg1GbQBFbJfAclXw+ldOArrV2gKD6RgCc8ClFTqwQ9tAdu3oCxcj+o8LbsYP0j3bJWS5X9y64QC7/KB4xLLlPeec8sxmY02TdKLtJTBQKsXkC5dVbQed1n8erIXuiPqy0/Mbcc6++bJzY=', '', 0, '', 1799491211603820, 4953091211603820, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1799491211560325, 4953091211560325, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1799491211559816, 4953091211559816, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1799491211560117, 222691211560117, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1799491211611860, 4953091211611860, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('2e3e8d1aae6c6164a97ec679e0163c3a1b9e418e830e40b48cb2a2e657bc52bd', 'coordination-outbox', 'box-a/1799491215643', '', 1799491215691148, 'coordination-outbox-1', 1799491215695582, 1799491215720143, '', 0, 0, 'crashes');
insert into coordination_lock values ('3163aa37c194cd9abfe6ca90e215a04dce92f8a6692be69e2f72b1bfa15a8fac', 'coordination-outbox', 'box-a/1799491212595', '', 1799491212639112, 'coordination-outbox-1', 1799491212641292, 1799491212645221, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('3648f5575ed1727ff194927f63a6210fa42875c54714448f77a9f699ff8fb9aa', 'coordination-outbox', 'box-a/1799491216124', '', 1799491216178371, 'coordination-outbox-1', 1799491216186261, 1799491216188635, '', 0, 0, 'classes');
insert into coordination_lock values ('8531594a2055368d893b3a998ad2e36a8f7f9ab77637ddc9841aa615f988ef5c', 'coordination-outbox', 'box-a/1799491212751', '', 1799491212797784, 'coordination-outbox-1', 1799491212808151, 1799491214813728, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('ab4dae2c8611d1551bea6d3807a139faf7eb902185902b99b90f0290d68c22ca', 'coordination-outbox', 'box-a/1799491215801', '', 1799491215844484, 'coordination-outbox-1', 1799491215852879, 1799491215870064, '', 0, 0, 'crashes');
insert into coordination_lock values ('b3813d095afa55026585227e529f304738a8bebd8fe900467b1b2f751e96379f', 'coordination-outbox', 'box-a/1799491212323', '', 1799491212370641, 'coordination-outbox-1', 1799491212371602, 1799491212383670, '', 0, 0, 'timers');
insert into coordination_lock values ('c530d850f7ba7951bdbf31ff15cbff1f1e57ec268cb3b2277280d1ea2290b42c', 'coordination-outbox', 'box-a/1799491215181', '', 1799491215230761, 'coordination-outbox-1', 1799491215236694, 1799491215272822, '', 0, 0, 'headers');
insert into coordination_lock values ('c5cb5a54a7dc01cbe50f947192479b9a64fcf11eae2f4950125bde4f81c14ddf', 'coordination-outbox', 'box-a/1799491216264', '', 1799491216309745, 'coordination-outbox-1', 1799491216314728, 1799491216327887, '', 0, 0, 'classes');
insert into coordination_lock values ('cff9ba71bc4581e4ca5d8ff8105f0606bd9bad4da3b2a4fcc8f7295ee4e40d39', 'coordination-outbox', 'box-a/1799491215954', '', 1799491216009632, 'coordination-outbox-1', 1799491216020806, 1799491216041856, '', 0, 0, 'crashes');
insert into coordination_lock values ('dd5f00ebb98f71de3d87b136b9dbd582c88dd2967d88f82fa47f7c9eca5425da', 'coordination-outbox', 'box-a/1799491215348', '', 1799491215396270, 'coordination-outbox-1', 1799491215401328, 1799491215424386, '', 0, 0, 'headers');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1799491211514682, 1799491211514682, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1799491211600739, 1799491211600739, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1799491211600037, 1799491211600037, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', '2f04e7c93d1a83313377e56486377ceca7558b7818d9d8728550f631e2dd03ac', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1799491211516851, 222691211516851, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1799491211605994, 4953091211605994, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1799491211608132, 4953091211608132, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211518641', 1799491211518641, 4953091211519071, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211509477', 1799491211509477, 4953091211509993, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211511877', 1799491211511877, 4953091211512277, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1799491211598593, 4953091211598593, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211497410', 1799491211497410, 4953091211498420, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211505094', 1799491211505094, 4953091211505479, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211500802', 1799491211500802, 4953091211501232, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799491211502953', 1799491211502953, 4953091211503438, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1799491211602447, 4953091211602447, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3457322204265562112, 'fenced-transactions', 1799491215106);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 228035804251333632, 'fenced-transactions', 1799491215097);
insert into coordination_fence values ('a43bd39bb8e8d8da441c401351d1cdb9c028d45dc1fc9cd57e10ba224309743a', 'billing', '', 1842679004096989184, 'paused-job', 1799448014948);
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
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 222691211617955);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 222691211617648);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, '.4C1cDyhgzJ1bew3uSAx2511495fa559', '.4C1cDyh3SfYFDMjxPZv5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4953091211529704, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, '.vo97OLfrQqKrt8EipQL2511495fa559', '.vo97OLf4fH8eM+jrjG05ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 222691211533916, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\\'' 🔑', 'PAID', 1, 1825792000000000000, '.Z8vGFpbbOhaRVXA10mr2511495fa559', '.Z8vGFpbbOhaRVXA10mr2511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1799491211522878, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, '.K6Uy+m0wwn6icmSghWTbac663a3fc3e', '.K6Uy+m0wwn6icmSghWTbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1799491211524976, 'box-office');
insert into coordination_state values ('80304f9284b8e25a9e160b55d6fede1811a7d905a398d6ef7ad8a727128e8b5a', 'parcel', '22', 'in Arbeit', 1, 0, '.h6QsfOgL2O3gb+lCCa6bac663a3fc3e', '.h6QsfOgL2O3gb+lCCa6bac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1799491216511491, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, '.qBfIVx9j8vaCE8mP4lpb75cad162827', '.+RR03O99wKGXw6vxCyZ', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1799491212519635, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, '.rcRyhtiD9Tt/pnCR8WEb75cad162827', '.LwOCeAnw6jtTddgS8q/', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1799491212515661, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:000664a0b272f8088d1fda79b5252cc9', 'archive', 'box-a/1783000000000', 1799491211687944, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('77e5f3dc-2474-4389-96fa-39900e98589e', 'bar', 'box-a/1783000000000', 1799491211588927, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('1f732728-d26d-476a-9d8e-d4b16843357e', 'box-office', 'box-a/1783000000000', 1799491211573643, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('59139a8d-c50d-42b8-83ad-9d1a2e4a80af', 'box-office', 'box-a/1783000000000', 1799491211575789, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('3c05b180-90d3-4154-a2f8-02ff1ac8022e', 'kiosk', 'box-a/1783000000000', 1799491215442541, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '37d19550db7ded6acb1336ddaeb965a8', 1, 'first AAE+/w==', 1799491211592431);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '37d19550db7ded6acb1336ddaeb965a8', 2, 'second ', 1799491211592431);
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b27627eba495608b0ed662f1', '056d6e7617d43973b1fce4b681f413a1', 4, 1799491211897066, 'Kasse Süd/1799491211777', 1799491211896811, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b27630c58c371b8d92b3024c', '056d6e7617d43973b1fce4b681f413a1', 5, 1799491211899351, 'Kasse Süd/1799491211777', 1799491211899077, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b276391382662d9fb90aa9b9', '056d6e7617d43973b1fce4b681f413a1', 6, 1799491211901385, 'Kasse Süd/1799491211777', 1799491211901203, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b27640cdbf1542b4faee2d31', '056d6e7617d43973b1fce4b681f413a1', 7, 1799491211907537, 'Kasse Süd/1799491211777', 1799491211903181, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b278baacb9ea094bec556b21', '056d6e7617d43973b1fce4b681f413a1', 8, 1799491212068341, 'box-b/1799491212011', 1799491212065452, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a0b278d65e926c7d18bf52101b', '056d6e7617d43973b1fce4b681f413a1', 9, 1799491212072834, 'box-b/1799491212011', 1799491212072542, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('again:ca06c59f-69ca-3dda-b078-3f00af55936c', '056d6e7617d43973b1fce4b681f413a1', 10, 1799491212077912, 'Kasse Süd/1799491211777', 1799491211864626, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQxJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('4efa327c6323:log:000664a0b2b027568d961273e1ddf48d', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1799491215699467, 'box-a/1799491215643', 1799491215697750, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000664a0b2abc53b8589fd1cb9f81e3b', '4ae4f5b48d77b174aa591085985d993c', 2, 1799491215412905, 'box-a/1799491215348', 1799491215410491, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczosaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFJlZnVuZGVkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlZnVuZGVkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000664a0b2abe50da82c9c0315413b3b', '4ae4f5b48d77b174aa591085985d993c', 3, 1799491215419056, 'box-a/1799491215348', 1799491215418637, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQSY29vcmRpbmF0aW9uLW5vdGVzBXY7LmI7EWNvb3JkaW5hdGlvbi10eXBlBFNvbGQGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_outbox_log values ('f31e6b186a2c:log:000664a0b2a28f10945fa32bc1ae8dc6', '874d3fc798b11e4daeaf54db9af00685', 1001, 1799491214809510, 'box-a/1799491212751', 1799491214806800, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:000664a0b272f8088d1fda79b5252cc9', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1799491211709252, 'box-a/1783000000000', 1799491211687944, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1799491211712779, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_log values ('af381028024e:log:000664a0b2b99df7a25a5367547f8012', 'e3d5b237e75f1e61bfb1a1f113668ab3', 1, 1799491216319309, 'box-a/1799491216264', 1799491216317943, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjIifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRMb3N0FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a0b2b9aa629bff823e10d53f30', 'e3d5b237e75f1e61bfb1a1f113668ab3', 2, 1799491216321459, 'box-a/1799491216264', 1799491216321122, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjEifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTZW50FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a0b2b9b319b8f79692477a44fc', 'e3d5b237e75f1e61bfb1a1f113668ab3', 3, 1799491216323796, 'box-a/1799491216264', 1799491216323353, null, null, 'eyJwYXJjZWwiOiI0In0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0YsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTaGlwcGluZyREb25lEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBERvbmU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a0b2b9bc3dbd26a8d5b972a4bc', 'e3d5b237e75f1e61bfb1a1f113668ab3', 4, 1799491216325861, 'box-a/1799491216264', 1799491216325693, null, null, 'eyJwYXJjZWwiOiIzIn0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0UsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRCaWxsaW5nJERvbmUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUERG9uZQ==');
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1799491211711721);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1799491211711548);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 222691216009234);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1799491211712959);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1799491211686917);
insert into coordination_outbox_cursor values ('4126b38263602b761b06f312c2e0d484', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1799491212751', 0, 1799491212808626);
insert into coordination_outbox_cursor values ('6b13c07b102d0b005a6b223c81ccb9c0', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1799491212595', 0, 1799491212643707);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1799491215225743);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1799491215225921);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1799491215227782);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1799491215227782);
insert into coordination_outbox_cursor values ('01c1e57fe8fddfc034ac50d444567884', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799491215801', 0, 1799491215857214);
insert into coordination_outbox_cursor values ('a57b8a4478a3452aba6e512ea9197161', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799491215954', 0, 1799491216018244);
insert into coordination_outbox_cursor values ('c593e4945d96476ded8fadd32c6567a1', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799491215643', 0, 1799491215694905);
insert into coordination_outbox_cursor values ('48ff6dd090415f19187e1c610aac2f2c', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'track', '', 0, 1799491216176351);
insert into coordination_outbox_cursor values ('59d0db86cde062fdf2882fe27630a8ef', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'claim', '', 0, 1799491216176351);
insert into coordination_outbox_cursor values ('6b89ccc22721390f4c3589c0349ae956', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'book', '', 0, 1799491216176351);
insert into coordination_outbox_cursor values ('9d2a9ff96bbfb936d4acdc3d768e5421', '65b7319429b3eeb40a4cf3dae6eadc24', 'START', 'parcels', '', '', 0, 1799491216174398);
insert into coordination_outbox_cursor values ('e3d5b237e75f1e61bfb1a1f113668ab3', '65b7319429b3eeb40a4cf3dae6eadc24', 'HEAD', 'parcels', '', '', 4, 1799491216174238);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1799491212366198);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1799491215226856);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1799491215226928);
insert into coordination_outbox_cursor values ('9b6c2318febedef981872660a03c51fa', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1799491212456', 0, 1799491212513758);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1799491212635554);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1799491212793204);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1799491212635362);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1799491215686064);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 222691216009234);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1799491216003255);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 222691216009234);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1799491215686228);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1799491216003255);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1799491212367206);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1799491212364845);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1799491212365023);
insert into coordination_outbox_cursor values ('9631e061aeffb96b256d0e515f65a0ed', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1799491212323', 0, 1799491212377062);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('31cd2f7b41c8c20abfe2889065626694', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1799491211777', 0, 1799491211833643);
insert into coordination_outbox_cursor values ('586e26cc8287ddcf5ef3428c4c57ed36', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1799491212011', 0, 1799491212068803);
insert into coordination_outbox_cursor values ('c91fcf1d755113408ccd263841948ebd', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1799491215348', 0, 1799491215404714);
insert into coordination_outbox_cursor values ('def68f30a5ba3544e1ea87e5bfe11aad', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1799491215181', 0, 1799491215238628);
insert into coordination_outbox_cursor values ('269ececc8ff946947f314c937e052858', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', 'Envelope', 0, 1799491216175458);
insert into coordination_outbox_cursor values ('377374509c60aeecbe11c88ecef7fd1d', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'book', 'Done', 0, 1799491216175390);
insert into coordination_outbox_cursor values ('3ccace9a4c0b9caed95e5397779ec1a6', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', '<Lost', 0, 1799491216175494);
insert into coordination_outbox_cursor values ('750c031805ce0eb170c84c263b396b62', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', '<Sent', 0, 1799491216175553);
insert into coordination_outbox_cursor values ('f98e9b426fc9f26f4740f2d25ef446c7', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', 'Envelope', 0, 1799491216175523);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1799491211830947);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1799491212805255);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1799491211822953);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1799491211823120);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('1ecd9a5a3df6c3b7e1ff31c00e367555', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1799491216264', 0, 1799491216316220);
insert into coordination_outbox_cursor values ('2330343721bcb36fe5b2457fdeb726b6', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1799491216124', 0, 1799491216187734);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1799491211821146);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1799491211821350);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1799491211824179);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 222691211830947);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 222691211830947);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1799491211824179);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1799491212504202);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1799491212505302);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1799491212504045);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1799491215954 +1', 222691216020927, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1799491215954 +2', 222691226014905, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1799491211777', 222691221913222, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1799491211777', 222691221910909, 4, 1);
insert into coordination_outbox_dead_letter values ('07503666-c60a-3e3d-a127-b8fc118bf3e2', '49703f9ae1632f84a218d32cc31ea410', 1799491215256823, 'orders', 'sell', 'box-a', 'box-a/1799491215181', 1799491215242595, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BwdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5A0EtMRJjb29yZGluYXRpb24tbm90ZXMFdjsuYTsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_dead_letter values ('66731814-ee3d-3043-823f-697c5a1e4061', 'fde596953722fbf26095b636e3d9f2e1', 1799491211861713, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1799491211777', 1799491211838821, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_operation values ('15f7ec620c0992c6223b000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '15f7ec620c0992c6223b', 0, 0, '', '15f7ec620c0992c6223b000000000003000002', 'charge', 'charge:saga f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799491212242736, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('15f7ec620c0992c6223b000000000003000000', '15f7ec620c0992c6223b000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '15f7ec620c0992c6223b', 0, 0, '', '15f7ec620c0992c6223b000000000003000000', 'sell', 'sell#1', '''saga'' \\u005c \\ud83d\\udd11', 'Kasse S\\u00fcd', 1799491212234605, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('15f7ec620c0992c6223b000000000003000001', '15f7ec620c0992c6223b000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '15f7ec620c0992c6223b', 0, 0, '', '15f7ec620c0992c6223b000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\\u00fcd', 1799491212238150, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('15f7ec620c0992c6223b000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '15f7ec620c0992c6223b', 0, 0, '', '15f7ec620c0992c6223b000000000004000000', 'charge', 'charge:open f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799491212245428, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\\u00FCr \\u754C","seat":"''open'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('58afc6273e6c9c6c91e0000000000001000000', '31bc480759f66419929256bea11473b4', 'e4d1938e6a2b4286', 'CLOSED', 3376377616612860, '', 0, 0, '', '58afc6273e6c9c6c91e0000000000001000000', 'till-pay', 'till-pay:7', '', 'box-a', 1799491216609643, 1, 30000000, '3da5e64535bbf002bfc6253cdcee84e9', '', '');
insert into coordination_operation values ('b1116f6a19ec3a4efa06000000000003000000', '3ad920a2fb1943d6e677151cf47ed5d8', '5a61f649835ecdcf', 'CLOSED', 3376377616495475, '', 0, 0, '', 'b1116f6a19ec3a4efa06000000000003000000', 'checkout-order', 'checkout-order:problem', '', 'box-a', 1799491216488334, 1, 30000000, '0d86bcddbb866f71109ffa64a6dd2ac2', '', '');
insert into coordination_operation values ('b9e521a69268a8b6a48f000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3376292115565068, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', 'b9e521a69268a8b6a48f000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1799491215561432, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\\u00EB ''\\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('15f7ec620c0992c6223b000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3376292112222841, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\\u00fcr ''S\\u00fcd'' ist offline', '15f7ec620c0992c6223b000000000002000000', 'charge', 'charge:stuck f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799491212218076, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\\u00FCr \\u754C","seat":"''stuck'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('b9e521a69268a8b6a48f000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3376377615570429, '', 0, 0, '', 'b9e521a69268a8b6a48f000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1799491215558903, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('b1116f6a19ec3a4efa06000000000001000000', 'bfe02787029a4dea9ae7da2bf31c0954', '5a61f649835ecdcf', 'CLOSED', 3376377616495475, '', 0, 0, '', 'b1116f6a19ec3a4efa06000000000001000000', 'checkout-pay', 'checkout-pay:typed', '', 'box-a', 1799491216478708, 1, 30000000, '7e030b86e659c2b7c8d41046b0bcd492', '', '');
insert into coordination_operation values ('b1116f6a19ec3a4efa06000000000004000000', 'e9508a6f4a98a02a9d1cdc7b87cf4cf3', '5a61f649835ecdcf', 'CLOSED', 3376377616495475, '', 0, 0, '', 'b1116f6a19ec3a4efa06000000000004000000', 'checkout-order', 'checkout-order:bytes', '', 'box-a', 1799491216491967, 1, 30000000, 'e014fa3e876f58919c5dfa77e02fee4a', '', '');
insert into coordination_operation values ('b1116f6a19ec3a4efa06000000000002000000', 'eb68ca5614879e2fc7d5ebc4d567182d', '5a61f649835ecdcf', 'CLOSED', 3376377616495475, '', 0, 0, '', 'b1116f6a19ec3a4efa06000000000002000000', 'checkout-order', 'checkout-order:object', '', 'box-a', 1799491216484080, 1, 30000000, 'b4674a9f81fb0ac483f56e1c3a9c7997', '', '');
insert into coordination_operation values ('15f7ec620c0992c6223b000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3376377612216193, '', 0, 0, '', '15f7ec620c0992c6223b000000000001000000', 'charge', 'charge:finished f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799491212211084, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('15f7ec620c0992c6223b000000000001000000', 'SUCCESS', '', '[{"order":"finished f\\u00FCr \\u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('15f7ec620c0992c6223b000000000003000001', 'SUCCESS', '', '[{"order":"saga f\\u00FCr \\u754C","number":9223372036854775807}]');
insert into coordination_operation_end values ('58afc6273e6c9c6c91e0000000000001000000', 'SUCCESS', '', '["first"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6OTg3M2NiMWU4OTc3MjI0N2I4ZTZiMjFjYjdkZTg5ZmY6EWNvb3JkaW5hdGlvbi11c2VyQDE2ZjBhYWFlNzBjNGI2MTI2MDc2MTA1YjdiNjllMWRhZDM1MTk3ZTk2NzI1ODE5YjkwNzQ5NGRmZmRjNzg5YWE=');
insert into coordination_operation_end values ('b1116f6a19ec3a4efa06000000000001000000', 'SUCCESS', '', '[{"status":201,"headers":{"Location":["/receipts/7"],"Link":["</orders/7>","</tickets/7>"]},"body":{"payer":"Zo\\u00EB ''\\u754C''","amount":12.50}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6OGNkMWI1NDRiMDAzNmE2NzNlMTlhZGFiM2Q0MTgyYmM6');
insert into coordination_operation_end values ('b1116f6a19ec3a4efa06000000000002000000', 'SUCCESS', '', '[{"status":202,"headers":{},"body":{"json":"{\\"payer\\":\\"Zo\\u00EB ''\\u754C''\\",\\"amount\\":12.50}","problem":null,"bytes":""}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6MTk4YjJlNTY0OWRlNThmZWMyMjU3YjNmNmQ3Mjc4NTI6');
insert into coordination_operation_end values ('b1116f6a19ec3a4efa06000000000003000000', 'SUCCESS', '', '[{"status":409,"headers":{},"body":{"json":null,"problem":{"detail":"Sold out","status":409,"title":"Conflict"},"bytes":null}}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6Y2VkNzljOTMyZjIyNzcwNmY2MTNiZDlmMzkzYTkyOWQ6EmNvb3JkaW5hdGlvbi1ub3Rlcwo7OzhmM2E5NDk1');
insert into coordination_operation_end values ('b1116f6a19ec3a4efa06000000000004000000', 'SUCCESS', '', '[{"status":200,"headers":{},"body":{"json":null,"problem":null,"bytes":"AP8H"}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6YTRjZjc2ZGI1NDRhZGYwNDE3MWZlNmEzNWNiYTUzMWU6');
insert into coordination_operation_end values ('b9e521a69268a8b6a48f000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_lock values ('15f7ec620c0992c6223b0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '15f7ec620c0992c6223b000000000003000000', 'seat');
insert into coordination_operation_lock values ('15f7ec620c0992c6223b0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '15f7ec620c0992c6223b000000000003000000', 'seat');
insert into coordination_operation_lock values ('15f7ec620c0992c6223b0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '15f7ec620c0992c6223b000000000003000000', 'seat');
insert into coordination_operation_owner values ('b9e521a69268a8b6a48f', 1799491225565445);
insert into coordination_operation_owner values ('b1116f6a19ec3a4efa06', 1799491226478488);
insert into coordination_operation_owner values ('58afc6273e6c9c6c91e0', 1799491226607770);
insert into coordination_operation_owner values ('15f7ec620c0992c6223b', 3376294812224530);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200007, 'job 1782986400000 1782988200004 1 false 1782988200006 0
cursor ce83210a1 1782986400000
duration 2
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200006 0 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200002 2 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600001, 'job 0 0 0 false 0 0
cursor ce83210a1 1782981000000
running 1782982800000 CATCH_UP 1 box-a 1782984600001 3600000 42edb922-bc0e-4491-8ffc-89d3ce4f3837 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1799491214957, 'job 0 1799491214949 0 false 1799491214936 0
cursor c68ba56e2 1799491214932
cursor m4ee8140 1799491214933
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1799491214957
paused
duration 13
', 'SUCCEEDED 1799491214933 MANUAL 1 box-a 1799491214936 13 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200007, 'job 1782986400000 1782988200003 1 true 1782988200004 0
cursor ce83210a1 1782986400000
duration 1
skipped SKIPPED 1782988200005 MANUAL 1 box-a 1782988200005 0   LOCK_BUSY 1
', 'SKIPPED 1782988200005 MANUAL 1 box-a 1782988200005 0   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200004 0 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200002 1 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600003, 'job 1782982800000 0 1 false 1782984600002 0
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600002 3600000 bb475412-9e8e-40ff-af14-fb13c5c5bdd4 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600002 1 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '000664a0b27d8d74803d7d9980d61b6d', 'reminders', 'Bestellung ''界'' 🔑', '', 'BBRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcg==', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 222694812380774, '000664a0b27d86819421e6f545993ed9', 'reminders', 'due', '', 'BgdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcgZ0ZW5hbnQEU8O8ZA==', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('1d35fd8cf18a52b98878e3d88a88aeba', 'fef5bc309bd53b6ff34495a1bd783942', 3376294812520634, '000664a0b27fac3388cb7608b3b7ae2b', 'coordination-timeouts-reservation', 'open ''界'' 🔑/.qBfIVx9j8vaCE8mP4lpb75cad162827/0', '', '', 'MCAucUJmSVZ4OWo4dmFDRThtUDRscGI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('9077450259a97bcfb13322a4454c0aa0', 'fef5bc309bd53b6ff34495a1bd783942', 222694812517891, '000664a0b27f9ea38c67bcb98ef7f0e8', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/.rcRyhtiD9Tt/pnCR8WEb75cad162827/0', '', '', 'MCAucmNSeWh0aUQ5VHQvcG5DUjhXRWI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('d8279ed08c57ec5b7f86bcf680bc0bc0', 'fef5bc309bd53b6ff34495a1bd783942', 3376298412520970, '000664a0b27fada39c63258e934309f6', 'coordination-timeouts-reservation', 'open ''界'' 🔑/.qBfIVx9j8vaCE8mP4lpb75cad162827/1', '', '', 'MCAucUJmSVZ4OWo4dmFDRThtUDRscGI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('e53935edc1babd242a1cd8a58e0e079a', 'fef5bc309bd53b6ff34495a1bd783942', 222698412518349, '000664a0b27fa350a8e7e35e0918a760', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/.rcRyhtiD9Tt/pnCR8WEb75cad162827/1', '', '', 'MCAucmNSeWh0aUQ5VHQvcG5DUjhXRWI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
