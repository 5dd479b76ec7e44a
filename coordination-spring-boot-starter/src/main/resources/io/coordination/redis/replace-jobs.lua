-- KEYS: the hash of all jobs.
-- ARGV: the maximum history length, then for each job its name, the expected version, the new row and new history lines.
-- A row consists of the version, a line break and the state. Returns 1 for each job that was written, otherwise 0.
local answer = {}
for i = 2, #ARGV, 4 do
  local row, history = 'row:' .. ARGV[i], 'history:' .. ARGV[i]
  local version = string.match(redis.call('HGET', KEYS[1], row) or '', '^(%d+)\n') or '0'
  if version == ARGV[i + 1] then
    local lines = ARGV[i + 3] .. (redis.call('HGET', KEYS[1], history) or '')
    redis.call('HSET', KEYS[1], row, ARGV[i + 2], history, string.sub(lines, 1, tonumber(ARGV[1])))
  end
  answer[#answer + 1] = version == ARGV[i + 1] and 1 or 0
end
return answer
