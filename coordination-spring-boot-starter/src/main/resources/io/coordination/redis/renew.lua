-- For each lock: ticket, microseconds of the lease. Answers 0 if it is not held, 1 if it is, and 2 if others may wait too.
return each(2, function(lock, ticket, lease)
  local row = redis.call('HMGET', lock, 'owner', 'until', 'next-ticket', 'others')
  if row[1] ~= ticket then return 0 end
  local ends = math.max(tonumber(row[2]), now + lease)
  redis.call('HSET', lock, 'until', text(ends))
  redis.call('PEXPIRE', lock, millisToKeep(ends))
  return (row[3] ~= '0' or row[4] ~= '0') and 2 or 1
end)
