-- Shows whether one script reaches keys that other scripts have written. KEYS: probes. ARGV: 'write' or 'delete'.
-- Returns the number of keys that were written or deleted.
local count = 0
for _, key in ipairs(KEYS) do
  if ARGV[1] == 'write' then
    redis.call('HSET', key, 'probe', '')
    count = count + redis.call('PEXPIRE', key, 60000)
  else
    count = count + redis.call('DEL', key)
  end
end
return {count}
