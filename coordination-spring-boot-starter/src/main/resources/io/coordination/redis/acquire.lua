-- For each lock: ticket, thread, microseconds of the lease. Answers as take.lua says.
return each(3, take)
