-- Prepended to the scripts that grant or extend leases. Their last argument is the deadline in microseconds; see
-- io.coordination.lock.internal.RequestDeadline.
if now > tonumber(ARGV[#ARGV]) then return redis.error_reply('LATE The request has missed its deadline') end

