-- KEYS: state. ARGV: expected stamp, state, version, token, transition, stamp, definition, pending state, pending time in microseconds.
-- Returns whether the state was written.
local row = redis.call('HMGET', KEYS[1], 'stamp', 'token')
local stamp, token = row[1] or '', row[2] or '0'
if stamp ~= ARGV[1] then return {0} end
-- Tokens are too large for Lua numbers, so compare them as strings: first by length, then by their digits
local function above(one, other) return #one > #other or (#one == #other and one > other) end
if ARGV[4] ~= '0' and above(token, ARGV[4]) then return {0} end
if above(ARGV[4], token) then token = ARGV[4] end
local time = redis.call('TIME')
local pendingUntil = string.format('%.0f', time[1] * 1000000 + time[2] + tonumber(ARGV[9]))
redis.call('HSET', KEYS[1], 'state', ARGV[2], 'version', ARGV[3], 'token', token, 'transition', ARGV[5], 'stamp', ARGV[6], 'definition', ARGV[7],
  'pending', ARGV[8], 'pending-until', pendingUntil)
return {1}
