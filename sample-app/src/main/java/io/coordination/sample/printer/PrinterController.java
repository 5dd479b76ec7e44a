package io.coordination.sample.printer;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@RequestMapping("/api/printer")
class PrinterController {

    private final Printer printer;

    PrinterController(Printer printer) {
        this.printer = printer;
    }

    record PrinterView(List<PrintJob> submitted, List<Printer.Entry> queue, List<PrintJob> printed) {}

    @GetMapping
    PrinterView view() {
        List<PrintJob> submitted = Stream.concat(Stream.of(PrintJob.FIRST), PrintJob.BURST.stream())
                .toList();
        return new PrinterView(submitted, printer.queue(), printer.printed());
    }

    @PostMapping
    @ResponseStatus(HttpStatus.ACCEPTED)
    PrinterView submitBurst() {
        if (!printer.submitBurst()) {
            throw new ResponseStatusException(
                    HttpStatus.CONFLICT,
                    "The printer is still working on the last burst. Try again when it has ended.");
        }
        return view();
    }
}
