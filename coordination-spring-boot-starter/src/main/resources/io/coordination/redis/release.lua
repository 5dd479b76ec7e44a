-- KEYS: lock. ARGV: ticket, channel of wake-ups, text of one.
local row = redis.call('HMGET', KEYS[1], 'owner', 'next', 'next-ticket', 'others')
if row[1] == ARGV[1] then
  local time = redis.call('TIME')
  redis.call('HSET', KEYS[1], 'owner', '', 'until', string.format('%.0f', time[1] * 1000000 + time[2]), 'others', '0')
  if row[3] ~= '0' or row[4] ~= '0' then redis.pcall('PUBLISH', ARGV[2], ARGV[3]) end
elseif row[2] == ARGV[1] then
  redis.call('HSET', KEYS[1], 'next', '', 'next-ticket', 0)
end
return {1}
