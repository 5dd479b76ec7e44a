package io.coordination.stack.small;

import io.coordination.annotation.SchedulerLock;
import io.coordination.causal.PayloadCodec;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@EnableAutoConfiguration
@EnableScheduling
@RestController
public class SmallApplication {

    private final ObjectProvider<PayloadCodec> codec;

    SmallApplication(ObjectProvider<PayloadCodec> codec) {
        this.codec = codec;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(SmallApplication.class, arguments);
    }

    @Scheduled(fixedDelay = 2_000)
    @SchedulerLock(name = "invoices")
    public void invoice() {}

    @GetMapping("/payload")
    public byte[] payload() throws Exception {
        record Seat(int rowNumber) {}

        return codec.getObject().write(new Seat(7));
    }
}
