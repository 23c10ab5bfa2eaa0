package org.example.shop;

import java.util.concurrent.ThreadLocalRandom;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

@Service
class Prices {
  /** Stands for a supplier's slow service, whose price changes at each call. */
  @Cacheable("prices")
  public int centsOf(String item) {
    return 2 * ThreadLocalRandom.current().nextInt(50, 5000);
  }
}
