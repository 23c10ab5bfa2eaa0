package io.parley.it.cluster;

import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.Parley;
import io.parley.client.Partition;
import io.parley.client.Processor;
import io.parley.client.State;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The processor that {@link ProcessorsIT} runs in JVMs of its own. */
@NullMarked
public final class AuthorTotals {
  static final State<Long> COMMITS = State.of("commits", Codec.longs());
  static final State<Long> ADDED = State.of("added", Codec.longs());
  static final String JOINED = "joined";
  static final String BLOCKED = "blocked";

  private static final Codec<Change> CHANGES = Codec.json(Change.class);

  public record Change(String commit, String author, long added) {}

  private AuthorTotals() {}

  /**
   * Takes the name of the group and its stream, a folder of traps, the password file and the nodes.
   */
  public static void main(String[] args) throws Exception {
    var _ =
        ProcessHandle.current()
            .parent()
            .orElseThrow()
            .onExit()
            .thenRun(() -> Runtime.getRuntime().halt(1));
    Parley parley =
        Parley.at(URI.create(args[3]), Stream.of(args).skip(4).map(URI::create).toArray(URI[]::new))
            .login("admin", Files.readString(Path.of(args[2])).strip())
            .connect();
    Processor processor =
        parley
            .processor(args[0])
            .streams(args[0])
            .states(COMMITS, ADDED)
            .lease(Duration.ofSeconds(5))
            .checkpointInterval(Duration.ofMillis(500))
            .start((entry, partition) -> add(entry, partition, Path.of(args[1])));
    Runtime.getRuntime().addShutdownHook(new Thread(processor::close));
    System.out.println(JOINED);
    processor.await();
  }

  /** The first processor to find a file named after a commit blocks between its two updates. */
  static void add(Entry entry, Partition partition, Path traps)
      throws IOException, InterruptedException {
    Change change = entry.as(CHANGES);
    partition.state(COMMITS).merge(change.author(), 1L, Long::sum);
    if (Files.deleteIfExists(traps.resolve(change.commit()))) {
      System.out.println(BLOCKED);
      new CountDownLatch(1).await();
    }
    partition.state(ADDED).merge(change.author(), change.added(), Long::sum);
  }
}
