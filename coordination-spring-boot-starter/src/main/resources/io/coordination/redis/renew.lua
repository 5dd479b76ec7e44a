-- Arguments for each lock: ticket, lease in microseconds.
-- Returns 0 if the lock is not held, 1 if it is held, and 2 if it is held and may have waiters.
return each(2, function(lock, ticket, lease)
  local row = redis.call('HMGET', lock, 'owner', 'until', 'next-ticket', 'others')
  if row[1] ~= ticket then return 0 end
  local ends = math.max(tonumber(row[2]), now + lease)
  redis.call('HSET', lock, 'until', text(ends))
  redis.call('PEXPIRE', lock, millisToKeep(ends))
  return (row[3] ~= '0' or row[4] ~= '0') and 2 or 1
end)
