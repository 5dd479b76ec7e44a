-- Arguments for each lock: ticket, thread, lease in microseconds. take.lua describes the result.
return each(3, take)
