package io.coordination.sample.price;

import jakarta.validation.constraints.Min;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PriceController {

    record Price(String article, int cents) {}

    private final Prices prices;

    PriceController(Prices prices) {
        this.prices = prices;
    }

    @GetMapping("/api/prices/{article}")
    ResponseEntity<Price> find(@PathVariable String article) {
        return ResponseEntity.of(prices.find(article).map(cents -> new Price(article, cents)));
    }

    @PutMapping("/api/prices/{article}")
    ResponseEntity<Price> change(@PathVariable String article, @RequestParam @Min(0) int cents) {
        return prices.change(article, cents)
                ? ResponseEntity.ok(new Price(article, cents))
                : ResponseEntity.notFound().build();
    }
}
