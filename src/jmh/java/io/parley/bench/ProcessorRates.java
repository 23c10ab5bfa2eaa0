package io.parley.bench;

import io.parley.client.AppendOptions;
import io.parley.client.Codec;
import io.parley.client.Connection;
import io.parley.client.EventLog;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.ReplicationLevel;
import io.parley.client.State;
import io.parley.it.support.PollRecorder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Measures processors on running nodes, for {@code src/jmh/processors.sh}. */
public final class ProcessorRates {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String STREAM = "readings";
  private static final String PAYLOAD = "x".repeat(200);
  private static final int KEYS = 1000;
  private static final int PAGE = 1000;
  private static final int MEMBERS = 4;
  private static final int WARMING_ROUNDS = 2;
  private static final State<Long> COUNTS = State.of("counts", Codec.longs());

  private record Member(
      Parley client, Processor processor, PollRecorder polls, AtomicLong handled) {}

  private ProcessorRates() {}

  /**
   * Prints three tables.
   *
   * @param args entries, rounds, and the addresses of the nodes; the password of {@code admin} is
   *     read from the standard input
   */
  public static void main(String[] args) throws Exception {
    String password = new String(System.in.readAllBytes(), StandardCharsets.UTF_8).strip();
    int entries = Integer.parseInt(args[0]);
    int rounds = Integer.parseInt(args[1]);
    List<URI> nodes = Arrays.stream(args).skip(2).map(URI::create).toList();
    IntFunction<Connection> node =
        i -> Parley.at(nodes.get(i % nodes.size())).login("admin", password).timeout(TIMEOUT);
    try (Parley first = node.apply(0).connect();
        Parley second = node.apply(1).connect()) {
      printDownloads(node, () -> append(first, entries));
      printRates(first, entries, rounds);
      System.out.println(
          "\n| Hand-over of 10 MB | Median pause | Least | Most |\n| --- | ---: | ---: | ---: |");
      printRow(
          "All changed since the last checkpoint",
          "%.2f s",
          new HandOver(first, second, true).pauses(rounds));
      printRow("One value changed", "%.2f s", new HandOver(first, second, false).pauses(rounds));
    }
  }

  private static void append(Parley parley, int entries) {
    EventLog stream =
        parley.stream(STREAM).withLevel(ReplicationLevel.ALL.within(Duration.ofSeconds(25)));
    for (int from = 0; from < entries; from += PAGE) {
      IntStream.range(from, Math.min(entries, from + PAGE))
          .mapToObj(
              i ->
                  stream.appendAsync(
                      PAYLOAD, Codec.text(), AppendOptions.DEFAULT.withKey("key-" + i % KEYS)))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private static void printDownloads(IntFunction<Connection> node, Runnable append) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      PollRecorder polls = new PollRecorder();
      AtomicLong handled = new AtomicLong();
      Parley client = node.apply(i).httpClient(polls).connect();
      Processor processor =
          client
              .processor("shared")
              .streams(STREAM)
              .partitions(16)
              .member("m" + (i + 1))
              .start((entry, partition) -> handled.incrementAndGet());
      processor.awaitCaughtUp(TIMEOUT);
      members.add(new Member(client, processor, polls, handled));
    }
    members.forEach(member -> member.processor().awaitCaughtUp(TIMEOUT));
    append.run();
    System.out.println(
        "| Member | Partitions | Entries handled | Downloaded | Of others' partitions |\n| --- | ---: | ---: | ---: | ---: |");
    for (Member member : members) {
      Processor processor = member.processor();
      processor.awaitCaughtUp(TIMEOUT);
      Map<Integer, Long> downloaded = member.polls().entriesByPartition();
      long all = downloaded.values().stream().mapToLong(count -> count).sum();
      long own =
          processor.partitions().stream()
              .mapToLong(number -> downloaded.getOrDefault(number, 0L))
              .sum();
      System.out.printf(
          "| %s | %d | %,d | %,d | %,d |%n",
          processor.member(),
          processor.partitions().size(),
          member.handled().get(),
          all,
          all - own);
    }
    for (Member member : members) {
      member.processor().close();
      member.client().close();
    }
  }

  /** The two readers alternate, so that both meet the same conditions. */
  private static void printRates(Parley parley, int entries, int rounds)
      throws InterruptedException {
    List<Double> paging = new ArrayList<>();
    List<Double> processing = new ArrayList<>();
    List<Double> ratios = new ArrayList<>();
    for (int round = 0; round < WARMING_ROUNDS + rounds; round++) {
      double paged = pagingRate(parley);
      double processed = processingRate(parley, "alone-" + round, entries);
      if (round >= WARMING_ROUNDS) {
        paging.add(paged);
        processing.add(processed);
        ratios.add(processed / paged);
      }
    }
    System.out.println("\n| Reader | Median | Least | Most |\n| --- | ---: | ---: | ---: |");
    printRow("Paging the feed", "%,.0f/s", paging);
    printRow("One processor that counts by key", "%,.0f/s", processing);
    printRow("Ratio", "%.2f", ratios);
  }

  private static double pagingRate(Parley parley) {
    long start = System.nanoTime();
    long entries = 0;
    EventLog.Page page = new EventLog.Page(List.of(), "", true);
    while (page.more()) {
      page = parley.stream(STREAM).read(page.next(), PAGE);
      entries += page.entries().size();
    }
    return entries * 1e9 / (System.nanoTime() - start);
  }

  /** The time includes creating the group, joining it and a last checkpoint. */
  private static double processingRate(Parley parley, String group, int entries)
      throws InterruptedException {
    CountDownLatch left = new CountDownLatch(entries);
    Processor.Handler count =
        (entry, partition) -> {
          partition.state(COUNTS).merge(entry.key().orElseThrow(), 1L, Long::sum);
          left.countDown();
        };
    long start = System.nanoTime();
    try (Processor processor =
        parley.processor(group).streams(STREAM).states(COUNTS).start(count)) {
      if (!left.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException(left.getCount() + " entries were not handled");
      }
      processor.checkpoint();
      return entries * 1e9 / (System.nanoTime() - start);
    }
  }

  private static void printRow(String name, String format, List<Double> values) {
    List<String> sorted = values.stream().sorted().map(format::formatted).toList();
    System.out.printf(
        "| %s | %s | %s | %s |%n",
        name, sorted.get(sorted.size() / 2), sorted.get(0), sorted.get(sorted.size() - 1));
  }
}
