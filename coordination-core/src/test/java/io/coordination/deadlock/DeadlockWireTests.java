package io.coordination.deadlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.deadlock.DeadlockMessage.Answer;
import io.coordination.deadlock.DeadlockMessage.Question;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.Holder;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadlockWireTests {

    private static final ProcessId SENDER = new ProcessId("a", 1);
    private static final Resource A = Resource.of("a", "1");
    private static final Resource B = Resource.named("b");

    @Test
    void aQuestionHasItsDocumentedBytes() throws Exception {
        Question question = new Question(7, List.of(A, B));

        assertThat(DeadlockWire.write(question)).containsExactly(body("00 07 0161 0131 0162 00"));
        assertThat(DeadlockWire.read(SENDER, DeadlockWire.write(question).get(0)))
                .isEqualTo(question);
    }

    @Test
    void anAnswerHasItsDocumentedBytes() throws Exception {
        Body bytes = body("01 07 09 0161 0131 01 05 06 0174 01 0162 00");

        assertThat(DeadlockWire.write(answer("t", List.of(B)))).containsExactly(bytes);
        assertThat(DeadlockWire.write((Answer) DeadlockWire.read(SENDER, bytes)))
                .containsExactly(bytes);
    }

    @Test
    void aLongThreadNameIsCutEvenWithinACharacter() throws Exception {
        Body bytes = DeadlockWire.write(answer("x" + "\uD83D\uDE00".repeat(100), List.of(B)))
                .get(0);

        Answer read = (Answer) DeadlockWire.read(SENDER, bytes);
        assertThat(read.holds().get(A).get(0).holder().caller().thread())
                .hasSize(128)
                .endsWith("?");
    }

    @Test
    void aLargeQuestionIsSplitAndCut() throws Exception {
        List<Resource> all = longResources(KnownHolds.MAXIMUM_RESOURCES);
        List<Body> bodies = DeadlockWire.write(new Question(1, all));

        List<Resource> read = new ArrayList<>();
        for (Body body : bodies) {
            read.addAll(((Question) DeadlockWire.read(SENDER, body)).resources());
        }
        assertThat(bodies).hasSize(DeadlockWire.MAXIMUM_BODIES);
        assertThat(read).isEqualTo(all.subList(0, read.size()));
    }

    /** Reporting only some of its resources could make a wait appear stuck when it is not. */
    @Test
    void aWaitThatFitsIntoNoBodyIsLeftOut() {
        assertThat(DeadlockWire.write(answer("t", longResources(1_000)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "02 07",
                "00 07 0161",
                "00 07 00 00",
                "01 07 09 0161 00 01 05 06 00 00",
                "01 07 09 0161 00 41"
            })
    void otherBytesAreRefused(String hex) {
        assertThatExceptionOfType(MalformedMessageException.class)
                .isThrownBy(() -> DeadlockWire.read(SENDER, body(hex)));
    }

    private static List<Resource> longResources(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Resource.of("n".repeat(500), "" + i))
                .toList();
    }

    private static Answer answer(String thread, List<Resource> wanted) {
        return new Answer(9, 7, Map.of(A, List.of(new Hold(A, new Wait(new Holder(SENDER, thread), 5, 3, wanted)))));
    }

    private static Body body(String hex) {
        return Body.of(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
