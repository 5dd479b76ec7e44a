-- Returns for each lock whether it is free. Argument for each lock: the waiting process, or '' to ignore reservations.
return each(1, function(lock, waiter)
  local row = redis.call('HMGET', lock, 'until', 'next')
  local isReserved = waiter ~= '' and (row[2] or '') ~= '' and process(row[2]) ~= waiter
  return tonumber(row[1] or 0) + (isReserved and 250000 or 0) <= now and 1 or 0
end)
