package io.parley.archive.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("full")
class SeaweedFsStoreTest extends ObjectStoreContract {
  @TempDir private static Path folder;
  private static @Nullable SeaweedFs server;

  private final String prefix = "tests/" + UUID.randomUUID();
  private final List<S3Store> opened = new CopyOnWriteArrayList<>();

  /** Not before all, where a skip would have no reason in the reports. */
  @BeforeEach
  void start() throws Exception {
    if (server == null) {
      server = SeaweedFs.create(folder);
    }
  }

  @AfterEach
  void closeStores() {
    opened.forEach(S3Store::close);
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  ObjectStore open() {
    return open(SeaweedFs.BUCKET, SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY);
  }

  private ObjectStore open(String bucket, String accessKey, String secretKey) {
    S3Store store =
        new S3Store(
            new S3Options(
                bucket,
                prefix,
                server.endpoint(),
                SeaweedFs.REGION,
                accessKey,
                secretKey,
                true,
                Duration.ofMinutes(1)));
    opened.add(store);
    return store;
  }

  @Test
  void namesWrongCredentials() {
    assertEveryCallFails(
        "the access key is unknown", open(SeaweedFs.BUCKET, "typo", SeaweedFs.SECRET_KEY));
    assertEveryCallFails(
        "the secret key does not match", open(SeaweedFs.BUCKET, SeaweedFs.ACCESS_KEY, "typo"));
  }

  @Test
  void namesAMissingBucket() {
    assertEveryCallFails(
        "the bucket typo does not exist", open("typo", SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY));
  }

  @Test
  void listsMoreThanOnePage() {
    ObjectStore store = open();
    List<String> keys = IntStream.range(1000, 2100).mapToObj(i -> "a/" + i).toList();
    keys.parallelStream().forEach(key -> store.put(key, ONE, null));
    assertEquals(keys, store.list("", "", Integer.MAX_VALUE));
    assertEquals(keys.subList(10, 1060), store.list("a/", "a/1009", 1050));
  }

  @Test
  void acknowledgedWritesSurviveKills() throws IOException {
    ObjectStore store = open();
    Map<String, byte[]> acknowledged = new ConcurrentHashMap<>();
    AtomicInteger next = new AtomicInteger();
    for (int round = 1; round <= 3; round++) {
      int last = 100 * round;
      inThreads(
          4,
          thread ->
              assertThrows(
                  ArchiveException.class,
                  () -> {
                    while (true) {
                      int number = next.incrementAndGet();
                      if (number == last) {
                        server.kill();
                      }
                      byte[] bytes = new byte[100 * number];
                      new Random(number).nextBytes(bytes);
                      store.put("a/" + number, ONE, null);
                      assertTrue(
                          store.put(
                              "a/" + number, bytes, store.get("a/" + number).orElseThrow().tag()));
                      acknowledged.put("a/" + number, bytes);
                    }
                  }));
      assertEveryCallFails("is unreachable", store);
      server.start();
      acknowledged.forEach(
          (key, bytes) -> assertArrayEquals(bytes, store.get(key).orElseThrow().bytes(), key));
    }
  }
}
