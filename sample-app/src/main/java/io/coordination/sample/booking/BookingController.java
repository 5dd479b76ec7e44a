package io.coordination.sample.booking;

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

    BookingController(Booking booking) {
        this.booking = booking;
    }

    @GetMapping
    Booking.View view() {
        return booking.view();
    }

    @PutMapping("/conditions")
    void setConditions(@RequestParam boolean cardValid, @RequestParam boolean paper) {
        booking.setConditions(new Booking.Conditions(cardValid, paper));
    }

    @PostMapping
    Booking.View fire(@RequestParam Booking.Event event) throws InterruptedException {
        booking.fire(event);
        return booking.view();
    }
}
