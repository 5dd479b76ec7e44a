-- Combines release.lua and acquire.lua if no ticket is waiting.
-- KEYS: lock, highest token base. ARGV: released ticket, new ticket, thread, lease in microseconds.
-- Returns the token base, or 0 if nothing was changed.
local row = redis.call('HMGET', KEYS[1], 'owner', 'base', 'next-ticket', 'others')
if row[1] ~= ARGV[1] or row[3] ~= '0' or row[4] ~= '0' then return {0} end
local base = math.max(row[2] + 1, now)
redis.call('HSET', KEYS[1], 'owner', ARGV[2], 'thread', ARGV[3], 'base', string.format('%.0f', base), 'until', string.format('%.0f', now + ARGV[4]))
redis.call('PEXPIRE', KEYS[1], string.format('%.0f', ARGV[4] / 1000 + 10000))
if base > tonumber(redis.call('HGET', KEYS[2], 'base') or 0) then redis.call('HSET', KEYS[2], 'base', string.format('%.0f', base)) end
return {base}
