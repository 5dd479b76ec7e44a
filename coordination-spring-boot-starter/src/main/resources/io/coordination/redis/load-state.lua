-- KEYS: state. Returns the stored fields and the remaining pending time in microseconds, or nothing if no state is stored.
local row = redis.call('HMGET', KEYS[1], 'state', 'version', 'token', 'transition', 'stamp', 'definition', 'pending', 'pending-until')
if not row[1] then return {} end
local time = redis.call('TIME')
row[8] = string.format('%.0f', tonumber(row[8]) - time[1] * 1000000 - time[2])
return row
