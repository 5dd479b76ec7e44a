package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTextTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fixedRate PT3S | every 3 s
            fixedRate PT1M30.25S | every 1 min 30 s 250 ms
            fixedDelay PT48H | 2 d after each run
            cron * * * * * * | every 1 s
            cron */10 * * * * * | every 10 s
            cron 0 0/15 * * * ? | every 15 min
            cron @hourly | every 1 h
            cron 0 5 * * * * | every hour at minute 5
            cron 0 0 0 * * * | every day at 00:00
            cron 0 0 3 * * * in Europe/Berlin | every day at 03:00 in Europe/Berlin
            cron 15 30 9 ? * mon-FRI,0 | every Mon to Fri, Sun at 09:30:15
            cron 0 0 23 L * * | on the last day of every month at 23:00
            cron @yearly | on day 1 of January at 00:00
            """)
    void commonScheduleIsPutIntoWords(String schedule, String words) {
        assertThat(ScheduleText.of(List.of(schedule))).isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cron 0 */7 * * * *",
                "cron 0 0 9-17 * * *",
                "cron 0 0 0 13 * FRI",
                "cron 0 0 0 * * 5#2",
                "cron * */5 * * * *",
                "lunar"
            })
    void otherScheduleKeepsItsForm(String schedule) {
        assertThat(ScheduleText.of(List.of(schedule))).isEqualTo(schedule);
    }
}
