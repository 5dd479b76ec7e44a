-- Implements the rules of io.coordination.jdbc.internal.lock.HandOver. Argument for each lock: ticket. Returns 1.
local nowText = text(now)

local function handOver(lock, ticket)
  local row = redis.call('HMGET', lock, 'owner', 'until', 'next', 'others', 'queue')
  local next, others, queue = row[3] or '', row[4] or '0', without(row[5] or '', ticket)
  local isByHolder = row[1] == ticket
  local passesOn = isByHolder or next == ticket and tonumber(row[2]) <= now
  if next == ticket then next = '' end
  if isByHolder then redis.call('HSET', lock, 'owner', '') end
  if passesOn then
    -- Reserve the lock for the next waiter
    redis.call('HSET', lock, 'until', nowText)
    if others ~= '0' then
      if next ~= '' then queue = next .. '\n' .. without(queue, next) end
      next = ''
      for waiter in string.gmatch(queue, '[^\n]+') do
        if next == '' or micros(waiter) < micros(next) then next = waiter end
      end
      queue = without(queue, next)
    end
    -- With an empty queue at most one instance is waiting, so no other instance is woken
    if next ~= '' or others == '1' then wake(others == '2' and process(next) or '', lock) end
    if others == '1' then others = '2' end
  end
  store(lock, next, others == '2' and queue == '' and '0' or others, queue)
end

return each(1, function(lock, ticket)
  local row = redis.call('HMGET', lock, 'owner', 'next-ticket', 'others')
  if row[1] and (row[2] ~= '0' or row[3] ~= '0') then
    handOver(lock, ticket)
  elseif row[1] == ticket then
    redis.call('DEL', lock)
  end
  return 1
end)
