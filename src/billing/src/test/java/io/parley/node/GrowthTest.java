package io.parley.node;

import static io.parley.replica.RetentionLimits.NONE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.Applications;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.http.ViewQuery;
import io.parley.it.Tier;
import io.parley.node.monitor.DiskUsage;
import io.parley.node.writer.Write;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bills 24 days under a retention of two, and prints the disk and heap after each. {@code
 * -Dparley.growth.events} sets the events of a day.
 */
@Tag(Tier.FULL)
class GrowthTest {
  private static final int EVENTS = Integer.getInteger("parley.growth.events", 2_000);
  private static final int DAYS = 24;

  /**
   * The day after which the command is run. With 24, all figures are those of the default policies.
   */
  private static final int CURED = Integer.getInteger("parley.growth.cured", 4);

  private static final String VIEW =
      """
      {"streams": "usage", "time": "/time", "period": "day", "values": {"units": {"sum": "/units"}}}""";

  private Applications apps;

  private Components install(Platform platform) {
    apps = new Applications(platform);
    return apps.components();
  }

  @Test
  void theStatusNamesTheCommandThatEndsTheGrowth(@TempDir Path folder) throws IOException {
    try (EmbeddedNode at = new EmbeddedNode(folder, this::install)) {
      at.commit(apps.views().defining("usage", ViewDefinition.parse(VIEW)));
      limit(at, "usage", days(2), NONE);
      System.out.println("day  headers  database kB  indexes kB  archive kB  heap kB");
      for (int day = 1; day <= DAYS; day++) {
        bill(at, day);
        report(at, day, folder);

        if (day == CURED) {
          at.await(
              "it warns",
              () ->
                  warnings(at).contains("Run: parley streams set _statements.usage --archive 1d"));
          assertTrue(headers(at) > (day - 1L) * EVENTS);
          limit(at, "_statements.usage", NONE, days(1));
          assertFalse(warnings(at).contains("retention:"));
        }
      }
      at.await("the log is cut", () -> headers(at) < 2L * EVENTS);
      byte[] totals =
          new ViewQuery(
                  apps.views(),
                  apps.statements(),
                  at.node.data.wholeLog(),
                  EntryFilter.ALL,
                  "usage",
                  Map.of())
              .totals();
      assertTrue(
          new String(totals, UTF_8).contains("\"units\":\"" + DAYS * EVENTS + "\"}"),
          new String(totals, UTF_8));
    }
  }

  private void bill(EmbeddedNode at, int day) {
    byte[] payload =
        "{\"time\":\"%s\",\"units\":1}".formatted(at.node.clock.instant()).getBytes(UTF_8);
    for (int from = 0; from < EVENTS; from += 1000) {
      List<NewEntry> entries =
          IntStream.range(from, Math.min(EVENTS, from + 1000))
              .mapToObj(
                  i -> new EntryAttributes("customer-" + i % 100, Identity.of(day + "-" + i), null))
              .map(attributes -> new NewEntry("usage", "application/json", payload, attributes))
              .toList();
      at.commit(at.node.data.log().appending(entries, null));
    }
    at.beat();
    at.skip(Duration.ofDays(1));
    var closing =
        apps.statements()
            .close(
                apps.views().get("usage"),
                LocalDate.of(2027, 1, day).toString(),
                false,
                false,
                "admin");
    at.await("the day is closed", closing::isDone);
    closing.join();
    // Some of the cleaning runs only once a minute.
    IntStream.range(0, 61).forEach(second -> at.beat());
  }

  private static void report(EmbeddedNode at, int day, Path folder) throws IOException {
    DiskUsage.Sizes sizes = at.node.database.sizes();
    long heap = Long.MAX_VALUE;
    // The serial collector frees all garbage only in every fourth run.
    for (int run = 0; run < 4; run++) {
      System.gc();
      heap = Math.min(heap, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    try (Stream<Path> files = Files.walk(folder.resolve("archive"))) {
      long archive = files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
      System.out.printf(
          "%3d %8d %12d %11d %11d %8d%n",
          day,
          headers(at),
          sizes.database().orElseThrow() / 1000,
          sizes.indexes() / 1000,
          archive / 1000,
          heap / 1000);
    }
  }

  private static long headers(EmbeddedNode at) {
    OriginState own = at.node.writer.state().of(at.node.writer.state().current());
    return own.log().size() - own.pruning().firstSequence();
  }

  private static String warnings(EmbeddedNode at) {
    return at.node.monitor.warnings().toString();
  }

  private static RetentionLimits days(int days) {
    return new RetentionLimits(TimeUnit.DAYS.toMicros(days), 0, 0);
  }

  private static void limit(
      EmbeddedNode at, String stream, RetentionLimits retention, RetentionLimits archive) {
    at.commit(
        new Write<>(
            batch -> {
              new StreamPolicy(stream, retention, NONE, true, archive).write(batch);
              return true;
            },
            0));
  }
}
