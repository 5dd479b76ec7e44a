package io.coordination.peer;

import io.coordination.CoordinationException;
import io.coordination.lock.Resource;
import io.coordination.runtime.LogText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Thrown if too few voters responded to form a majority, or if this process may not send requests to them. */
public final class NoMajorityException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    NoMajorityException(String message) {
        super(LogText.of(message), null);
    }

    /**
     * Creates the exception for too few responses.
     *
     * @param refusals the reasons given by the voters that reject this process, by voter
     */
    static NoMajorityException tooFewResponses(
            Resource resource,
            List<String> answered,
            List<String> unresponsive,
            int quorum,
            Map<String, String> refusals) {
        String message = answered.size() + " of " + (answered.size() + unresponsive.size()) + " voters answered for "
                + resource + " and " + quorum + " are needed.";
        List<String> unreachable = unresponsive.stream()
                .filter(voter -> !refusals.containsKey(voter))
                .toList();
        if (!unreachable.isEmpty()) {
            message += " No response from: " + unreachable
                    + ". Check that they are running and reachable; the io.coordination.channel log shows the"
                    + " state of the links.";
        }
        return new NoMajorityException(refusals.entrySet().stream()
                .filter(refusal -> unresponsive.contains(refusal.getKey()))
                .map(refusal -> " " + refusal.getValue())
                .collect(Collectors.joining("", message, "")));
    }

    static NoMajorityException requestNotAllowed(Resource resource, String reason) {
        return new NoMajorityException("This instance cannot request " + resource + ": " + reason);
    }
}
