package io.coordination.sample.booking;

import io.coordination.sample.booking.BookingRepository.Conditions;
import io.coordination.sample.booking.BookingRepository.Step;
import io.coordination.sample.instance.Instances;
import io.coordination.sample.instance.InstancesClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/booking")
class BookingController {

    private final Booking booking;
    private final BookingRepository repository;
    private final Instances instances;
    private final InstancesClient client;

    BookingController(Booking booking, BookingRepository repository, Instances instances, InstancesClient client) {
        this.booking = booking;
        this.repository = repository;
        this.instances = instances;
        this.client = client;
    }

    record View(Booking.Status state, int chargedEuros, List<Step> steps) {}

    @GetMapping
    View view() {
        return new View(booking.state(), repository.chargedEuros(), repository.steps());
    }

    @PutMapping("/conditions")
    void setConditions(@RequestParam boolean cardValid, @RequestParam boolean paper) {
        repository.setConditions(new Conditions(cardValid, paper));
    }

    @PostMapping
    View fire(@RequestParam Booking.Event event) throws InterruptedException {
        booking.fire(event);
        return view();
    }

    /** Pays on this instance and on another one at the same time. */
    @PostMapping("/race")
    CompletableFuture<View> payTwice() {
        return CompletableFuture.allOf(
                        payOn(instances.self()), payOn(instances.others().get(0)))
                .thenApply(paid -> view());
    }

    private CompletableFuture<?> payOn(String instance) {
        return client.postAsync(instance, "/api/booking?event=PAY", Map.of());
    }
}
