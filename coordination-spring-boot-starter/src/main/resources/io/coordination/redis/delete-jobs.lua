-- KEYS: the hash of all jobs. ARGV: the cursor of the scan, and the lowest version to keep. Returns the next cursor.
local cursor, fields = unpack(redis.call('HSCAN', KEYS[1], ARGV[1], 'MATCH', 'row:*', 'COUNT', 500))
for i = 1, #fields, 2 do
  if tonumber(string.match(fields[i + 1], '^(%d+)\n') or '0') < tonumber(ARGV[2]) then
    redis.call('HDEL', KEYS[1], fields[i], 'history:' .. string.sub(fields[i], 5))
  end
end
return {cursor}
