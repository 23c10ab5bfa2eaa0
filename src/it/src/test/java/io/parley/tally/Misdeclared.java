package io.parley.tally;

import io.parley.client.Entry;
import io.parley.client.Partition;
import io.parley.client.cdi.Processes;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.NullMarked;

/** Fails a deployment: beside {@link Tally} by its group, and alone by its executor. */
@NullMarked
@ApplicationScoped
public class Misdeclared {
  @Processes(group = "tally", executor = "java:comp/DefaultDataSource")
  public void count(Entry entry, Partition partition) {}
}
