package io.parley.api.group;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.parley.access.Rights;
import io.parley.group.Group;
import io.parley.node.DataServices;
import io.parley.node.group.GroupLag;
import io.parley.replica.StoreException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The metrics of the groups that a caller may read, for one scrape. */
public final class GroupMetrics {
  private static final System.Logger LOG = System.getLogger(GroupMetrics.class.getName());

  /**
   * Callers can create any number of groups, so only those that lag most get time series for their
   * partitions.
   */
  private static final int MAX_PARTITIONS = 1024;

  private record Figures(
      String group, Group.Statistics totals, GroupLag.Report lag, Set<Integer> overrun) {}

  private final MeterRegistry registry;

  private GroupMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Adds nothing if the database fails, because the other metrics must then report that. */
  public static void register(MeterRegistry registry, DataServices data, Rights rights) {
    GroupMetrics metrics = new GroupMetrics(registry);
    int partitions = 0;
    for (Figures figures : read(data, rights)) {
      metrics.addGroup(figures);
      partitions += figures.lag().partitions().size();
      if (partitions <= MAX_PARTITIONS) {
        metrics.addPartitions(figures);
      }
    }
  }

  private static List<Figures> read(DataServices data, Rights rights) {
    try {
      // A sink has metrics of its own, and its lag is no fault while it is paused.
      List<Group> groups =
          data.groups().all().stream()
              .filter(group -> GroupRights.mayRead(rights, group))
              .filter(group -> !data.groups().isOfSink(group.name()))
              .toList();
      List<GroupLag.Report> lags = data.groupLag().of(groups);
      List<Set<Integer>> overruns = data.overruns().of(groups);
      return IntStream.range(0, groups.size())
          .mapToObj(
              i ->
                  new Figures(
                      groups.get(i).name(),
                      groups.get(i).statistics(),
                      lags.get(i),
                      overruns.get(i)))
          .sorted(Comparator.comparingDouble(figures -> -figures.lag().total().seconds()))
          .toList();
    } catch (StoreException e) {
      LOG.log(System.Logger.Level.DEBUG, "The metrics of groups are left out", e);
      return List.of();
    }
  }

  private void addGroup(Figures figures) {
    Tags tags = Tags.of("group", figures.group());
    Group.Statistics totals = figures.totals();
    addLag("lag", tags, figures.lag().total());
    gauge(
        "lag.exact",
        "0 while the lag is only a lower limit",
        tags,
        figures.lag().total().exact() ? 1 : 0);
    gauge(
        "overrun",
        "Partitions that a hard limit, or an expiry during a load, has overtaken",
        tags,
        figures.overrun().size());
    gauge("members", "Members with a lease", tags, totals.members());
    gauge("parked", "Parked entries", tags, totals.parked());
    gauge("state.bytes", "Size of the states in the latest checkpoints", tags, totals.stateBytes());
    gauge(
        "checkpoint.mean.seconds",
        "Mean duration of a checkpoint",
        tags,
        totals.meanCheckpointMillis() / 1000);
    count("moves", "Moves of partitions", tags, totals.moves());
    count("checkpoints", "Checkpoints with changed states", tags, totals.checkpoints());
  }

  private void addPartitions(Figures figures) {
    List<GroupLag.Lag> lags = figures.lag().partitions();
    for (int i = 0; i < lags.size(); i++) {
      addLag(
          "partition.lag",
          Tags.of("group", figures.group(), "partition", Integer.toString(i)),
          lags.get(i));
    }
  }

  private void addLag(String name, Tags tags, GroupLag.Lag lag) {
    gauge(name + ".entries", "Entries after the stored cursors", tags, lag.entries());
    gauge(
        name + ".seconds", "Age of the oldest entry after the stored cursors", tags, lag.seconds());
  }

  private void gauge(String name, String description, Tags tags, Number value) {
    Gauge.builder("parley.group." + name, () -> value)
        .description(description)
        .tags(tags)
        .register(registry);
  }

  private void count(String name, String description, Tags tags, long value) {
    Counter.builder("parley.group." + name)
        .description(description)
        .tags(tags)
        .register(registry)
        .increment((double) value);
  }
}
