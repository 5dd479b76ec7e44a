-- KEYS: instances. ARGV: id, process and details, milliseconds to live. A value has four lines: since, until, process, details.
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local since, ends = string.match(redis.call('HGET', KEYS[1], ARGV[1]) or '', '^(%d+)\n(%d+)')
if not since or tonumber(ends) <= now then since = now end
redis.call('HSET', KEYS[1], ARGV[1], string.format('%.0f\n%.0f\n', since, now + ARGV[3] * 1000) .. ARGV[2])
if redis.call('PTTL', KEYS[1]) < tonumber(ARGV[3]) then redis.call('PEXPIRE', KEYS[1], ARGV[3]) end
return {1}
