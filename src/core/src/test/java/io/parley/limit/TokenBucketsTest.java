package io.parley.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenBucketsTest {
  private final TokenBuckets buckets = new TokenBuckets(2, 10);

  @ParameterizedTest
  @ValueSource(longs = {0, -15, Long.MAX_VALUE - 5})
  void aBurstIsRefilledOneTokenAtATime(long start) {
    assertTrue(buckets.tryTake("ann", start));
    assertTrue(buckets.tryTake("ann", start));
    assertFalse(buckets.tryTake("ann", start + 9));
    assertEquals(1, buckets.delay("ann", start + 9));
    assertEquals(0, buckets.available("ann", start + 9));
    assertEquals(1, buckets.available("ann", start + 10));
    assertEquals(2, buckets.available("ann", start + 1000));
    assertEquals(2, buckets.available("bob", start));
  }

  @Test
  void debtDelaysTheNextTokenUntilTheKeyIsForgotten() {
    for (int i = 0; i < 5; i++) {
      buckets.charge("ann", 0);
    }
    assertEquals(0, buckets.available("ann", 0));
    assertEquals(40, buckets.delay("ann", 0));
    buckets.forget("ann");
    assertEquals(2, buckets.available("ann", 0));
  }

  @Test
  void otherKeysDoNotEvictABucketThatIsNotFull() {
    for (int i = 0; i < 5000; i++) {
      buckets.charge("key" + i, 0);
    }
    assertEquals(1, buckets.available("key0", 0));
  }
}
