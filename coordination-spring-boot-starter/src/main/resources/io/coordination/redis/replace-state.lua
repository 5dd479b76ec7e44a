-- KEYS: state. ARGV: expected stamp, state, version, token, transition, stamp, definition, pending state, pending time in microseconds.
-- Returns whether the state was written, now or by an earlier run of the same call: a client repeats a script whose reply was lost.
-- For that, the field 'writes' lists the recent writes, each as 16 digits of its stamp's digest and 16 of its time.
-- If writes have left that list, a 0 is followed by the age in microseconds of the last of them.
local row = redis.call('HMGET', KEYS[1], 'stamp', 'token', 'writes', 'writes-since')
local stamp, token, writes, since = row[1] or '', row[2] or '0', row[3] or '', row[4] or ''
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local digest = string.sub(redis.sha1hex(ARGV[1] .. '\n' .. ARGV[6]), 1, 16)
if stamp ~= ARGV[1] then
  if string.find(writes, digest, 1, true) then return {1} end
  return since == '' and {0} or {0, math.max(0, now - since)}
end
-- Tokens are too large for Lua numbers, so compare them as strings: first by length, then by their digits
local function above(one, other) return #one > #other or (#one == #other and one > other) end
if ARGV[4] ~= '0' and above(token, ARGV[4]) then return {0} end
if above(ARGV[4], token) then token = ARGV[4] end
-- Keep at most 32 writes, for at most ten minutes
while #writes >= 32 * 32 or #writes > 0 and now - string.sub(writes, 17, 32) > 600000000 do
  since, writes = string.sub(writes, 17, 32), string.sub(writes, 33)
end
redis.call('HSET', KEYS[1], 'state', ARGV[2], 'version', ARGV[3], 'token', token, 'transition', ARGV[5], 'stamp', ARGV[6], 'definition', ARGV[7],
  'pending', ARGV[8], 'pending-until', string.format('%.0f', now + tonumber(ARGV[9])),
  'writes', writes .. digest .. string.format('%016.0f', now), 'writes-since', since)
return {1}
