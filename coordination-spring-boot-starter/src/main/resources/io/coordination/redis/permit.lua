-- Arguments for each lock: those of acquire.lua, then the index of the key's permit and the number of permits.
-- With 0 permits, the result is that of acquire.lua. Otherwise the script takes the first free permit from that index on,
-- without joining a queue. It returns the number of skipped permits and the token base, or nothing if none is free.
local function isAvailable(permit, ticket)
  local row = redis.call('HMGET', permit, 'owner', 'until', 'next-ticket', 'others')
  if not row[1] or row[1] == ticket then return true end
  local reservation = (row[3] ~= '0' or row[4] ~= '0') and 250000 or 0
  return row[2] + reservation <= now
end

return takeEach(5, function(key, ticket, thread, lease, first, limit)
  if limit == '0' then return take(key, ticket, thread, lease) end
  local lock = first == '0' and key or string.sub(key, 1, #key - #'#permit-' - #first)
  for step = 0, limit - 1 do
    local number = (first + step) % limit
    local permit = number == 0 and lock or lock .. '#permit-' .. text(number)
    if isAvailable(permit, ticket) then return {step, take(permit, ticket, thread, lease)} end
  end
  return {}
end)
