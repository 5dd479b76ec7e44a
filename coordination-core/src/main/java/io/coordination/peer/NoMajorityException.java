package io.coordination.peer;

import io.coordination.CoordinationException;
import io.coordination.lock.Resource;
import io.coordination.runtime.LogText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Too few voters answered for a majority to have granted, or this process may not ask them. */
public final class NoMajorityException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    NoMajorityException(String message) {
        super(LogText.of(message), null);
    }

    /** @param refusals of those voters that do not listen, in their own words */
    static NoMajorityException tooFew(
            Resource resource, List<String> answered, List<String> silent, int quorum, Map<String, String> refusals) {
        String message = answered.size() + " of " + (answered.size() + silent.size()) + " voters answered for "
                + resource + " and " + quorum + " are needed.";
        List<String> unheard =
                silent.stream().filter(voter -> !refusals.containsKey(voter)).toList();
        if (!unheard.isEmpty()) {
            message += " Silent: " + unheard
                    + ". Check that they run and can be reached; the log of io.coordination.channel has the state of the links.";
        }
        return new NoMajorityException(refusals.entrySet().stream()
                .filter(refusal -> silent.contains(refusal.getKey()))
                .map(refusal -> " " + refusal.getValue())
                .collect(Collectors.joining("", message, "")));
    }

    static NoMajorityException mayNotAsk(Resource resource, String reason) {
        return new NoMajorityException("This instance does not ask for " + resource + ": " + reason);
    }
}
