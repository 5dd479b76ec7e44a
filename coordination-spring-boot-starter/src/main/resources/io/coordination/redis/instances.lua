-- KEYS: instances. ARGV: maximum number of entries to return, maximum bytes of each text.
-- Returns the id and the value of the entries that expire first. Removes expired entries.
-- An entry without timestamps is returned once and then removed.
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local found, seen, cursor, scanned = {}, {}, '0', 0
-- The scan is bounded because it blocks all other Redis commands
repeat
  local page = redis.call('HSCAN', KEYS[1], cursor, 'COUNT', 256)
  cursor, scanned = page[1], scanned + #page[2] / 2
  for i = 1, #page[2], 2 do
    local id, value = page[2][i], string.sub(page[2][i + 1], 1, ARGV[2])
    local ends = tonumber(string.match(value, '^%d+\n(%d+)') or '')
    if not ends or ends <= now then redis.call('HDEL', KEYS[1], id) end
    if (not ends or ends > now) and not seen[id] then
      seen[id] = true
      found[#found + 1] = {ends or math.huge, string.sub(id, 1, ARGV[2]), value}
    end
  end
until cursor == '0' or scanned >= 16384
table.sort(found, function(a, b) return a[1] < b[1] end)
local answer = {}
for i = 1, math.min(#found, tonumber(ARGV[1])) do
  answer[2 * i - 1], answer[2 * i] = found[i][2], found[i][3]
end
return answer
