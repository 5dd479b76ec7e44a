-- KEYS: the hash of all jobs. ARGV: fields.
-- Returns the server time as seconds and microseconds, then each field, or an empty string for a missing field.
local answer = redis.call('TIME')
for i, field in ipairs(ARGV) do
  answer[i + 2] = redis.call('HGET', KEYS[1], field) or ''
end
return answer
