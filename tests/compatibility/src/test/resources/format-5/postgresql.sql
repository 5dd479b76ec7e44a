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
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_fence''::regclass and attname = ''used_at'') = 0 then alter table coordination_fence add column used_at bigint; end if; end';

-- Changes coordination_outbox, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_outbox''::regclass and attname = ''headers'') = 0 then alter table coordination_outbox add column headers text; end if; end';

-- Changes coordination_outbox_log, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_outbox_log''::regclass and attname = ''headers'') = 0 then alter table coordination_outbox_log add column headers text; end if; end';

-- Changes coordination_outbox_dead_letter, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_outbox_dead_letter''::regclass and attname = ''headers'') = 0 then alter table coordination_outbox_dead_letter add column headers text; end if; end';
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174458960', 1798933174458960, 4952533174462643, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1798933174605224, 4952533174605227, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174599194', 1798933174599194, 4952533174600711, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1798933174649079', 1798933174649079, 'main', 1798933174650405, 4952533174654851, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 'TbR53yJnM85Uhz6NuQa2diB3tUSibYLBLsOx1/nkuGihOAs+dOOCsM2DLPomy0nbiFukGSQ6R5fv0OzL4PatyreeZ+U0wV30wfwbEVheBx8PP86/GUJ/qJBcTWj9hJ1W1//aDGpRAJCY+3kIQGIj102ffUuF4xF0KvRW/ocichTOSIMqpemxiheSTGGQEUhdBJNZxhhh4u1/A6D8jztdrhFGGB9SeZs9mSP8P0m+4JEQMSolyWdrDKtgmXZK+N4y7od/WHc7sAoEg7yebWtW78ZNp1BaJvITLQOHzbbgO37XFNFqlHvpZswJ3Ku2WhuDFv5iAEpidfS+fnJQVly2B1lZKR8wUnH0S4ub4QmrI2FmlgoTKo+3+vEBATo=', '', 0, '', 1798933174621620, 4952533174621623, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1798933174560815, 4952533174560819, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1798933174557927, 4952533174557933, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1798933174559094, 222133174559098, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1798933174659219, 4952533174659223, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('0f1770e712a1d32ca83a1dd3374f88fadfc5b68fbe67eb18572a77ee64d7f8bc', 'coordination-outbox', 'box-a/1798933182661', '', 1798933182804962, 'coordination-outbox-1', 1798933182816594, 1798933182847731, '', 0, 0, 'crashes');
insert into coordination_lock values ('1340de60e656516f953b55b88b0ef19cef743067aefc07822d151fe6c945a9a6', 'coordination-outbox', 'box-a/1798933177799', '', 1798933177945831, 'coordination-outbox-1', 1798933177952061, 1798933179992049, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('40b56a5cf42dd8542a7eec7eed9cc29a066161f27143d42af239baa1376c64af', 'coordination-outbox', 'box-a/1798933177378', '', 1798933177524242, 'coordination-outbox-1', 1798933177533530, 1798933177541451, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('41a82027e418ca73990efb02c08cb10f7f7683394b93b6ff194c54b04c91887d', 'coordination-outbox', 'box-a/1798933184015', '', 1798933184147799, 'coordination-outbox-1', 1798933184150563, 1798933184191272, '', 0, 0, 'classes');
insert into coordination_lock values ('492bd814ce86e49485765a548fef2ecb7c41b58d1a656362d777976946aea3d1', 'coordination-outbox', 'box-a/1798933183576', '', 1798933183720991, 'coordination-outbox-1', 1798933183726307, 1798933183748455, '', 0, 0, 'classes');
insert into coordination_lock values ('7552e88525b1c6c37d3cfaecaff5f2a829591dfbf57c5ca1508e030985114fd3', 'coordination-outbox', 'box-a/1798933183124', '', 1798933183247879, 'coordination-outbox-1', 1798933183263980, 1798933183300099, '', 0, 0, 'crashes');
insert into coordination_lock values ('885e05d9f11814081a9d0f5a90e4c22b025989899d99090d09b8dd0104fefd52', 'coordination-outbox', 'box-a/1798933176498', '', 1798933176639941, 'coordination-outbox-1', 1798933176644572, 1798933176696080, '', 0, 0, 'timers');
insert into coordination_lock values ('b3596b60d2a991bd92f85f8bc6ea0f4b9d99f596a66b81be0bab27e249b4d741', 'coordination-outbox', 'box-a/1798933181636', '', 1798933181721253, 'coordination-outbox-1', 1798933181726200, 1798933181756089, '', 0, 0, 'headers');
insert into coordination_lock values ('bc97a4686a410ab9dd0904a4701e090faa81dfa39c4b650b0738655f8ae37d80', 'coordination-outbox', 'box-a/1798933181172', '', 1798933181321695, 'coordination-outbox-1', 1798933181327294, 1798933181371676, '', 0, 0, 'headers');
insert into coordination_lock values ('be7380856b987a6087a4c8377838293af62df8bf7ed84d0e75724ec83d7f2b2b', 'coordination-outbox', 'box-a/1798933182203', '', 1798933182310968, 'coordination-outbox-1', 1798933182319591, 1798933182376367, '', 0, 0, 'crashes');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1798933174479522, 1798933174479526, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1798933174614127, 1798933174614131, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1798933174612123, 1798933174612127, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', 'da9cd09b6bec8080568ec90d2109f1b9822ec82fc5f8e65868fc155e38d6692d', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1798933174482926, 222133174482930, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1798933174635681, 4952533174635686, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1798933174645927, 4952533174645932, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174486157', 1798933174486157, 4952533174488007, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174466503', 1798933174466503, 4952533174468815, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174472676', 1798933174472676, 4952533174474673, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1798933174608554, 4952533174608557, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174419607', 1798933174419607, 4952533174428933, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174450724', 1798933174450724, 4952533174454661, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174434846', 1798933174434846, 4952533174438538, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798933174442917', 1798933174442917, 4952533174446446, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1798933174617754, 4952533174617758, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3456750777131128832, 'fenced-transactions', 1798933180795);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 227464377104430080, 'fenced-transactions', 1798933180774);
insert into coordination_fence values ('a43bd39bb8e8d8da441c401351d1cdb9c028d45dc1fc9cd57e10ba224309743a', 'billing', '', 1842107576615137280, 'paused-job', 1798889980315);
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
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 222133174670489);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 222133174667597);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, 'a4A6tzgG+Ky4sOrCdll02511495fa559', 'UZl5FgStmOZSGywG2M1m5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4952533174509587, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, 'f11vzhrZNIYo+NaEFXzQ2511495fa559', 'UfN0dQ/bItiBm/A9aPFr5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 222133174520374, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\'' 🔑', 'PAID', 1, 1825792000000000000, '6G9nXTDGxP40gKUGblc+2511495fa559', '6G9nXTDGxP40gKUGblc+2511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1798933174495517, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, 'cdjks12bsZXdx+8KLfmjbac663a3fc3e', 'cdjks12bsZXdx+8KLfmjbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1798933174499034, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, '9DZEltyk7LuoNTVZ8JzFb75cad162827', 'YglYyO9bEn+K4VmnrzHq', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798933177119653, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, '1VjSOlx1p31ZsQbgmixwb75cad162827', 'bVnT1HH00z0S6v/ym7G3', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798933177112396, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:0006641ec4db4cc7b422487a44a714be', 'archive', 'box-a/1783000000000', 1798933174766791, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('332b4493-0249-4848-a7c8-4684890c9096', 'bar', 'box-a/1783000000000', 1798933174590177, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('4079d3bd-030b-4ca7-9ad7-4d673623c658', 'box-office', 'box-a/1783000000000', 1798933174581707, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('55ff9605-0758-4547-aab6-89616c859015', 'box-office', 'box-a/1783000000000', 1798933174576757, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('17db5906-e7f5-423d-8f64-a5daeb3413eb', 'kiosk', 'box-a/1783000000000', 1798933181763257, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '135bc956daebd9d75372f83caf070fc6', 1, 'first AAE+/w==', 1798933174595076);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '135bc956daebd9d75372f83caf070fc6', 2, 'second ', 1798933174595445);
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec4e2d2368a4edfd6acd6c870', '056d6e7617d43973b1fce4b681f413a1', 4, 1798933175262645, 'Kasse Süd/1798933175026', 1798933175259702, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec4e2e6989b08dcbc04294d9c', '056d6e7617d43973b1fce4b681f413a1', 5, 1798933175265632, 'Kasse Süd/1798933175026', 1798933175264920, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec4e2f678a847f5e0a61c27fc', '056d6e7617d43973b1fce4b681f413a1', 6, 1798933175269620, 'Kasse Süd/1798933175026', 1798933175268984, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec4e300c4b10a4ce6363ec583', '056d6e7617d43973b1fce4b681f413a1', 7, 1798933175272225, 'Kasse Süd/1798933175026', 1798933175271620, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec4e9f58498cf9dae3057a8df', '056d6e7617d43973b1fce4b681f413a1', 8, 1798933175739956, 'box-b/1798933175603', 1798933175727492, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('05c8b37331fa:log:0006641ec4ea36edad91f588a34b14aa', '056d6e7617d43973b1fce4b681f413a1', 9, 1798933175744951, 'box-b/1798933175603', 1798933175744237, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('again:01d10fc9-2356-3971-bfd8-08bb6718e899', '056d6e7617d43973b1fce4b681f413a1', 10, 1798933175758116, 'Kasse Süd/1798933175026', 1798933175250428, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQxJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('4efa327c6323:log:0006641ec54ec0e99fb4001fee10c301', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1798933182337587, 'box-a/1798933182203', 1798933182333161, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:0006641ec5459b24aecce94d11a05074', '4ae4f5b48d77b174aa591085985d993c', 2, 1798933181740604, 'box-a/1798933181636', 1798933181733668, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczosaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFJlZnVuZGVkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlZnVuZGVkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_log values ('3c5ff5860bea:log:0006641ec545ddd59702372d02be51ce', '4ae4f5b48d77b174aa591085985d993c', 3, 1798933181751336, 'box-a/1798933181636', 1798933181750741, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQSY29vcmRpbmF0aW9uLW5vdGVzBXY7LmI7EWNvb3JkaW5hdGlvbi10eXBlBFNvbGQGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_outbox_log values ('f31e6b186a2c:log:0006641ec52ad1df82ec97ea58e66f33', '874d3fc798b11e4daeaf54db9af00685', 1001, 1798933179984319, 'box-a/1798933177799', 1798933179978207, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:0006641ec4db4cc7b422487a44a714be', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798933174784174, 'box-a/1783000000000', 1798933174766791, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798933174793536, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_log values ('af381028024e:log:0006641ec56a9c14977afe5a0f6140ac', 'e3d5b237e75f1e61bfb1a1f113668ab3', 1, 1798933184164187, 'box-a/1798933184015', 1798933184158740, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjIifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRMb3N0FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec56ac7518e217c600169246e', 'e3d5b237e75f1e61bfb1a1f113668ab3', 2, 1798933184171593, 'box-a/1798933184015', 1798933184169809, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjEifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTZW50FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec56adeff887d7be637f48597', 'e3d5b237e75f1e61bfb1a1f113668ab3', 3, 1798933184176635, 'box-a/1798933184015', 1798933184175871, null, null, 'eyJwYXJjZWwiOiI0In0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0YsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTaGlwcGluZyREb25lEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBERvbmU=');
insert into coordination_outbox_log values ('af381028024e:log:0006641ec56afafe84be2e6728b9baba', 'e3d5b237e75f1e61bfb1a1f113668ab3', 4, 1798933184183645, 'box-a/1798933184015', 1798933184183038, null, null, 'eyJwYXJjZWwiOiIzIn0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0UsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRCaWxsaW5nJERvbmUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUERG9uZQ==');
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1798933174790925);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1798933174790669);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 222133183255016);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1798933174794239);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1798933174765598);
insert into coordination_outbox_cursor values ('1db0187f42ce4bb08ea78e05913ce3b3', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798933177799', 0, 1798933177962186);
insert into coordination_outbox_cursor values ('61d963e77f1a73cd3b9c052e2fb6b543', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798933177378', 0, 1798933177547607);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1798933181309464);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1798933181309721);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1798933181314387);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1798933181314387);
insert into coordination_outbox_cursor values ('cb449e183965983211bf6bbe95b6c987', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933182203', 0, 1798933182327759);
insert into coordination_outbox_cursor values ('d154d5f9fddd72571b10389deb281ad4', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798933183124', 0, 1798933183260596);
insert into coordination_outbox_cursor values ('48ff6dd090415f19187e1c610aac2f2c', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'track', '', 0, 1798933183710340);
insert into coordination_outbox_cursor values ('59d0db86cde062fdf2882fe27630a8ef', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'claim', '', 0, 1798933183710340);
insert into coordination_outbox_cursor values ('6b89ccc22721390f4c3589c0349ae956', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'book', '', 0, 1798933183710340);
insert into coordination_outbox_cursor values ('9d2a9ff96bbfb936d4acdc3d768e5421', '65b7319429b3eeb40a4cf3dae6eadc24', 'START', 'parcels', '', '', 0, 1798933183703364);
insert into coordination_outbox_cursor values ('e3d5b237e75f1e61bfb1a1f113668ab3', '65b7319429b3eeb40a4cf3dae6eadc24', 'HEAD', 'parcels', '', '', 4, 1798933183703047);
insert into coordination_outbox_cursor values ('-6efd9b3e756579128de9ece661f41f4', '6721bf3636c55f6cc14c27f012cd1121', 'FLOOR', 'tickets', 'printer', '', 1001, 1798933177849374);
insert into coordination_outbox_cursor values ('-874d3fc798b11e4daeaf54db9af0068', '6721bf3636c55f6cc14c27f012cd1121', 'FLOOR', 'tickets', '', '', 1001, 1798933177849374);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1798933176627666);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1798933181311015);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1798933181311133);
insert into coordination_outbox_cursor values ('dbf3edf18f79cb64811c2315e4be42f7', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1798933176956', 0, 1798933177112508);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1798933177510963);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1798933177934479);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1798933177510618);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1798933182299671);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 222133183254963);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1798933183239876);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 222133183255027);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1798933182300052);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1798933183239876);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1798933176632299);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1798933176625607);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1798933176625937);
insert into coordination_outbox_cursor values ('751b6cbe99991e0e006e37dd9296c846', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1798933176498', 0, 1798933176671972);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('781874c811d1c915e5f80a491b17c3ac', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1798933175603', 0, 1798933175751214);
insert into coordination_outbox_cursor values ('de77931f00cad4d0182584330c76fe2f', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1798933175026', 0, 1798933175168449);
insert into coordination_outbox_cursor values ('306b56d727398eeac4ffd582f7dbfdc4', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798933181172', 0, 1798933181327729);
insert into coordination_outbox_cursor values ('982db2498cb02ffaee7736ee51e3584c', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798933181636', 0, 1798933181744418);
insert into coordination_outbox_cursor values ('269ececc8ff946947f314c937e052858', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', 'Envelope', 0, 1798933183705568);
insert into coordination_outbox_cursor values ('377374509c60aeecbe11c88ecef7fd1d', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'book', 'Done', 0, 1798933183705234);
insert into coordination_outbox_cursor values ('3ccace9a4c0b9caed95e5397779ec1a6', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', '<Lost', 0, 1798933183705412);
insert into coordination_outbox_cursor values ('750c031805ce0eb170c84c263b396b62', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', '<Sent', 0, 1798933183705739);
insert into coordination_outbox_cursor values ('f98e9b426fc9f26f4740f2d25ef446c7', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', 'Envelope', 0, 1798933183705890);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1798933175159247);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1798933177975760);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1798933175147562);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1798933175147740);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('09c6aafba0492492e968af47062cc168', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1798933184015', 0, 1798933184147476);
insert into coordination_outbox_cursor values ('1a28b2c56e787389ff4ad4bf432167af', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1798933183576', 0, 1798933183739210);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1798933175145336);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1798933175145673);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1798933175152605);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 222133175159212);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 222133175159256);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1798933175152605);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1798933177078448);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1798933177082877);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1798933177078208);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1798933183124 +1', 222133183245803, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1798933183124 +2', 222133193275662, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798933175026', 222133185287820, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798933175026', 222133185300433, 4, 1);
insert into coordination_outbox_dead_letter values ('19cd855c-f47e-318a-93cc-900ab938a0c4', '49703f9ae1632f84a218d32cc31ea410', 1798933181358433, 'orders', 'sell', 'box-a', 'box-a/1798933181172', 1798933181341336, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BwdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5A0EtMRJjb29yZGluYXRpb24tbm90ZXMFdjsuYTsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_dead_letter values ('73da1dd0-967e-3597-b134-8e300c013c3c', 'fde596953722fbf26095b636e3d9f2e1', 1798933175237165, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1798933175026', 1798933175193670, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_operation values ('2a94b8c2161426b0705c000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '2a94b8c2161426b0705c', 0, 0, '', '2a94b8c2161426b0705c000000000003000002', 'charge', 'charge:saga f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933176201511, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('2a94b8c2161426b0705c000000000003000000', '2a94b8c2161426b0705c000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '2a94b8c2161426b0705c', 0, 0, '', '2a94b8c2161426b0705c000000000003000000', 'sell', 'sell#1', '''saga'' \u005c \ud83d\udd11', 'Kasse S\u00fcd', 1798933176186315, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('2a94b8c2161426b0705c000000000003000001', '2a94b8c2161426b0705c000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '2a94b8c2161426b0705c', 0, 0, '', '2a94b8c2161426b0705c000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\u00fcd', 1798933176192827, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('2a94b8c2161426b0705c000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '2a94b8c2161426b0705c', 0, 0, '', '2a94b8c2161426b0705c000000000004000000', 'charge', 'charge:open f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933176208045, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\u00FCr \u754C","seat":"''open'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('bb4765b15bd40bba8a86000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3375734082032147, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', 'bb4765b15bd40bba8a86000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1798933182024129, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\u00EB ''\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('2a94b8c2161426b0705c000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3375734076168632, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\u00fcr ''S\u00fcd'' ist offline', '2a94b8c2161426b0705c000000000002000000', 'charge', 'charge:stuck f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933176156045, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\u00FCr \u754C","seat":"''stuck'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('bb4765b15bd40bba8a86000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3375819582039874, '', 0, 0, '', 'bb4765b15bd40bba8a86000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1798933182015758, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('2a94b8c2161426b0705c000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3375819576152833, '', 0, 0, '', '2a94b8c2161426b0705c000000000001000000', 'charge', 'charge:finished f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798933176142581, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('2a94b8c2161426b0705c000000000001000000', 'SUCCESS', '', '[{"order":"finished f\u00FCr \u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('2a94b8c2161426b0705c000000000003000001', 'SUCCESS', '', '[{"order":"saga f\u00FCr \u754C","number":9223372036854775807}]');
insert into coordination_operation_end values ('bb4765b15bd40bba8a86000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_lock values ('2a94b8c2161426b0705c0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '2a94b8c2161426b0705c000000000003000000', 'seat');
insert into coordination_operation_lock values ('2a94b8c2161426b0705c0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '2a94b8c2161426b0705c000000000003000000', 'seat');
insert into coordination_operation_lock values ('2a94b8c2161426b0705c0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '2a94b8c2161426b0705c000000000003000000', 'seat');
insert into coordination_operation_owner values ('bb4765b15bd40bba8a86', 1798933192034364);
insert into coordination_operation_owner values ('2a94b8c2161426b0705c', 3375736776182103);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200012, 'job 1782986400000 1782988200005 1 false 1782988200010 1782991800012
cursor ce83210a1 1782986400000
duration 2
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200010 1 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200003 2 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600003, 'job 0 0 0 false 0 0
cursor ce83210a1 1782981000000
running 1782982800000 CATCH_UP 1 box-a 1782984600003 3600000 71807e29-17c3-4af8-b9c8-a13039d88989 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1798933180324, 'job 0 1798933180317 0 false 1798933180282 1798933190317
cursor c68ba56e2 1798933180274
cursor m4ee8140 1798933180277
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1798933180324
paused
duration 35
', 'SUCCEEDED 1798933180276 MANUAL 1 box-a 1798933180282 35 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200012, 'job 1782986400000 1782988200005 1 true 1782988200007 1782991800008
cursor ce83210a1 1782986400000
duration 2
skipped SKIPPED 1782988200011 MANUAL 1 box-a 1782988200011 0   LOCK_BUSY 1
', 'SKIPPED 1782988200011 MANUAL 1 box-a 1782988200011 0   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200007 1 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200003 2 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600005, 'job 1782982800000 0 1 false 1782984600002 1782988200005
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600002 3600000 aea619e9-d3ef-4dcf-bbf7-22608c4adec0 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600002 2 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '0006641ec4f894d087d5a2f4111e4d19', 'reminders', 'Bestellung ''界'' 🔑', '', 'BBRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcg==', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 222136776683965, '0006641ec4f87e8e81aef7e844c2ea53', 'reminders', 'due', '', 'BgdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcgZ0ZW5hbnQEU8O8ZA==', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('4875a62c78b42726dd99f1d24ccf7dda', 'fef5bc309bd53b6ff34495a1bd783942', 3375740377122200, '0006641ec4ff3b6597e223695de03175', 'coordination-timeouts-reservation', 'open ''界'' 🔑/9DZEltyk7LuoNTVZ8JzFb75cad162827/1', '', '', 'MCA5RFpFbHR5azdMdW9OVFZaOEp6RmI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('a9db84d0ea511628c94c6254ef0d95f7', 'fef5bc309bd53b6ff34495a1bd783942', 222140377117821, '0006641ec4ff2a3ebfa6993568a6ff98', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/1VjSOlx1p31ZsQbgmixwb75cad162827/1', '', '', 'MCAxVmpTT2x4MXAzMVpzUWJnbWl4d2I3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('d0f080f6829e4762bacb8b0da0bbc14f', 'fef5bc309bd53b6ff34495a1bd783942', 222136777116794, '0006641ec4ff1b69b9371a39cb59830b', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/1VjSOlx1p31ZsQbgmixwb75cad162827/0', '', '', 'MCAxVmpTT2x4MXAzMVpzUWJnbWl4d2I3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('eb97137cab79fad80d06ae0b0ec237bc', 'fef5bc309bd53b6ff34495a1bd783942', 3375736777120998, '0006641ec4ff36aca980f4652494f679', 'coordination-timeouts-reservation', 'open ''界'' 🔑/9DZEltyk7LuoNTVZ8JzFb75cad162827/0', '', '', 'MCA5RFpFbHR5azdMdW9OVFZaOEp6RmI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
