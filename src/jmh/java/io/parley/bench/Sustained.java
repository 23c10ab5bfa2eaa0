package io.parley.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Writes events on three members at once and measures until every member has them all. Each member
 * runs in its own process. The baseline is Hazelcast's ReplicatedMap.
 */
final class Sustained implements Measurement {
  private static final int MEMBERS = 3;
  private static final String ROWS = "rows";
  private static final Duration WARM_UP = Duration.ofSeconds(60);
  private static final Duration LOAD = Duration.ofSeconds(2);

  /** A round's ratio varies by a tenth, and TLS costs a few hundredths. */
  private static final int ROUNDS = 72;

  /** The map takes every third round only: its memory is limited. */
  private static final int MAP_EVERY = 3;

  private static final int WARM_UP_TURNS = 9;
  private static final Duration WARM_UP_TURN = Duration.ofSeconds(10);
  private static final Duration CATCH_UP = Duration.ofSeconds(60);

  @Override
  public List<Row> run(Path folder) throws Exception {
    List<Integer> ports = Ports.free(3 * MEMBERS);
    try (Cluster parley = new Cluster("parley", folder, ports.subList(0, MEMBERS));
        Cluster map = new Cluster("map", folder, ports.subList(MEMBERS, 2 * MEMBERS));
        Cluster clear = new Cluster("clear", folder, ports.subList(2 * MEMBERS, 3 * MEMBERS));
        Cluster rows = new Cluster(ROWS, folder, ports.subList(0, MEMBERS))) {
      map.load(WARM_UP);
      // In turns, so that neither side has been idle for minutes when the rounds begin.
      for (int i = 0; i < WARM_UP_TURNS; i++) {
        parley.load(WARM_UP_TURN);
        clear.load(WARM_UP_TURN);
      }
      double[] ours = new double[ROUNDS];
      double[] unproved = new double[ROUNDS];
      double[] baseline = new double[ROUNDS / MAP_EVERY];
      // Short turns, because the machine's speed drifts. Their order favours neither side.
      for (int i = 0; i < ROUNDS; i++) {
        if (i % 2 == 0) {
          ours[i] = parley.load(LOAD);
          unproved[i] = clear.load(LOAD);
        } else {
          unproved[i] = clear.load(LOAD);
          ours[i] = parley.load(LOAD);
        }
        if (i % MAP_EVERY == 0) {
          baseline[i / MAP_EVERY] = map.load(LOAD);
        }
      }
      rows.load(WARM_UP.dividedBy(4));
      double alone = rows.load(WARM_UP.dividedBy(6));
      parley.check();
      map.check();
      clear.check();
      double[] cost = ratios(ours, unproved);
      return List.of(
          Row.atLeast(
              "Events of 200 B written on three members, durable on all three, none lost"
                  + " / ReplicatedMap, in memory",
              text(ours),
              text(baseline),
              Rounds.median(ratios(ours, baseline)),
              1.5),
          Row.atLeast(
              "… with TLS and a proof for each message / in clear (" + interval(cost) + ")",
              text(ours),
              text(unproved),
              Rounds.median(cost),
              0.93),
          Row.toCompare(
              "… the rows of as many events on three members by plain JDBC, nothing sent"
                  + " / ReplicatedMap, in memory",
              Row.number(alone) + " events/s",
              text(baseline),
              Row.number(alone / Rounds.median(baseline))));
    }
  }

  /** The ratios of the rounds that both sides took part in. */
  private static double[] ratios(double[] ours, double[] theirs) {
    int every = ours.length / theirs.length;
    return IntStream.range(0, theirs.length)
        .mapToDouble(i -> ours[i * every] / theirs[i])
        .toArray();
  }

  /** The median's confidence interval: the ranks within √n of the middle. */
  private static String interval(double[] ratios) {
    double[] sorted = Arrays.stream(ratios).sorted().toArray();
    int outside = (int) (sorted.length / 2.0 - Math.sqrt(sorted.length));
    return "95 %% within %s to %s"
        .formatted(Row.number(sorted[outside]), Row.number(sorted[sorted.length - 1 - outside]));
  }

  private static String text(double[] rates) {
    var range = Arrays.stream(rates).summaryStatistics();
    return "%s events/s (%s to %s)"
        .formatted(
            Row.number(Rounds.median(rates)),
            Row.number(range.getMin()),
            Row.number(range.getMax()));
  }

  /** Three members that have joined. */
  private static final class Cluster implements AutoCloseable {
    private final String kind;
    private final List<MemberProcess> members = new ArrayList<>();
    private long written;

    Cluster(String kind, Path folder, List<Integer> ports) throws IOException {
      this.kind = kind;
      try {
        for (int i = 0; i < ports.size(); i++) {
          Path own = Files.createDirectories(folder.resolve(kind + "-n" + i));
          members.add(new MemberProcess(kind, i, own, ports));
        }
        all(members, "join");
      } catch (IOException | RuntimeException e) {
        close();
        throw e;
      }
    }

    /** Returns events per second, counted until all members have stored all of them. */
    double load(Duration duration) throws IOException, InterruptedException {
      long begin = System.nanoTime();
      long events = 0;
      for (String answer : all(members, "load " + duration.toMillis())) {
        events += Long.parseLong(answer);
      }
      double loadSeconds = (System.nanoTime() - begin) / 1e9;
      written += events;
      if (kind.equals(ROWS)) {
        return events / loadSeconds;
      }
      Deadline deadline = new Deadline(kind + ": all events on all members", CATCH_UP);
      while (!Set.copyOf(all(members, "count")).equals(Set.of(Long.toString(written)))) {
        deadline.pause(Duration.ofMillis(20));
      }
      all(members, "flush");
      return events / ((System.nanoTime() - begin) / 1e9);
    }

    /** Checks that all members have the same stored count and state digest. */
    void check() throws IOException {
      Set<String> checks = Set.copyOf(all(members, "check"));
      if (checks.size() != 1
          || !checks.iterator().next().split(" ", -1)[0].equals(Long.toString(written))) {
        throw new AssertionError(kind + ": got " + checks + ", want " + written + " on each");
      }
    }

    @Override
    public void close() {
      members.forEach(MemberProcess::end);
    }
  }

  /** Sends the command to all members, then collects the answers. */
  private static List<String> all(List<MemberProcess> members, String command) throws IOException {
    members.forEach(member -> member.tell(command));
    List<String> answers = new ArrayList<>();
    for (MemberProcess member : members) {
      answers.add(member.answer());
    }
    return answers;
  }
}
