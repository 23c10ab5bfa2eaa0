package io.parley.bench;

import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.Parley;
import io.parley.client.Partition;
import io.parley.client.Processor;
import io.parley.client.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Moves a partition with 10 MB of state back and forth between members at two nodes. A pause lasts
 * from the call that closes the owner until the waiting member has handled a new entry.
 */
final class HandOver {
  private static final State<byte[]> VALUES = State.of("values", Codec.bytes());
  private static final int KEYS = 100_000;

  /** With its key, 100 bytes. */
  private static final int VALUE_BYTES = 94;

  private final List<Parley> clients;
  private final boolean changeAll;
  private final String name;

  /** The number of keys in the state after each entry. */
  private final BlockingQueue<Integer> handled = new LinkedBlockingQueue<>();

  HandOver(Parley first, Parley second, boolean changeAll) {
    this.clients = List.of(first, second);
    this.changeAll = changeAll;
    this.name = changeAll ? "changed" : "unchanged";
  }

  /** In seconds. A first round fills the state and is not counted. */
  List<Double> pauses(int rounds) throws InterruptedException {
    List<Double> pauses = new ArrayList<>();
    Processor owner = join(clients.get(0));
    for (int round = 0; round <= rounds; round++) {
      change(clients.get(round % 2), changeAll || round == 0 ? KEYS : 1);
      Parley other = clients.get((round + 1) % 2);
      Processor next = join(other);
      // The waiting member renews once a second, and may be anywhere in that period.
      Thread.sleep(ThreadLocalRandom.current().nextInt(1000));
      long start = System.nanoTime();
      owner.close();
      change(other, 1);
      pauses.add((System.nanoTime() - start) / 1e9);
      owner = next;
    }
    owner.close();
    return pauses.subList(1, pauses.size());
  }

  private Processor join(Parley client) {
    return client
        .processor(name)
        .streams(name)
        .partitions(1)
        .states(VALUES)
        .checkpointInterval(Duration.ofHours(1))
        .start(this::handle);
  }

  private void change(Parley client, long keys) throws InterruptedException {
    client.stream(name).append(keys, Codec.longs());
    Integer size = handled.poll(2, TimeUnit.MINUTES);
    if (size == null || size != KEYS) {
      throw new IllegalStateException("keys in the state: got " + size + ", want " + KEYS);
    }
  }

  private void handle(Entry entry, Partition partition) {
    Map<String, byte[]> values = partition.state(VALUES);
    SplittableRandom random = new SplittableRandom();
    byte[] value = new byte[VALUE_BYTES];
    for (long key = entry.as(Codec.longs()); key > 0; key--) {
      random.nextBytes(value);
      values.put(Long.toString(KEYS + key), value);
    }
    handled.add(values.size());
  }
}
