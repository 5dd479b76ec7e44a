-- KEYS: reservation. ARGV: claimant, milliseconds to live. The value has two lines, which are returned: claimant, until.
local claimant, ends = string.match(redis.call('GET', KEYS[1]) or '', '^(%x+)\n(%d+)$')
if not claimant or claimant == ARGV[1] then
  local time = redis.call('TIME')
  claimant, ends = ARGV[1], string.format('%.0f', time[1] * 1000000 + time[2] + ARGV[2] * 1000)
  redis.call('SET', KEYS[1], claimant .. '\n' .. ends, 'PX', ARGV[2])
end
return {claimant, ends}
