-- Prepended to the scripts that acquire locks. Implements the rules of io.coordination.jdbc.internal.lock.TakeRules.
-- If the lock is granted, returns the token base, negated if there are other waiters. Otherwise returns the retry delay in
-- microseconds and the holder's process, thread and token base. The field 'others' is 0 if no further ticket is waiting,
-- 2 if all waiters are in the queue, and 1 if release 0.1 or 0.2 has left a waiter that is not in the queue.
-- The last key has the highest token base of all locks. It lets the tokens of a deleted lock rise whatever the clock shows.
local nowText, lastLease, endsText, keepText = text(now)
local highestKey = KEYS[#KEYS]
local floor = tonumber(redis.call('HGET', highestKey, 'base') or 0)
local highest = floor

local function contend(lock, ticket, thread, lease)
  local row = redis.call('HMGET', lock, 'owner', 'thread', 'base', 'until', 'next', 'others', 'queue')
  local owner, base, ends, next, others = row[1] or '', tonumber(row[3] or 0), tonumber(row[4] or 0), row[5] or '', row[6] or '0'
  local queue = without(row[7] or '', ticket)
  local mine, isBehindNext = owner == ticket, next ~= '' and micros(next) < micros(ticket)
  if mine or ends <= now and (not isBehindNext or ends + 250000 <= now) then
    local othersWait = others ~= '0'
    if not mine then base = math.max(base + 1, now) end
    if not mine and isBehindNext then
      -- The next waiter missed its reservation, and more waiters may be dead. Live waiters join the queue again.
      if othersWait then wake('', lock) end
      next, others, queue = '', '0', ''
    elseif next == ticket then
      next = ''
    end
    if others == '2' and queue == '' then others = '0' end
    ends = math.max(ends, now + lease)
    redis.call('HSET', lock, 'owner', ticket, 'thread', thread, 'base', text(base), 'until', text(ends))
    highest = math.max(highest, base)
    store(lock, next, others, queue)
    redis.call('PEXPIRE', lock, millisToKeep(ends))
    return (othersWait or next ~= '') and -base or base
  end
  if next == '' and others == '0' then
    next = ticket
  elseif next ~= ticket then
    queue = queue .. ticket .. '\n'
    if others == '0' then others = '2' end
  end
  store(lock, next, others, queue)
  if ends <= now then return {ends + 250000 - now} end
  if next == ticket then wake(process(owner), lock) end
  return {ends - now, process(owner), row[2] or '', base}
end

local function take(lock, ticket, thread, lease)
  local row = redis.call('HMGET', lock, 'owner', 'base', 'until', 'next-ticket', 'others')
  if row[1] and (row[1] ~= '' or row[4] ~= '0' or row[5] ~= '0' or tonumber(row[3]) > now) then
    return contend(lock, ticket, thread, tonumber(lease))
  end
  -- Fast path for a new or released lock without waiters. The rules above give the same result with more writes.
  if lease ~= lastLease then lastLease, endsText, keepText = lease, text(now + lease), millisToKeep(now + lease) end
  local base = math.max(floor + 1, now)
  if row[1] then
    base = math.max(row[2] + 1, now)
    redis.call('HSET', lock, 'owner', ticket, 'thread', thread, 'base', base == now and nowText or text(base), 'until', endsText)
  else
    redis.call('HSET', lock, 'owner', ticket, 'thread', thread, 'base', base == now and nowText or text(base), 'until', endsText, 'next', '', 'next-ticket', '0', 'others', '0')
  end
  highest = math.max(highest, base)
  redis.call('PEXPIRE', lock, keepText)
  return base
end

local function takeEach(width, step)
  local answers = each(width, step, #KEYS - 1)
  if highest > floor then redis.call('HSET', highestKey, 'base', text(highest)) end
  return answers
end
