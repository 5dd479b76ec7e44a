-- KEYS: instances. Returns the values that have not expired, and removes the others.
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local all, live = redis.call('HGETALL', KEYS[1]), {}
for i = 1, #all, 2 do
  if tonumber(string.match(all[i + 1], '^%d+\n(%d+)') or 0) > now then live[#live + 1] = all[i + 1] else redis.call('HDEL', KEYS[1], all[i]) end
end
return live
