-- KEYS: the hash of all jobs. ARGV: fields. Answers the seconds and microseconds of the time, then each field; an empty text if it is missing.
local answer = redis.call('TIME')
for i, field in ipairs(ARGV) do
  answer[i + 2] = redis.call('HGET', KEYS[1], field) or ''
end
return answer
