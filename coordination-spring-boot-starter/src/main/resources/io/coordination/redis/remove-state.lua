-- KEYS: state. ARGV: expected stamp. Returns whether the state was deleted.
if redis.call('HGET', KEYS[1], 'stamp') ~= ARGV[1] then return {0} end
return {redis.call('DEL', KEYS[1])}
