-- KEYS: reservation. ARGV: claimant.
if string.match(redis.call('GET', KEYS[1]) or '', '^%x+') == ARGV[1] then redis.call('DEL', KEYS[1]) end
return {1}
