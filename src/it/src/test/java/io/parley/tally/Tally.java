package io.parley.tally;

import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.Partition;
import io.parley.client.ProcessorBuilder;
import io.parley.client.State;
import io.parley.client.cdi.Processes;
import jakarta.enterprise.concurrent.ManageableThread;
import jakarta.enterprise.context.RequestScoped;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** A processor whose interval and lease are so long that only undeployment hands its work over. */
@NullMarked
@RequestScoped
public class Tally implements Processes.Configurer {
  public static final State<Long> WORDS = State.of("words", Codec.longs());

  @Override
  public void configure(ProcessorBuilder processor) {
    processor.partitions(1).maxTries(1).lease(Duration.ofHours(1));
  }

  @Processes(
      group = "tally",
      streams = "words",
      checkpointInterval = "1h",
      executor = "java:comp/DefaultManagedExecutorService")
  public void count(Entry entry, Partition partition) throws IOException {
    String word = entry.as(Codec.text());
    if (word.equals("illegible")) {
      throw new IOException("cannot read it");
    }
    partition.state(WORDS).merge(word, 1L, Long::sum);
    System.out.println(
        "Tallied " + word + ", managed: " + (Thread.currentThread() instanceof ManageableThread));
  }
}
