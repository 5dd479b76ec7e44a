-- The rules are those of io.coordination.jdbc.LeaseSql. KEYS: lock. ARGV: ticket, its microseconds, thread, microseconds of the lease, channel of
-- wake-ups, end of their text. Returns whether it is granted; then token base and whether others may wait; else microseconds until it is worth asking
-- again, and of the holder process, thread and token base.
local ticket, micros, thread, lease = ARGV[1], tonumber(ARGV[2]), ARGV[3], tonumber(ARGV[4])
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local row = redis.call('HMGET', KEYS[1], 'owner', 'thread', 'base', 'until', 'next', 'next-ticket', 'others')
local owner, base, ends = row[1] or '', tonumber(row[3] or 0), tonumber(row[4] or 0)
local next, nextTicket, others = row[5] or '', tonumber(row[6] or 0), tonumber(row[7] or 0)

local mine = owner == ticket
if row[1] == '' and ends <= now and nextTicket == 0 then
  -- The usual case: released, and no ticket waits. The rules below come to the same, and write more.
  base = math.max(base + 1, now)
  redis.call('HSET', KEYS[1], 'owner', ticket, 'thread', thread, 'base', string.format('%.0f', base), 'until', string.format('%.0f', now + lease))
  redis.call('PEXPIRE', KEYS[1], string.format('%.0f', lease / 1000 + 86400000))
  return {1, base, others}
end
local free = ends <= now and (nextTicket == 0 or nextTicket >= micros or ends + 250000 <= now)
local granted = mine or free
if granted then
  if not mine then base = math.max(base + 1, now) end
  if next == ticket or (not mine and nextTicket < micros) then next, nextTicket = '', 0 end
  owner, ends = ticket, math.max(ends, now + lease)
else
  thread = row[2] or ''
  if nextTicket ~= 0 and next ~= ticket then others = 1 end
  if nextTicket == 0 or nextTicket > micros then next, nextTicket = ticket, micros end
end
redis.call('HSET', KEYS[1], 'owner', owner, 'thread', thread, 'base', string.format('%.0f', base), 'until', string.format('%.0f', ends),
  'next', next, 'next-ticket', string.format('%.0f', nextTicket), 'others', others)
-- Kept for a day after its end, so that tokens go on from it
redis.call('PEXPIRE', KEYS[1], string.format('%.0f', math.max(0, ends - now) / 1000 + 86400000))

if granted then
  local wait = others
  if nextTicket ~= 0 then wait = 1 end
  return {1, string.format('%.0f', base), wait}
end
if ends <= now then
  return {0, string.format('%.0f', ends + 250000 - now), ''}
end
local process = string.match(owner, '^(.*)@') or ''
if next == ticket then redis.pcall('PUBLISH', ARGV[5], process .. ARGV[6]) end
return {0, string.format('%.0f', ends - now), process, thread, string.format('%.0f', base)}
