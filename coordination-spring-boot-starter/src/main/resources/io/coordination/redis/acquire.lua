-- Arguments for each lock: ticket, thread, lease in microseconds. take.lua describes the result.
return takeEach(3, take)
