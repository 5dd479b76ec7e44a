-- Returns for each lock whether it is free.
return each(0, function(lock)
  return tonumber(redis.call('HGET', lock, 'until') or 0) <= now and 1 or 0
end)
