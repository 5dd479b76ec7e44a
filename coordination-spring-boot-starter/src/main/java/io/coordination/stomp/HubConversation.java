package io.coordination.stomp;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles the STOMP protocol on the accepting side of a connection (the {@link Hub}). It acts as the STOMP server, for
 * instances and for any other client.
 */
final class HubConversation implements Conversation {

    private static final Pattern HEART_BEAT = Pattern.compile("[0-9]{1,9},[0-9]{1,9}");

    /** @param lastDataNumber the number of the last data message sent to this subscription, or 0 */
    private record Subscription(String id, AtomicLong lastDataNumber) {}

    /** The subscriptions, keyed by destination. */
    private final Map<String, Subscription> subscriptions = new ConcurrentHashMap<>();

    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final AtomicLong messageIdCounter = new AtomicLong();
    private boolean isConnected;
    private volatile Duration heartBeatInterval = Duration.ZERO;
    private volatile @Nullable String proofReceipt;
    private volatile @Nullable String currentReceipt;
    private volatile boolean isAccepted;

    @Override
    public boolean isAccepted() {
        return isAccepted;
    }

    @Override
    public void receive(StompFrame frame, Listener listener) throws BadInputException {
        currentReceipt = frame.header("receipt")
                .filter(receipt -> receipt.length() <= Limits.MAX_NAME_LENGTH)
                .orElse(null);
        switch (frame.command()) {
            case CONNECT, STOMP -> handshake(frame, listener);
            case SEND -> handleSend(requireConnected(frame), listener);
            case SUBSCRIBE -> {
                subscribe(requireConnected(frame));
                sendReceipt(frame, listener);
                if (frame.requiredHeader("destination").equals(Bundle.DESTINATION)) {
                    // An empty bundle tells the client that this server supports bundles, which carry several link
                    // frames in one STOMP frame
                    listener.reply(toBundleFrame(List.of(), StompFrame.EMPTY_BODY));
                }
            }
            case UNSUBSCRIBE -> {
                unsubscribe(requireConnected(frame));
                sendReceipt(frame, listener);
            }
            case ACK -> {
                acknowledgements.read(requireConnected(frame)).ifPresent(listener::onReceived);
                sendReceipt(frame, listener);
            }
            case DISCONNECT -> {
                sendReceipt(frame, listener);
                listener.onDisconnected();
            }
            case BEGIN, COMMIT, ABORT ->
                throw BadInputException.malformed(
                        "Transactions are not supported: cannot process " + frame.command() + ".");
            case NACK ->
                throw BadInputException.malformed(
                        "NACK is not supported: a message is either acknowledged or redelivered.");
            default -> throw BadInputException.malformed("A client must not send " + frame.command() + " frames.");
        }
        currentReceipt = null;
    }

    private void handshake(StompFrame frame, Listener listener) throws BadInputException {
        if (isConnected) {
            throw BadInputException.malformed("The client is already connected.");
        }
        String versions = frame.header("accept-version").orElse("1.0");
        if (Arrays.stream(versions.split(",", -1)).map(String::strip).noneMatch(VERSION::equals)) {
            throw Conversation.unsupportedVersion(versions);
        }
        heartBeatInterval = negotiateHeartBeat(frame);
        isConnected = true;
        listener.onReceived(new Frame.Hello(FrameMapper.readGreeting(frame)));
        if (!heartBeatInterval.isZero()) {
            listener.startHeartbeats(heartBeatInterval);
        }
    }

    /** Returns the interval at which this server sends heartbeats to this client, or zero for none. */
    static Duration negotiateHeartBeat(StompFrame handshake) throws BadInputException {
        String value = handshake.header("heart-beat").orElse("0,0");
        if (!HEART_BEAT.matcher(value).matches()) {
            throw BadInputException.malformed(
                    "The header heart-beat must be two numbers of milliseconds, such as 0,10000.");
        }
        long requestedMillis = Long.parseLong(value.substring(value.indexOf(',') + 1));
        long minMillis = Limits.MIN_HEART_BEAT.toMillis();
        long maxMillis = Limits.MAX_HEART_BEAT.toMillis();
        return Duration.ofMillis(requestedMillis == 0 ? 0 : Math.min(maxMillis, Math.max(minMillis, requestedMillis)));
    }

    private StompFrame requireConnected(StompFrame frame) throws BadInputException {
        if (!isConnected) {
            throw BadInputException.malformed("Received a " + frame.command() + " frame before CONNECT.");
        }
        return frame;
    }

    private void handleSend(StompFrame frame, Listener listener) throws BadInputException {
        String destination = frame.requiredHeader("destination");
        if (destination.equals(FrameMapper.PROOF)) {
            if (proofReceipt != null) {
                throw BadInputException.malformed("A proof has already been sent.");
            }
            proofReceipt = frame.requiredHeader("receipt");
            listener.onReceived(new Frame.Proof(FrameMapper.readProof(frame)));
            return;
        } else if (destination.equals(Bundle.DESTINATION)) {
            listener.onReceived(acknowledgements.filterDuplicates(unbundle(frame.body())));
            sendReceipt(frame, listener);
            return;
        }
        Frame receivedFrame = FrameMapper.read(frame);
        boolean isData = receivedFrame instanceof Frame.Message message && message.number() > 0;
        if (isData
                && frame.header("receipt").isPresent()
                && frame.numberHeader("receipt") != frame.numberHeader(FrameMapper.NUMBER_HEADER)) {
            throw BadInputException.malformed(
                    "The receipt of a data message must be absent or equal to its " + FrameMapper.NUMBER_HEADER + ".");
        }
        listener.onReceived(receivedFrame);
        if (!isData) {
            sendReceipt(frame, listener);
        }
    }

    private void subscribe(StompFrame subscribe) throws BadInputException {
        String id = subscribe.requiredHeader("id");
        String destination = subscribe.requiredHeader("destination");
        if (!subscribe.header("ack").orElse("auto").equals("client")) {
            throw BadInputException.malformed(
                    "Subscribe with ack:client: data counts as delivered only once it is acknowledged.");
        } else if (!destination.startsWith(FrameMapper.ROOT) || destination.length() == FrameMapper.ROOT.length()) {
            throw FrameMapper.unknownDestination(destination);
        } else if (subscriptions.containsKey(destination)
                || subscriptions.values().stream().anyMatch(other -> other.id.equals(id))) {
            throw BadInputException.malformed(
                    "A subscription to " + destination + " or with the id " + id + " already exists.");
        } else if (subscriptions.size() >= Limits.MAX_SUBSCRIPTIONS) {
            throw new BadInputException(
                    Cause.TOO_MANY, "There are already " + Limits.MAX_SUBSCRIPTIONS + " subscriptions.");
        }
        subscriptions.put(destination, new Subscription(id, new AtomicLong()));
    }

    private void unsubscribe(StompFrame unsubscribe) throws BadInputException {
        String id = unsubscribe.requiredHeader("id");
        if (!subscriptions.values().removeIf(subscription -> subscription.id.equals(id))) {
            throw BadInputException.malformed("There is no subscription with the id " + id + ".");
        }
    }

    /** Returns the subscription that receives messages for this destination. */
    private @Nullable Subscription subscription(String destination) {
        Subscription exactMatch = subscriptions.get(destination);
        return exactMatch == null ? subscriptions.get(FrameMapper.ALL_DESTINATIONS) : exactMatch;
    }

    private static void sendReceipt(StompFrame frame, Listener listener) throws BadInputException {
        if (frame.header("receipt").isPresent()) {
            listener.reply(receiptFrame(frame.requiredHeader("receipt")));
        }
    }

    private static StompFrame receiptFrame(String id) {
        return StompFrame.of(StompCommand.RECEIPT).with("receipt-id", id);
    }

    @Override
    public List<StompFrame> toStomp(Frame frame) {
        return switch (frame) {
            case Frame.Welcome welcome -> {
                StompFrame connected = StompFrame.of(StompCommand.CONNECTED)
                        .with("version", VERSION)
                        .with("heart-beat", heartBeatInterval.toMillis() + ",0");
                yield List.of(FrameMapper.withProof(
                        FrameMapper.withGreeting(connected, welcome.greeting()), welcome.proof()));
            }
            case Frame.Accepted _ -> {
                String id = proofReceipt;
                if (id == null) {
                    throw new IllegalArgumentException("A link cannot be accepted before its proof.");
                }
                isAccepted = true;
                yield List.of(receiptFrame(id));
            }
            case Frame.Refused refused -> List.of(errorFrame(refused));
            case Frame.Acknowledged acknowledged -> List.of(receiptFrame(Long.toString(acknowledged.number())));
            default -> message(FrameMapper.write(StompCommand.MESSAGE, frame));
        };
    }

    @Override
    public boolean supportsBundles() {
        return subscriptions.containsKey(Bundle.DESTINATION);
    }

    @Override
    public StompFrame toBundleFrame(List<Frame> frames, Body body) {
        // The client may have unsubscribed since supportsBundles()
        Subscription subscription =
                subscriptions.getOrDefault(Bundle.DESTINATION, new Subscription("", new AtomicLong()));
        for (int i = frames.size() - 1; i >= 0; i--) {
            if (frames.get(i) instanceof Frame.Message message && message.number() > 0) {
                subscription.lastDataNumber.set(message.number());
                break;
            }
        }
        long messageId = messageIdCounter.incrementAndGet();
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("destination", Bundle.DESTINATION);
        headers.put("subscription", subscription.id);
        headers.put("message-id", Long.toString(messageId));
        headers.put("ack", Acknowledgements.id(messageId, subscription.lastDataNumber.get()));
        return new StompFrame(StompCommand.MESSAGE, headers, body);
    }

    private StompFrame errorFrame(Frame.Refused refused) {
        String reason = TextSanitizer.truncate(refused.reason(), Limits.MAX_REASON_LENGTH);
        StompFrame errorFrame = StompFrame.of(StompCommand.ERROR)
                .with("version", VERSION)
                .with("message", LogText.of(reason))
                .with("content-type", "text/plain;charset=utf-8")
                .withText(reason);
        String receipt = currentReceipt;
        return receipt == null ? errorFrame : errorFrame.with("receipt-id", receipt);
    }

    private List<StompFrame> message(StompFrame message) {
        String destination = message.headers().getOrDefault("destination", "");
        String number = message.headers().get(FrameMapper.NUMBER_HEADER);
        Subscription subscription = subscription(destination);
        if (subscription == null && number != null) {
            throw new IllegalArgumentException(
                    "There is data for " + destination + ", to which the other end has not subscribed. Subscribe to "
                            + FrameMapper.ALL_DESTINATIONS + ".");
        } else if (subscription == null) {
            return List.of();
        } else if (number != null) {
            subscription.lastDataNumber.set(Long.parseLong(number));
        }
        long messageId = messageIdCounter.incrementAndGet();
        String ack = number == null ? Acknowledgements.id(messageId, subscription.lastDataNumber.get()) : number;
        return List.of(message.with("subscription", subscription.id)
                .with("message-id", messageId)
                .with("ack", ack));
    }
}
