package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.MemberLeft;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class MessageLogTests {

    @ParameterizedTest
    @CsvSource({"GOODBYE,INFO", "REPLACED,INFO", "SILENT,WARN", "BEHIND,WARN"})
    void onlyUnexpectedDeparturesAreLoggedAsWarnings(MemberLeft.Reason reason, String level) {
        Logger logger = (Logger) LoggerFactory.getLogger("io.coordination.causal");
        Level originalLevel = logger.getLevel();
        ListAppender<ILoggingEvent> appender = new ListAppender<>();
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
        try {
            new LoggingMessageObserver().left(new MemberLeft(new ProcessId("leaving", 1), reason, 3, 3));
        } finally {
            logger.setLevel(originalLevel);
            logger.detachAppender(appender);
        }

        assertThat(appender.list)
                .filteredOn(line -> line.getFormattedMessage().contains("leaving/1"))
                .allMatch(line -> line.getFormattedMessage().contains("has not handled") == level.equals("WARN"))
                .extracting(ILoggingEvent::getLevel)
                .containsExactly(Level.valueOf(level));
    }
}
