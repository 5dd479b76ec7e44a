-- Replaces acquire.lua while a hash slot moves, because Redis then rejects a script whose keys are not all on one node.
-- It grants nothing, as it cannot read the highest token. Argument for each lock: the ticket.
-- Returns the result of take.lua for a lock that another ticket holds, and otherwise 0.
-- The caller is not queued, so it must ask again soon.
return each(1, function(lock, ticket)
  local row = redis.call('HMGET', lock, 'owner', 'thread', 'base', 'until')
  if not row[1] or row[1] == ticket or tonumber(row[4]) <= now then return 0 end
  return {math.min(row[4] - now, 100000), process(row[1]), row[2] or '', tonumber(row[3])}
end)
